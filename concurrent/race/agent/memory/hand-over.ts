/**
 * A background task may take a repetition's job while the race still runs, as a worker does that
 * awaits its jobs. The job is then out of the rollback's reach. So the rest of that task is marked.
 * Its timers and statements run before the race's last restore, and what it stores is logged.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import timers from 'node:timers';
import { types } from 'node:util';
import { promiseHooks } from 'node:v8';
import { current, isRepeating } from '../work.ts';
import { isCalledByPromiseLibrary, isCalledByWatchedCode } from './watched-code.ts';

/** The callback of a worker that a repetition has taken from a collection. */
interface Waiter {
  /** Whether the repetition's call has been kept from waking the worker. */
  isAsleep: boolean;
}

/** The real functions, which are saved at the start because a test may replace them. */
const { setImmediate } = timers;
const { nextTick } = process;
/** Holds the number of the race in which the running task has taken a job. */
const takers = new AsyncLocalStorage<number>();
const promisesOfRepetitions = new WeakSet<object>();
let promisesOfTakers = new WeakSet<object>();
let signalled = new WeakSet<object>();
/** The calls with which repetitions would have woken workers. See resolvers.ts. */
const wakeUps: (() => void)[] = [];
let lastWaiter: Waiter | undefined;
let raceNumber = 0;
let lastRaceWithTaker: number | undefined;
/**
 * Whether a job has changed hands in this turn of the event loop. A task that awaits the job goes
 * on in the same turn, but does not inherit the mark.
 */
let isTakingTurn = false;
/** Whether this race has woken any worker, and whether one may have been in the middle of a job. */
let hasWoken = false;
let hasBusyWorker = false;
/** The synchronous code that is running, and whether a job has changed hands in it. */
let stretch: { hasJob: boolean } | undefined;
let stopHooks: (() => void) | undefined;
let onHandOver: (() => void) | undefined;

function beginTakingTurn(): void {
  onHandOver?.();
  lastRaceWithTaker = raceNumber;
  lastWaiter = undefined;
  if (stretch !== undefined) stretch.hasJob = true;
  if (!isTakingTurn) setImmediate(() => (isTakingTurn = false));
  isTakingTurn = true;
}

export function noteWakeUp(): void {
  hasWoken = true;
}

export function noteBusyWorker(): void {
  hasBusyWorker = true;
}

export const hasWokenWorker = (): boolean => hasWoken;

/** If so, the state in which the race has found the workers is that of idle workers. */
export const wereWokenIdle = (): boolean => hasWoken && !hasBusyWorker;

/**
 * Returns a test for whether the running code belongs to a repetition's job. A worker may count its
 * jobs just before it takes them, but a busy worker ends a job of the suite at that moment.
 */
export function willHaveJob(): () => boolean {
  if (hasTakenJob()) return () => true;
  if (stretch === undefined) nextTick(() => (stretch = undefined));
  stretch ??= { hasJob: false };
  const own = stretch;
  return () => own.hasJob && wereWokenIdle();
}

/** Must be called when a waiter leaves its collection. It is usually called next. */
export function noteTakenWaiter(): Waiter {
  lastWaiter = { isAsleep: false };
  return lastWaiter;
}

export function deferWakeUp(promise: object | undefined, settle: () => void): void {
  const waiter = lastWaiter ?? { isAsleep: true };
  waiter.isAsleep = true;
  wakeUps.push(() => {
    waiter.isAsleep = false;
    if (promise !== undefined) signalled.add(promise);
    noteWakeUp();
    beginTakingTurn();
    settle();
  });
}

/**
 * Runs the most recent deferred wake-up, because a request that needs a worker starts to wait right
 * after it has tried to wake that worker. Returns false if no wake-up is deferred.
 */
export function runLastWakeUp(): boolean {
  const wake = wakeUps.pop();
  wake?.();
  return wake !== undefined;
}

export function dropWakeUps(): void {
  wakeUps.length = 0;
}

/** Must be called by the task that takes the job. */
export function noteHandOver(): void {
  beginTakingTurn();
  takers.enterWith(raceNumber);
}

export const isWatchingHandOvers = (): boolean => stopHooks !== undefined;

export const hasHandedOver = (): boolean => lastRaceWithTaker === raceNumber;

/** A request that has been answered may have started the task. */
const mayHaveAwaitedJob = (): boolean =>
  isTakingTurn && hasHandedOver() && (current.getStore()?.isAnswered ?? !current.getStore());

export const hasTakenJob = (): boolean => takers.getStore() === raceNumber || mayHaveAwaitedJob();

/** Must be called before a task starts an asynchronous operation, which then inherits its mark. */
export function passMarkOn(): void {
  if (mayHaveAwaitedJob()) takers.enterWith(raceNumber);
}

/** A job also changes hands if its holder resolves a promise for which another worker waits. */
export function watchHandOvers(listener?: () => void): void {
  onHandOver = listener;
  stopHooks ??= promiseHooks.createHook({
    init(promise) {
      if (isRepeating()) promisesOfRepetitions.add(promise);
      else if (hasTakenJob()) promisesOfTakers.add(promise);
      passMarkOn();
    },
    settled(promise) {
      const isOfOthers =
        !promisesOfRepetitions.has(promise) &&
        (isRepeating() || (hasTakenJob() && !promisesOfTakers.has(promise)));
      if (!isOfOthers || !(isCalledByWatchedCode() || isCalledByPromiseLibrary())) return;
      if (isRepeating()) {
        signalled.add(promise);
        noteWakeUp();
      }
      beginTakingTurn();
    },
  }) as () => void;
}

/** Whether the value is a promise that a repetition has resolved for others, or only wraps one. */
export function isSpentSignal(value: unknown): boolean {
  if (Object(value) !== value || types.isProxy(value) || ArrayBuffer.isView(value)) return false;
  if (types.isPromise(value)) return signalled.has(value);
  const fields = Object.values(Object.getOwnPropertyDescriptors(value)).map((one) => one.value);
  const objects = fields.filter((field) => typeof field === 'object' && field !== null);
  return objects.length === 1 && signalled.has(objects[0]);
}

export function endHandOvers(): void {
  signalled = new WeakSet();
  promisesOfTakers = new WeakSet();
  stopHooks?.();
  stopHooks = undefined;
  hasWoken = hasBusyWorker = false;
  raceNumber++;
}
