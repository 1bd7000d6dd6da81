/**
 * A background task may take a repetition's job while the race still runs, as a fast worker does.
 * The job is then out of the rollback's reach. So the rest of that task is marked. Its statements
 * get a label with which they run before the race's last restore, and what it stores is logged.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { performance } from 'node:perf_hooks';
import timers from 'node:timers';
import { promiseHooks } from 'node:v8';
import { current, isRepeating } from '../work.ts';
import { isCalledByWatchedCode } from './watched-code.ts';

/** The real functions, which are saved at the start because a test may replace them. */
const { setImmediate } = timers;
const now = performance.now.bind(performance);
/** The time that a worker gets to go on with its job, after it has taken it or has slept. */
const stepMillis = 20;
/** A worker that sleeps for longer is not waited for. */
const sleepMillisMax = 500;
/** Holds the number of the race in which the running task has taken a job. */
const takers = new AsyncLocalStorage<number>();
const promisesOfRepetitions = new WeakSet<object>();
let raceNumber = 0;
let lastRaceWithTaker: number | undefined;
/**
 * Whether a job has changed hands in this turn of the event loop. A task that awaits the job goes
 * on in the same turn, but does not inherit the mark.
 */
let isTakingTurn = false;
let busyUntil = 0;
let stopHooks: (() => void) | undefined;

function beginTakingTurn(): void {
  lastRaceWithTaker = raceNumber;
  busyUntil = Math.max(busyUntil, now() + stepMillis);
  if (!isTakingTurn) setImmediate(() => (isTakingTurn = false));
  isTakingTurn = true;
}

/** Must be called by the task that takes the job. */
export function noteHandOver(): void {
  beginTakingTurn();
  takers.enterWith(raceNumber);
}

export const hasHandedOver = (): boolean => lastRaceWithTaker === raceNumber;

/** A request that has been answered may have started the task. */
const mayHaveAwaitedJob = (): boolean =>
  isTakingTurn && hasHandedOver() && (current.getStore()?.isAnswered ?? !current.getStore());

export const hasTakenJob = (): boolean => takers.getStore() === raceNumber || mayHaveAwaitedJob();

/** Must be called for each new timeout. */
export function noteWait(millis: number): void {
  if (millis < sleepMillisMax && hasTakenJob())
    busyUntil = Math.max(busyUntil, now() + millis + stepMillis);
}

/** Whether a worker may be in the middle of a job, which it would store after a rollback. */
export const isTakerBusy = (): boolean => now() < busyUntil;

/** A repetition also hands a job over if it resolves a promise for which a worker waits. */
export function watchPromises(): void {
  stopHooks ??= promiseHooks.createHook({
    init(promise) {
      if (isRepeating()) promisesOfRepetitions.add(promise);
      else if (mayHaveAwaitedJob()) takers.enterWith(raceNumber);
    },
    settled(promise) {
      const isOfOthers = isRepeating() && !promisesOfRepetitions.has(promise);
      if (isOfOthers && isCalledByWatchedCode()) beginTakingTurn();
    },
  }) as () => void;
}

export function endHandOvers(): void {
  stopHooks?.();
  stopHooks = undefined;
  raceNumber++;
}
