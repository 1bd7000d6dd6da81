/**
 * The codes for the `unknown` and `vacuous` results of the model checkers and of a model's parts.
 */
import { codeFor, type ReasonCode, undecidedExitCodes } from '../../reasons.ts';
import { isAsExpected } from '../result/expectation.ts';
import type { CheckResult, Verdict } from '../result/result.ts';
import {
  type CheckingPart,
  checkingParts,
  type PartResult,
  type ProtocolResult,
} from '../result/verify-result.ts';
import { partTable } from './part-table.ts';

interface Search {
  readonly verdict: Verdict | 'error';
  readonly exitCode: number;
  readonly overBudget?: boolean | undefined;
}

export function reasonOfSearch({ verdict, exitCode, overBudget }: Search): ReasonCode | undefined {
  const { interrupted, unknown } = undecidedExitCodes;
  const stop = exitCode === interrupted ? 'interrupted' : overBudget && 'search-limit';
  const other = exitCode === unknown ? 'undecided-spec' : 'no-result';
  return codeFor(verdict, { unknown: stop || other, vacuous: 'holds-vacuously' });
}

/** `verdict` is that of all the configurations together. */
export function reasonOfChecks(
  verdict: Verdict | 'error',
  results: readonly CheckResult[],
): ReasonCode | undefined {
  const cause = results.find((result) => result.verdict === verdict && !isAsExpected(result));
  return cause === undefined ? codeFor(verdict, partTable.check.codes) : reasonOfSearch(cause);
}

type SearchingPart = Exclude<CheckingPart, 'check'>;

export function reasonOfPart(
  part: SearchingPart,
  { verdict, failure }: { readonly verdict: Verdict; readonly failure?: unknown },
): ReasonCode | undefined {
  // Any other failure is a violation.
  if (verdict === 'unknown' && failure !== undefined) return 'inconsistent-check';
  return codeFor(verdict, partTable[part].codes);
}

/** The reason of the first part that has the protocol's verdict. */
export function reasonOfProtocol(result: ProtocolResult): ReasonCode | undefined {
  const part = checkingParts.find(
    (one): one is SearchingPart =>
      one !== 'check' && !result.omitted?.includes(one) && result[one]?.verdict === result.verdict,
  );
  return part === undefined
    ? reasonOfChecks(result.verdict, result.check)
    : reasonOfPart(part, result[part] as PartResult<SearchingPart>);
}
