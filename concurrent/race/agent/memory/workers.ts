/**
 * Keeps the service's workers asleep during a race, since no rollback reaches a job that a worker
 * holds in its own variables. From the first repetition on, the timers of watched code must wait,
 * unless a repetition has set them. resolvers.ts does the same for a worker that awaits its jobs.
 */
import { saveCallers } from '../source-lines.ts';
import { isRepeating } from '../work.ts';
import { noteWakeUp } from './wake-ups.ts';
import { isWatchedAt } from './watched-code.ts';

/** Enough to see the caller of a library's function, such as `delay` or `debounce`. */
const callersMax = 5;

/**
 * - `stopped`: the timers wait.
 * - `ending`: periodic workers run again, while their calls are still refused.
 * - `running`: no timer waits, because there is no race.
 */
let state: 'stopped' | 'ending' | 'running' = 'running';
let raceCount = 0;
/** Whether a worker would have woken in this race. */
let hasKeptAsleep = false;

/** The number of the running race, or else of the last one. */
export const raceNumber = (): number => raceCount;

/** Must be called before the first repetition of a race. */
export function stopWorkers(): void {
  state = 'stopped';
  raceCount++;
  hasKeptAsleep = false;
}

/** Moves on to a later state, unless the workers are running already. */
export function releaseWorkers(next: typeof state): void {
  if (state !== 'running') state = next;
}

/** Must be called when a signal or a job for a worker is dropped. */
export function noteKeptAsleep(): void {
  hasKeptAsleep = true;
}

export const isWorkerKeptAsleep = (): boolean => hasKeptAsleep;

/**
 * Returns a function that tells whether a timer must wait when it is due. The patched function that
 * sets the timer must call this directly.
 */
export function gateOf(isPeriodic: boolean): () => boolean {
  if (isRepeating()) return () => false;
  const callers = saveCallers(2, callersMax);
  const setAfterRace = state === 'ending' ? raceCount : undefined;
  const isOfWorker = (): boolean => isWatchedAt(callers());
  return () => {
    const isFree = state === 'ending' && (isPeriodic || setAfterRace === raceCount);
    const mustWait = state !== 'running' && !isFree && isOfWorker();
    if (mustWait) noteKeptAsleep();
    else noteWakeUp(isOfWorker);
    return mustWait;
  };
}
