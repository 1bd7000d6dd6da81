/**
 * Keeps the service's workers from the jobs of repetitions, since no rollback reaches a job that a
 * worker holds in its own variables. From the first repetition on, a timer that watched code has
 * set before must wait. So must the timer of a worker that has got a job anyway (see hand-over.ts).
 */
import { performance } from 'node:perf_hooks';
import { callerFrame } from '../source-lines.ts';
import { roleAt } from './watched-code.ts';

/** The real function, which is saved at the start because a test may replace it. */
const now = performance.now.bind(performance);

/**
 * - `stopped`: the timers wait.
 * - `ending`: periodic workers run again, while their calls are still refused.
 * - `running`: no timer waits, because there is no race, or because a repetition needs a worker.
 */
let state: 'stopped' | 'ending' | 'running' = 'running';
let stoppedAt = 0;
/** The timers of workers with a job need not wait if they were set by then, and are this short. */
let released = { at: 0, millisMax: 0 };
/** Whether a timer has had to wait in this race. */
let hasWaited = false;

/** Must be called before the first repetition of a race. */
export function stopWorkers(): void {
  state = 'stopped';
  stoppedAt = now();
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
  return true;
}

interface Timer {
  readonly millis: number;
  readonly isPeriodic?: boolean;
  /** Whether a worker has set it after it has taken a repetition's job. */
  readonly isTakers?: boolean;
}

/**
 * Returns a function that tells whether a new timer must wait when it is due. The patched function
 * that sets the timer must call this directly.
 */
export function gateOf({ millis, isPeriodic, isTakers }: Timer): () => boolean {
  const setAt = now();
  const frame = callerFrame(2);
  return () => {
    if (state === 'running' || (state === 'ending' && isPeriodic)) return false;
    const isReleased = setAt <= released.at && !(millis > released.millisMax);
    const sleepsOnJob = state === 'stopped' && isTakers === true && !isReleased;
    const mustWait = (setAt < stoppedAt || sleepsOnJob) && roleAt(frame) === 'service';
    hasWaited ||= mustWait;
    return mustWait;
  };
}
