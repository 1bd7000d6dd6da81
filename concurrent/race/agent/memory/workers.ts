/**
 * Keeps the service's workers from the jobs of repetitions, since no rollback reaches a job that a
 * worker holds in its own variables. From the first repetition on, a timer that watched code has
 * set before must wait. So must the timer of a worker that has got a job anyway (see hand-over.ts).
 * resolvers.ts does the same for a worker that awaits its jobs.
 */
import { isWatchingHandOvers, noteBusyWorker, noteWakeUp } from './hand-over.ts';
import { isAtEarlyPlace, isOlderThanRace, noteRaceBegin, now, type Sleep } from './sleeps.ts';
import { isWatched, roleAt } from './watched-code.ts';

/**
 * - `stopped`: the timers wait.
 * - `ending`: periodic workers run again, while their calls are still refused.
 * - `running`: no timer waits, because there is no race, or because a repetition needs a worker.
 */
let state: 'stopped' | 'ending' | 'running' = 'running';
/** The timers of workers with a job need not wait if they were set by then, and are this short. */
let released = { at: 0, millisMax: 0 };
/** Whether a timer has had to wait in this race. */
let hasWaited = false;

/** Must be called before the first repetition of a race. */
export function stopWorkers(): void {
  state = 'stopped';
  noteRaceBegin();
  hasWaited = false;
}

/** Moves on to a later state, unless the workers are running already. */
export function releaseWorkers(next: typeof state): void {
  if (state !== 'running') state = next;
}

export function releaseTakers(millisMax: number): void {
  released = { at: now(), millisMax };
}

/** Lets the workers run, since a repetition may need them. Returns whether any has been waiting. */
export function wakeWorkers(): boolean {
  if (state !== 'stopped' || !hasWaited) return false;
  state = 'running';
  noteWakeUp();
  return true;
}

/** Returns a function that tells whether a timer must wait when it is due. */
export function gateOf(sleep: Sleep, millis: number, kind = 'plain'): () => boolean {
  const isPeriodic = kind === 'interval' || kind === 'poller';
  const mayEndJob = (): boolean =>
    kind !== 'interval' &&
    isOlderThanRace(sleep) &&
    isWatched(roleAt(sleep.callers[0] ?? '')) &&
    !isAtEarlyPlace(sleep);
  function mustWait(): boolean {
    if (state === 'running' || (state === 'ending' && isPeriodic)) return false;
    const isReleased = sleep.beganAt <= released.at && !(millis > released.millisMax);
    const sleepsOnJob = state === 'stopped' && sleep.isTakers && !isReleased;
    return (isOlderThanRace(sleep) || sleepsOnJob) && roleAt(sleep.callers[0] ?? '') === 'service';
  }
  return () => {
    const waits = mustWait();
    if (waits) hasWaited = true;
    else sleep.endedAt = now();
    if (!waits && isWatchingHandOvers() && mayEndJob()) noteBusyWorker();
    return waits;
  };
}
