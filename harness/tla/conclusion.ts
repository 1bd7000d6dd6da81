/**
 * What the user is told about a finished search: its verdict, the reason, and the remarks. The
 * terminal, `check --html` and the study site all draw this, so they cannot disagree.
 */
import type { CheckOutcome } from './outcomes.ts';
import { pluscalRemarks, type TranslationOptions } from './pluscal/remarks.ts';
import { remarksOnPassing } from './remarks.ts';
import type { Specification } from './specification.ts';
import { type OutcomeJson, verdictOrError } from './trace/outcome-json.ts';

export interface Conclusion extends Pick<OutcomeJson, 'verdict' | 'exitCode'> {
  readonly remarks: readonly string[];
}

/** `outcome` comes from a search with the option `strict`. */
export function conclusionOf(
  spec: Specification,
  outcome: CheckOutcome,
  options: TranslationOptions & { readonly offersCoverage?: boolean } = {},
): Conclusion {
  const pluscal = pluscalRemarks(spec, options);
  const onPassing = remarksOnPassing(spec, outcome, options.offersCoverage);
  const remarks = [...pluscal, ...(outcome.remarks ?? []), ...onPassing];
  // Without a behaviour, an algorithm in the module has not been checked.
  if (outcome.verdict === 'ok' && spec.init === undefined && pluscal.length > 0)
    return { verdict: 'vacuous', exitCode: 3, remarks };
  return { verdict: verdictOrError(outcome), exitCode: outcome.exitCode, remarks };
}

/** The reason for a verdict: the violation, or why the search has not decided. */
export function summaryOfCheck(
  verdict: Conclusion['verdict'],
  { violation, limit }: OutcomeJson | CheckOutcome,
): string {
  const undecided = typeof limit === 'string' ? limit : undefined;
  const otherwise =
    verdict === 'vacuous'
      ? 'No violation was found, but the check, or a part of it, had nothing to test.'
      : 'No violation was found.';
  return (verdict === 'unknown' && undecided) || (violation?.message ?? undecided ?? otherwise);
}
