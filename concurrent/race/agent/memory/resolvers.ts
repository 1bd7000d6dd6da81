/**
 * Keeps repetitions from waking a worker that awaits its jobs. No rollback can undo the resolving
 * of a promise, and only the maker of a promise can intercept that. So the global `Promise` is
 * replaced with a function that makes native promises, and wraps their `resolve` and `reject`.
 */
import events from 'node:events';
import util from 'node:util';
import { saveCallers } from '../source-lines.ts';
import { current, isRepeating, type Method, patch, type Work, withMethod } from '../work.ts';
import { isLogging, unnoted } from './undo-log.ts';
import { isCalledByWatchedCode, isCalledDirectlyByNode, isWatchedAt } from './watched-code.ts';
import { noteKeptAsleep, raceNumber } from './workers.ts';

/** The functions that end a wait early, as far as they are known. */
interface Endings {
  readonly resolve?: Method;
  readonly reject?: Method;
}

/** A promise that a repetition has made, and that is not settled. */
interface Pending extends Endings {
  readonly work: Work;
  readonly callers: () => readonly string[];
}

/** Enough to see the caller of `new Promise`, of `events.once` or of a promisified function. */
const callersMax = 8;
const patched = new WeakSet<object>();
let pending = new Set<Pending>();

/**
 * Settles the promises that watched code has made in repetitions. A repetition that waits for a
 * worker then goes on, and gives back what it holds, such as a connection of the pool.
 */
export function settlePromises(way: keyof Endings): void {
  const error = new Error('lockstep race: a repeated request may not wait for a background task');
  for (const one of [...pending]) {
    if (!isWatchedAt(one.callers())) continue;
    current.run(one.work, () => (way === 'resolve' ? one.resolve?.() : one.reject?.(error)));
  }
}

export function forgetPromises(): void {
  pending = new Set();
}

/** Wraps the functions that settle one promise. `endingsOf` gets the wrapped functions. */
function guarding(
  settlers: readonly Method[],
  endingsOf: (...wrapped: Method[]) => Endings,
): readonly Method[] {
  const work = current.getStore();
  const callers = saveCallers(1, callersMax);
  const madeInRace = work?.isRepetition ? raceNumber() : undefined;
  let isSettled = false;
  const wrapped = settlers.map((settle) => (...values: unknown[]) => {
    const mayWake = !isSettled && isLogging() && isRepeating() && madeInRace !== raceNumber();
    // A repetition may have passed this function to `process.nextTick` or to `then`.
    const wakes = (): boolean =>
      isCalledByWatchedCode() || (isCalledDirectlyByNode() && isWatchedAt(callers()));
    if (mayWake && wakes()) return noteKeptAsleep();
    isSettled = true;
    if (own) unnoted(() => pending.delete(own));
    settle(...values);
  });
  const own = work?.isRepetition && isLogging() && { work, callers, ...endingsOf(...wrapped) };
  if (own) unnoted(() => pending.add(own));
  return wrapped;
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
    const [resolve, reject] = guarding(settlers, (resolve, reject) => ({
      resolve,
      reject(error) {
        // Nothing may be waiting for this promise.
        Native.prototype.catch.call(promise, () => {});
        reject(error);
      },
    }));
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

/** A stand-in for an emitter or an event target, which wraps the listeners of `events.once`. */
function withGuardedListeners(source: Record<string, Method>): object {
  const [once, add, remove] = source.on
    ? ['once', 'on', 'removeListener']
    : ['addEventListener', 'addEventListener', 'removeEventListener'];
  const wrappers = new Map<Method, Method>();
  function unlisten(event: string, listener: Method): void {
    source[remove]!(event, wrappers.get(listener) ?? listener);
  }
  function listen(event: string, listener: Method, options?: object): void {
    const settle: Method = (...values) => {
      unlisten(event, listener);
      listener(...values);
    };
    const way = event === 'error' ? 'reject' : 'resolve';
    const wrapper = guarding([settle], (wrapped) => ({ [way]: wrapped }))[0]!;
    unnoted(() => wrappers.set(listener, wrapper));
    source[add]!(event, wrapper, ...(options ? [{ ...options, once: false }] : []));
  }
  return withMethod(withMethod(source, once, listen), remove, unlisten);
}

/** Node makes the promises of `events.once` and `promisify`, so their callbacks are wrapped. */
export function wrapCallbacksOfNode(): void {
  patch(events, 'once', (once) => (source, ...rest) => {
    const canListen = typeof (source?.on ?? source?.addEventListener) === 'function';
    // A subclass may have a `once` that calls back at once, as for an event that has passed.
    const isOverridden = source instanceof events && source.once !== events.prototype.once;
    return once(canListen && !isOverridden ? withGuardedListeners(source) : source, ...rest);
  });
  function apply(original: Method, self: unknown, args: Method[]): unknown {
    const [callback] = guarding(args.slice(-1), (both) => ({ resolve: both, reject: both }));
    return Reflect.apply(original, self, [...args.slice(0, -1), callback]);
  }
  patch(util, 'promisify', (promisify) => (original) => {
    return promisify(typeof original === 'function' ? new Proxy(original, { apply }) : original);
  });
}
