/**
 * The timers that the application's code sets in repetitions. One that fired after the rollback
 * could leave a job in memory, so they all fire early, at the end of the race. Clearing them would
 * not do, because the code that waits for one may hold a lock or a place in a package's queue.
 */
import timers from 'node:timers';
import { current, type Method, patch } from '../work.ts';
import { callerKind } from './watched-code.ts';

/** The real functions, which are saved at the start because they are patched later. */
const { clearTimeout, setTimeout: realTimeout } = timers;

const timeouts = new Set<NodeJS.Timeout>();
const intervals = new Set<NodeJS.Timeout>();

export const isPending = (timer: NodeJS.Timeout): boolean => !Reflect.get(timer, '_destroyed');

/** Restarts the timer with another length. Node's `refresh` reads that from `_idleTimeout`. */
export function restart(timer: NodeJS.Timeout, millis: number): void {
  Reflect.set(timer, '_idleTimeout', Math.ceil(millis));
  Object.getPrototypeOf(timer).refresh.call(timer);
}

/** `agentFrames` is the number of the agent's functions on the stack, without this one. */
const isOfRepeatedApplication = (agentFrames: number): boolean =>
  current.getStore()?.isRepetition === true && callerKind(agentFrames + 1) === 'watched';

/** Must be called by the patched `setTimeout` or `setInterval` itself. */
export function noteTimer(timer: NodeJS.Timeout, kind: 'timeout' | 'interval'): void {
  if (isOfRepeatedApplication(2)) (kind === 'timeout' ? timeouts : intervals).add(timer);
}

/** As `noteTimer`, for the `setTimeout` of `node:timers/promises`. Returns the promise to await. */
export function noteSleep(setTimeout: Method, args: unknown[]): Promise<unknown> {
  if (!isOfRepeatedApplication(2)) return setTimeout(...args);
  const [millis, value, options] = args;
  const early = new Promise((resolve) => timeouts.add(realTimeout(resolve, Number(millis), value)));
  return Promise.race([early, setTimeout(millis, value, { ...Object(options), ref: false })]);
}

/**
 * Keeps a repetition from clearing a timer of the suite. The rollback puts such a timer back into
 * its variable, and the jobs that wait for it back into their queue.
 */
export function protectTimersIn(object: object): void {
  for (const name of ['clearTimeout', 'clearInterval'])
    patch(object, name, (clear) => (timer) => {
      const isOfSuite = Object(timer) === timer && !timeouts.has(timer) && !intervals.has(timer);
      if (!isOfSuite || !isOfRepeatedApplication(1)) clear(timer);
    });
}

/** Makes the pending timeouts fire at once. Returns whether there were any. */
export function fireTimers(): boolean {
  const pending = [...timeouts].filter(isPending);
  for (const timer of pending) restart(timer, 1);
  return pending.length > 0;
}

export function clearTimers(): void {
  for (const timer of [...timeouts, ...intervals]) clearTimeout(timer);
  timeouts.clear();
  intervals.clear();
}
