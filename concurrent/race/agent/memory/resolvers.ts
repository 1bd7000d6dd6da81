/**
 * Keeps repetitions from waking a worker that awaits its jobs. No rollback can undo the resolving
 * of a promise, and only the maker of a promise can intercept that. So the global `Promise` is
 * replaced with a function that makes native promises, and wraps their `resolve` and `reject`.
 */
import events from 'node:events';
import { isRepeating, type Method, patch, withMethod } from '../work.ts';
import { deferWakeUp, hasHandedOver } from './hand-over.ts';
import { isOlderThanRace, now } from './sleeps.ts';
import { isCalledByWatchedCode } from './watched-code.ts';
import { areStopped } from './workers.ts';

const resolvers = new WeakSet<object>();
const patched = new WeakSet<object>();

export const isResolver = (value: unknown): boolean => resolvers.has(value as object);

function deferring(promise: object | undefined, settlers: readonly Method[]): readonly Method[] {
  const made = { beganAt: now() };
  let isSettled = false;
  return settlers.map((settle) => {
    function resolver(...values: unknown[]): void {
      const isWakeUp = !isSettled && isRepeating() && areStopped() && isOlderThanRace(made);
      if (isWakeUp && !hasHandedOver() && isCalledByWatchedCode())
        return deferWakeUp(promise, () => resolver(...values));
      isSettled = true;
      settle(...values);
    }
    resolvers.add(resolver);
    return resolver;
  });
}

export function wrapResolvers(globals: typeof globalThis): void {
  const Native = globals.Promise;
  if (patched.has(Native)) return;
  // This calls the executor itself, so that a stack has one line `new Promise`, as it usually does.
  const Wrapper: Method = function (executor) {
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
  };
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
