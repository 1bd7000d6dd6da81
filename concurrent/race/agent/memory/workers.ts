/**
 * Keeps the service's workers asleep during a race, since no rollback reaches a job that a worker
 * holds in its own variables. From the first repetition on, a timer must wait unless a repetition
 * has set it, or the race needs it. resolvers.ts does the same for a worker that awaits its jobs.
 */
import { saveCallers } from '../source-lines.ts';
import { isRepeating } from '../work.ts';
import { areChangesHidden } from './hiding.ts';
import { isLogging } from './undo-log.ts';
import { noteWakeUp } from './wake-ups.ts';
import { clientAt, mayCallService } from './watched-code.ts';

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
 * Returns a function that tells whether a timer must wait when it is due, as it must if it is
 * paused. The patched function that sets the timer must call this directly.
 */
export function gateOf(isPeriodic: boolean): (isPaused?: boolean) => boolean {
  if (isRepeating()) return () => false;
  const callers = saveCallers(2, callersMax);
  const setAfterRace = state === 'ending' ? raceCount : undefined;
  const isSetByRace = isLogging() && !areChangesHidden();
  return (isPaused = false) => {
    const isFree = state === 'ending' && (isPeriodic || setAfterRace === raceCount);
    const isRacing = state !== 'running' && !isFree;
    const client = isRacing || isLogging() ? clientAt(callers()) : 'other';
    const isOfWorker = isRacing && mayCallService(client);
    if (isOfWorker) noteKeptAsleep();
    // A driver's own loop, such as that of a pool's reaper, may call the service's code too.
    const mustWait = isOfWorker || isPaused || (isRacing && client === 'database' && !isSetByRace);
    if (!mustWait) noteWakeUp(() => mayCallService(client));
    return mustWait;
  };
}
