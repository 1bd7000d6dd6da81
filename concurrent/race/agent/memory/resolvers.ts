/**
 * Keeps repetitions from waking a worker that awaits its jobs. No rollback can undo the resolving
 * of a promise, and only the maker of a promise can intercept that. So the global `Promise` is
 * replaced with a function that makes native promises, and wraps their `resolve` and `reject`.
 */
import events from 'node:events';
import { saveCallers } from '../source-lines.ts';
import { current, isRepeating, type Method, patch, type Work, withMethod } from '../work.ts';
import { isLogging, unnoted } from './undo-log.ts';
import { isCalledByWatchedCode, isWatchedAt } from './watched-code.ts';
import { noteKeptAsleep, raceNumber } from './workers.ts';

/** A promise that a repetition has made, and that is not settled. */
interface Pending {
  readonly work: Work;
  readonly callers: () => readonly string[];
  readonly fail: (error: Error) => void;
}

/** Enough to see the caller of `new Promise`, `Promise.withResolvers` or `events.once`. */
const callersMax = 6;
const patched = new WeakSet<object>();
let pending = new Set<Pending>();

/**
 * Rejects the promises that watched code has made in repetitions. A repetition that waits for a
 * worker then ends, and gives back what it holds, such as a connection of the pool.
 */
export function rejectPromises(): void {
  const error = new Error('lockstep race: a repeated request may not wait for a background task');
  for (const { work, callers, fail } of pending)
    if (isWatchedAt(callers())) current.run(work, fail, error);
  forgetPromises();
}

export function forgetPromises(): void {
  pending = new Set();
}

/** Wraps the functions that settle one promise. `fail` rejects it, if that is possible. */
function guarding(settlers: readonly Method[], fail?: Pending['fail']): readonly Method[] {
  const work = current.getStore();
  const madeInRace = work?.isRepetition ? raceNumber() : undefined;
  const own = work?.isRepetition && fail && { work, callers: saveCallers(1, callersMax), fail };
  if (own) unnoted(() => pending.add(own));
  let isSettled = false;
  return settlers.map((settle) => (...values: unknown[]) => {
    const isWakeUp = !isSettled && isRepeating() && madeInRace !== raceNumber();
    if (isWakeUp && isLogging() && isCalledByWatchedCode()) return noteKeptAsleep();
    isSettled = true;
    if (own) unnoted(() => pending.delete(own));
    settle(...values);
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
    const [resolve, reject] = guarding(settlers, (error) => {
      // Nothing may be waiting for this promise.
      Native.prototype.catch.call(promise, () => {});
      settlers[1]!(error);
    });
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
      const [guarded] = guarding([settle], event === 'error' ? settle : undefined);
      // With this property, `removeListener` finds the wrapper.
      const wrapper = Object.assign(guarded!, { listener });
      emitter.on(event, wrapper);
    }
    return once(emitter instanceof events ? withMethod(emitter, 'once', listen) : emitter, ...rest);
  });
}
