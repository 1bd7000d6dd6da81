/** What the checks make of one mutant. */

import { killerOf } from '../../../../harness/conformance/mutants/check-mutant.ts';
import type { CheckResult, Failure } from '../../../../harness/conformance/result/result.ts';

export interface Outcome {
  /**
   * - `violation`: a property is false, or the specification refuses a step of the code.
   * - `error`: an evaluation error or an exception. `verify` fails, but names no property.
   * - `cut`: nothing failed, but a search ended at its limit or has too little evidence.
   * - `survived`: every check passed.
   * - `inapplicable`: it is no mutant, because its operands have the wrong type.
   */
  readonly status: 'violation' | 'error' | 'cut' | 'survived' | 'inapplicable';
  readonly detail: string;
}

export const survived: Outcome = { status: 'survived', detail: '' };

/** Such a mutant must be listed in the README. */
export function isUndetected({ status }: Outcome): boolean {
  return status === 'survived' || status === 'cut';
}

const comparesNoNumbers = /(argument of|operator) [<>]=? (should be an integer|is not defined)/;

/** A changed state count is no detection, so it is only the detail of a survivor. */
export function outcomeOfSearch(result: CheckResult, recorded: number | undefined): Outcome {
  const { config, verdict, violated, overBudget, distinct, error, story } = result;
  if (violated !== undefined) return { status: 'violation', detail: `${config}: ${violated}` };
  if (overBudget) return { status: 'cut', detail: config };
  if (verdict === 'ok')
    return distinct === recorded ? survived : { ...survived, detail: 'state counts change' };
  const text = error ?? story ?? '';
  if (comparesNoNumbers.test(text)) return { status: 'inapplicable', detail: config };
  return { status: 'error', detail: `${config}: ${error?.split('\n')[0] ?? 'evaluation error'}` };
}

/** `part` is replay, fuzz or refine. */
export function outcomeOfRuns(
  part: string,
  { failure, verdict = 'ok' }: { readonly failure?: Failure; readonly verdict?: string },
): Outcome {
  if (failure === undefined)
    return verdict === 'ok' ? survived : { status: 'cut', detail: `${part}: ${verdict}` };
  const status = failure.kind === 'exception' ? 'error' : 'violation';
  return { status, detail: `${part}: ${killerOf(failure)}` };
}

/**
 * Tries the checks until one detects the mutant. That check moves to the front of the list, because
 * the next mutant is a neighbour in the text.
 */
export async function firstDetection<Check>(
  checks: Check[],
  run: (check: Check) => Promise<Outcome>,
): Promise<Outcome> {
  let worst = survived;
  for (const [index, check] of checks.entries()) {
    const outcome = await run(check);
    if (outcome.status === 'violation') checks.unshift(...checks.splice(index, 1));
    if (!isUndetected(outcome)) return outcome;
    if (worst.status !== 'cut' && outcome.detail !== '') worst = outcome;
  }
  return worst;
}
