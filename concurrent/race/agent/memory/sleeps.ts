/**
 * Tells an idle worker from one that waits in the middle of a repetition's job, such as for a rate
 * limit. An idle worker sleeps at a place where it slept without a job: before the first request,
 * or just before it took the job.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { performance } from 'node:perf_hooks';
import { nearestCallers } from '../source-lines.ts';

/** The real function, which is saved at the start because a test may replace it. */
export const now = performance.now.bind(performance);

/** The wait of a task for one timer. */
export interface Sleep {
  /** The stack's lines for the calls that have set the timer, innermost first. */
  readonly callers: readonly string[];
  /** Whether a worker has set the timer after it has taken a repetition's job. */
  readonly isTakers: boolean;
  /** For such a worker: its last sleep before it took the job. A chain of `then` may lose it. */
  readonly beforeJob: Sleep | undefined;
  readonly beganAt: number;
  endedAt?: number;
}

/** Enough to see the caller of a function such as `sleep`, behind `new Promise`. */
const callersMax = 5;
const frameOfRuntime = /^at async |[( ]node:|^(?!at new Promise ).*\/race-agent\.cjs/;
const lastSleeps = new AsyncLocalStorage<Sleep>();
/** The places at which tasks have slept before the first request. */
const earlyPlaces = new Set<string>();
let lastRequestAt: number | undefined;
let raceBeganAt = 0;

export function noteRequest(): void {
  lastRequestAt = now();
}

export const isBeforeFirstRequest = (): boolean => lastRequestAt === undefined;

export const millisSinceRequest = (): number => now() - (lastRequestAt ?? 0);

export function noteRaceBegin(): void {
  raceBeganAt = now();
}

export const isOlderThanRace = ({ beganAt }: Pick<Sleep, 'beganAt'>): boolean =>
  beganAt < raceBeganAt;

/** A stack's line without the name of the function, which depends on how that was called. */
export const positionOf = (frame: string): string => frame.replace(/^at (.*? \()?|\)$/g, '');

function placeOf({ callers }: Sleep): string {
  const end = callers.findIndex((frame) => frameOfRuntime.test(frame));
  const own = end < 0 ? callers : callers.slice(0, end);
  return own.map((frame) => `${positionOf(frame)}\n`).join('');
}

/** The patched function that sets the timer must call this directly. */
export function beginSleep(isTakers: boolean): Sleep {
  const last = lastSleeps.getStore();
  const isOfSameJob = last?.isTakers === true && !isOlderThanRace(last);
  const beforeJob = isOfSameJob ? last.beforeJob : last;
  const callers = nearestCallers(2, callersMax);
  const sleep = { callers, isTakers, beforeJob: isTakers ? beforeJob : undefined, beganAt: now() };
  if (isBeforeFirstRequest()) earlyPlaces.add(placeOf(sleep));
  lastSleeps.enterWith(sleep);
  return sleep;
}

/** The first round of a loop has more callers, because it runs inside the code that starts it. */
const isAt = (sleep: Sleep, place: string): boolean => place.startsWith(placeOf(sleep));

export const isAtEarlyPlace = (sleep: Sleep): boolean =>
  [...earlyPlaces].some((place) => isAt(sleep, place));

/** Whether the workers that are in these sleeps are all idle. */
export function areIdle(sleeps: readonly Sleep[]): boolean {
  // A task that starts jobs without awaiting them passes its last sleep on to all of them.
  const resumed = new Set<Sleep>();
  return sleeps.every((sleep) => {
    if (isAtEarlyPlace(sleep)) return true;
    const { beforeJob } = sleep;
    if (beforeJob === undefined || resumed.has(beforeJob)) return false;
    resumed.add(beforeJob);
    return (beforeJob.endedAt ?? Infinity) >= raceBeganAt && isAt(sleep, placeOf(beforeJob));
  });
}
