/**
 * The codes for the `unknown` and `vacuous` results of the model checkers and of a model's parts.
 */
import {
  type CheckingPart,
  type CheckResult,
  checkingParts,
  isAsExpected,
  type PartResult,
  type ProtocolResult,
  partTable,
  type Verdict,
} from '../../harness/conformance/api.ts';
import { codeFor, type ReasonCode } from '../../harness/reasons.ts';
import { exitCodes } from './exit-codes.ts';

interface Search {
  readonly verdict: Verdict | 'error';
  readonly exitCode: number;
  readonly overBudget?: boolean | undefined;
}

export function reasonOfSearch({ verdict, exitCode, overBudget }: Search): ReasonCode | undefined {
  const stop = exitCode === exitCodes.interrupted ? 'interrupted' : overBudget && 'search-limit';
  const other = exitCode === exitCodes.unknown ? 'undecided-spec' : 'no-result';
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

export function reasonOfTestDrive(verdict: Verdict): ReasonCode | undefined {
  return codeFor(verdict, { unknown: 'undecided-drive', vacuous: 'weak-history' });
}
