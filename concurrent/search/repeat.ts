/** Repeats runs. One that differs depends on something other than its calls and its schedule. */
import type { Doubt } from '../finding.ts';
import { planChooser } from './choosers.ts';
import { type Attempt, differenceOf, fingerprint, planOf, type Trial } from './trial.ts';

/**
 * A real server chooses among the waiters for a lock, so such a run gets several chances to repeat.
 */
const blockedRepeatsMax = 10;

export async function repeat(attempt: Attempt, trial: Trial, isDetailed = false): Promise<Trial> {
  const { program, recording } = trial;
  for (let left = recording.hasBlocked ? blockedRepeatsMax : 1; ; ) {
    const again = await attempt(program, planChooser(planOf(recording)), isDetailed);
    if (--left === 0 || fingerprint(again) === fingerprint(trial)) return again;
  }
}

/** Returns a finding unless all of the runs repeat. */
export async function repeatAll(
  attempt: Attempt,
  trials: readonly Trial[],
): Promise<Doubt | undefined> {
  for (const trial of trials) {
    const again = await repeat(attempt, trial);
    if (fingerprint(again) !== fingerprint(trial)) return differenceOf(trial, again);
  }
  return undefined;
}
