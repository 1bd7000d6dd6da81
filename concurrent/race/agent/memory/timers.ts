/**
 * The timers that the application's code sets in repetitions. One that fired after the rollback
 * could leave a job in memory, so they all fire early, at the end of the race. Clearing them would
 * not do, because the code that waits for one may hold a lock or a place in a package's queue.
 */
import timers from 'node:timers';
import { current, isRepeating, type Method, patch, type Work } from '../work.ts';
import { noteResource } from './late-modules.ts';
import { callerKind } from './watched-code.ts';

/** The real functions, which are saved at the start because they are patched later. */
const { clearTimeout, setTimeout: realTimeout } = timers;

const timeouts = new Set<NodeJS.Timeout>();
/** The timers for which no code waits, and which are cleared without firing. */
const unawaited = new Set<NodeJS.Timeout>();
/** For each repetition: the length of the timer that it has cleared last. */
const clearedLengths = new WeakMap<Work, unknown>();

/** The agent's timer functions, which a test may later replace with fake ones. */
const ownTimers = new Map<string, Method>();
/** For each context whose fake timers are bypassed: the functions that end this. */
const bypasses = new Map<object, readonly (() => void)[]>();

const lengthOf = (timer: unknown): unknown => Object(timer)._idleTimeout;

export const isPending = (timer: NodeJS.Timeout): boolean => !Reflect.get(timer, '_destroyed');

/** Restarts the timer with another length. Node's `refresh` reads that from `_idleTimeout`. */
export function restart(timer: NodeJS.Timeout, millis: number): void {
  Reflect.set(timer, '_idleTimeout', Math.ceil(millis));
  Object.getPrototypeOf(timer).refresh.call(timer);
}

/** `agentFrames` is the number of the agent's functions on the stack, without this one. */
const isOfRepeatedApplication = (agentFrames: number): boolean =>
  isRepeating() && callerKind(agentFrames + 1) === 'watched';

/** Must be called by the patched `setTimeout` or `setInterval` itself. */
export function noteTimer(timer: NodeJS.Timeout, kind: 'timeout' | 'interval'): void {
  if (!isOfRepeatedApplication(2)) return;
  if (kind === 'interval') noteResource(current.getStore());
  // A timeout that replaces an equal one is a debounce or an idle limit, which may close a pool.
  const isReplacement = clearedLengths.get(current.getStore()!) === lengthOf(timer);
  (kind === 'interval' || isReplacement ? unawaited : timeouts).add(timer);
}

/** As `noteTimer`, for the `setTimeout` of `node:timers/promises`. Returns the promise to await. */
export function noteSleep(setTimeout: Method, args: unknown[]): Promise<unknown> {
  if (!isOfRepeatedApplication(2)) return setTimeout(...args);
  const [millis, value, options] = args;
  return new Promise((resolve, reject) => {
    const timer = realTimeout(resolve, Number(millis), value);
    if (Object(options).ref === false) timer.unref();
    timeouts.add(timer);
    // Node's own timeout fails if its signal is aborted.
    setTimeout(millis, value, { ...Object(options), ref: false }).catch((error: unknown) => {
      clearTimeout(timer);
      reject(error);
    });
  });
}

/**
 * Keeps a repetition from clearing a timer of the suite. The rollback puts such a timer back into
 * its variable, and the jobs that wait for it back into their queue.
 */
export function protectTimersIn(object: object): void {
  for (const name of ['clearTimeout', 'clearInterval'])
    patch(object, name, (clear) => (timer) => {
      if (Object(timer) !== timer || !isOfRepeatedApplication(1)) return clear(timer);
      clearedLengths.set(current.getStore()!, lengthOf(timer));
      if (timeouts.has(timer) || unawaited.has(timer)) clear(timer);
    });
}

/** Must be called when the agent has patched the global timers. */
export function saveTimers(): void {
  for (const name of ['setTimeout', 'setInterval', 'clearTimeout', 'clearInterval'])
    ownTimers.set(name, Reflect.get(globalThis, name));
}

/** Gives repetitions real timers. A fake one would fire when the test moves its clock on. */
export function bypassFakeTimers(globals: object): void {
  if (bypasses.has(globals)) return;
  const ends = [...ownTimers].flatMap(([name, own]) => {
    let value = Reflect.get(globals, name);
    if (value === own) return [];
    const get = (): Method => (isOfRepeatedApplication(1) ? own : value);
    Object.defineProperty(globals, name, { get, set: (next) => (value = next) });
    return () => void Object.defineProperty(globals, name, { value, writable: true });
  });
  bypasses.set(globals, ends);
}

/** Makes the pending timeouts fire at once, the shortest first. Returns whether there were any. */
export function fireTimers(): boolean {
  const pending = [...timeouts].filter(isPending);
  pending.sort((one, other) => Number(lengthOf(one)) - Number(lengthOf(other)));
  for (const timer of pending) restart(timer, 1);
  return pending.length > 0;
}

export function clearTimers(): void {
  for (const timer of [...timeouts, ...unawaited]) clearTimeout(timer);
  timeouts.clear();
  unawaited.clear();
  for (const end of [...bypasses.values()].flat()) end();
  bypasses.clear();
}
