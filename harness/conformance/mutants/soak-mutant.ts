/**
 * Checks a mutant of the code with the soak. A kill counts only if the unmutated code passes the
 * same run.
 */
import { soakModel } from '../checks/soak.ts';
import type { SoakFailure } from '../result/soak-result.ts';

type Soaked = Parameters<typeof soakModel>[0];

interface Outcome {
  readonly killed: boolean;
  readonly killedBy?: string;
  readonly histories: number;
  readonly events?: number;
  readonly error?: string;
}

interface Trial {
  readonly mutated: Soaked;
  readonly unmutated: Soaked;
  readonly seed?: number | undefined;
}

export function checkBySoak({ mutated, unmutated, seed }: Trial): Outcome {
  const survived = { killed: false, histories: 0 };
  if (mutated.soak === undefined) return survived;
  let failure: SoakFailure | undefined;
  try {
    [failure] = soakModel(mutated, { seed, failFast: true }).failures;
  } catch (error) {
    // The mutant cannot be built in a setting, or a function of the model fails on its state. This
    // throws if the unmutated code does the same.
    if (soakModel(unmutated, { seed, failFast: true }).failures.length > 0) throw error;
    return { killed: true, killedBy: 'soak: exception', histories: 0 };
  }
  if (failure === undefined) return survived;
  const { name, run, events } = failure;
  const [baseline] = soakModel(unmutated, { seed, run, failFast: true }).failures;
  if (baseline === undefined)
    return { killed: true, killedBy: `soak: ${name}`, histories: 0, events };
  const error = `the unmutated code fails in the same run of the soak: ${baseline.summary}`;
  return { ...survived, error };
}
