/**
 * A patch or an entry of `equivalents` quotes the code, so a refactoring can outdate it. That says
 * nothing about the code: `verify` only warns, and `lockstep mutants`, which tests the model
 * itself, fails.
 */

import type { MutantResult, MutantsResult } from '../result/mutants-result.ts';
import { type Verdict, worst } from '../result/result.ts';

/** Whether a side of the mutant was planted and not detected. An outdated patch plants nothing. */
export function survives({ code, spec }: MutantResult): boolean {
  return (code?.killed === false && code.outdated !== true) || spec?.killed === false;
}

/** One line for each named mutant whose patch no longer applies. */
export function outdatedPatches(mutants: readonly MutantResult[]): readonly string[] {
  return mutants.flatMap(({ name, code }) =>
    code?.outdated === true ? [`the mutant "${name}" is outdated: ${code.error}`] : [],
  );
}

/** The result in which anything outdated is an error. */
export function strictly(result: MutantsResult): MutantsResult {
  const verdicts: Verdict[] = [result.verdict];
  if (outdatedPatches(result.mutants).length > 0) verdicts.push('unknown');
  if (result.automatic?.misjudged.length) verdicts.push('vacuous');
  return { ...result, verdict: worst(verdicts) };
}
