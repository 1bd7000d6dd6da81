/**
 * Keeps repetitions from waking a worker that awaits its jobs. No rollback can undo the resolving
 * of a promise, and only the maker of a promise can intercept that. So the global `Promise` is
 * replaced with a function that makes native promises, and wraps their `resolve` and `reject`.
 */
import events from 'node:events';
import { isRepeating, type Method, patch, withMethod } from '../work.ts';
import { deferWakeUp, isWatchingHandOvers } from './hand-over.ts';
import { isOlderThanRace, now } from './sleeps.ts';
import { isCalledByWatchedCode } from './watched-code.ts';

const usedResolvers = new WeakSet<object>();
const patched = new WeakSet<object>();

export const isUsedResolver = (value: unknown): boolean => usedResolvers.has(value as object);

function deferring(promise: object | undefined, settlers: readonly Method[]): readonly Method[] {
  const made = { beganAt: now() };
  let isSettled = false;
  return settlers.map((settle) => {
    function resolver(...values: unknown[]): void {
      const isWakeUp = !isSettled && isRepeating() && isOlderThanRace(made);
      if (isWakeUp && isWatchingHandOvers() && isCalledByWatchedCode())
        deferWakeUp(promise, () => run(values));
      else run(values);
    }
    function run(values: readonly unknown[]): void {
      isSettled = true;
      if (isWatchingHandOvers()) usedResolvers.add(resolver);
      settle(...values);
    }
    return resolver;
  });
}

export function wrapResolvers(globals: typeof globalThis): void {
  const Native = globals.Promise;
  // A context may be given another `Promise`, or none.
  if (patched.has(Native) || !String(Native).includes('[native code]')) return;
  // This calls the executor itself, so that a stack has one line `new Promise`, as it usually does.
  function construct(executor: unknown): object {
    const target = new.target === (Wrapper as unknown) ? Native : new.target;
    if (typeof executor !== 'function') return Reflect.construct(Native, [executor], target);
    let settlers: readonly Method[] = [];
    const promise = Reflect.construct(Native, [(...both: Method[]) => (settlers = both)], target);
    const [resolve, reject] = deferring(promise, settlers);
    try {
      executor(resolve, reject);
    } catch (error) {
      reject!(error);
    }
    return promise;
  }
  // A proxy's `toString` is that of a built-in function.
  const Wrapper = new Proxy(construct, {});
  Object.defineProperties(Wrapper, Object.getOwnPropertyDescriptors(Native));
  Object.setPrototypeOf(Wrapper, Object.getPrototypeOf(Native));
  // `Promise.resolve` returns a promise as it is only if `this` is that promise's constructor.
  for (const name of ['resolve', 'reject', 'all', 'allSettled', 'any', 'race'])
    patch(
      Wrapper,
      name,
      (method) =>
        function (...args) {
          return method.apply(this === Wrapper ? Native : this, args);
        },
    );
  patched.add(Wrapper);
  Object.defineProperty(globals, 'Promise', { value: Wrapper, writable: true, configurable: true });
}

/** The promise of `events.once` is made by Node, so its listeners are wrapped instead. */
export function wrapOnceListeners(): void {
  patch(events, 'once', (once) => (emitter, ...rest) => {
    function listen(event: string, listener: Method): void {
      const settle: Method = (...values) => {
        emitter.removeListener(event, wrapper);
        listener(...values);
      };
      // With this property, `removeListener` finds the wrapper.
      const wrapper = Object.assign(deferring(undefined, [settle])[0]!, { listener });
      emitter.on(event, wrapper);
    }
    return once(emitter instanceof events ? withMethod(emitter, 'once', listen) : emitter, ...rest);
  });
}
