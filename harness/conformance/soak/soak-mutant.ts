/** Checks a mutant of the code with the soak. A kill counts only if the unmutated code passes the same run. */
import type { MutantCheck } from '../mutants/check-mutant.ts';
import { soakModel } from './soak.ts';

type Soaked = Parameters<typeof soakModel>[0];

/** `histories`: the number of random histories that the mutant has already survived. */
export function checkBySoak(
  mutated: Soaked,
  unmutated: Soaked,
  { seed, histories }: { readonly seed?: number | undefined; readonly histories: number },
): MutantCheck {
  if (mutated.soak === undefined) return { killed: false, histories };
  const [failure] = soakModel(mutated, { seed, failFast: true }).failures;
  if (failure === undefined) return { killed: false, histories };
  const { name, run, events } = failure;
  const [baseline] = soakModel(unmutated, { seed, run, failFast: true }).failures;
  if (baseline === undefined) return { killed: true, killedBy: `soak: ${name}`, histories, events };
  const error = `the unmutated code fails in the same run of the soak: ${baseline.summary}`;
  return { killed: false, histories, error };
}
