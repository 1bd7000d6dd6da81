/** The list of findings that every report is made from. A part that is not `ok` always has one. */

import { printable, printableLines } from '../../printable.ts';
import { type ReasonCode, reasonLine } from '../../reasons.ts';
import { verdictOfChecks } from '../result/expectation.ts';
import { type Verdict, verdicts } from '../result/result.ts';
import type { CheckingPart, PartResult, ProtocolResult } from '../result/verify-result.ts';
import { type Case, type Problem, partTable } from './part-table.ts';
import { reasonOfChecks, reasonOfPart } from './reason-codes.ts';

export type PartFinding = Problem & { readonly part: CheckingPart };
export type PartFailure = PartFinding & Required<Pick<Problem, 'failure'>>;

interface PartOutcome {
  readonly part: CheckingPart;
  readonly seconds: number;
  readonly cases: readonly Case[];
}

/** The parts that ran. */
export function outcomesOf(protocol: Partial<ProtocolResult>): readonly PartOutcome[] {
  return (Object.keys(partTable) as CheckingPart[]).flatMap((part) => {
    const result = protocol[part];
    if (result === undefined || protocol.omitted?.includes(part)) return [];
    const seconds = [result].flat().reduce((sum, each) => sum + each.seconds, 0);
    const cases = casesOf(part, result).map((each, index) => {
      // Each configuration is a case, and has a reason of its own.
      const own = Array.isArray(result) ? result.slice(index, index + 1) : result;
      const problems = each.problems.map((one) => ({
        ...one,
        reasonCode: reasonOf(part, own, one.verdict),
      }));
      return { ...each, problems };
    });
    return [{ part, seconds, cases }];
  });
}

export function secondsOf(...protocols: readonly ProtocolResult[]): number {
  return protocols.flatMap(outcomesOf).reduce((sum, { seconds }) => sum + seconds, 0);
}

export function verdictOfPart(result: PartResult): Verdict {
  if (Array.isArray(result)) return verdictOfChecks(result);
  return 'verdict' in result && !('skipped' in result) ? result.verdict : 'ok';
}

function casesOf<P extends CheckingPart>(part: P, result: PartResult<P>): readonly Case[] {
  const cases = partTable[part].cases(result);
  const verdict = verdictOfPart(result);
  if (verdict === 'ok' || cases.some(({ problems }) => problems.some(fails))) return cases;
  const whole = cases.find(({ name }) => name === undefined);
  const problems = [{ verdict, summary: `the verdict of ${part} is ${verdict}` }];
  return [...cases.filter((each) => each !== whole), { seconds: 0, ...whole, problems }];
}

function reasonOf(
  part: CheckingPart,
  result: PartResult,
  verdict: Verdict,
): ReasonCode | undefined {
  return part === 'check'
    ? reasonOfChecks(verdict, result as PartResult<'check'>)
    : reasonOfPart(part, { ...result, verdict });
}

/** A line with the advice for each distinct reason. */
export function reasonLines(problems: readonly Problem[]): readonly string[] {
  return [...new Set(problems.flatMap(({ reasonCode }) => reasonCode ?? []))].map(reasonLine);
}

/** False for a warning. */
export function fails({ verdict }: Problem): boolean {
  return verdict !== 'ok';
}

/** The findings of all parts, the worst verdict first. */
export function findingsOf(protocol: Partial<ProtocolResult>): readonly PartFinding[] {
  return outcomesOf(protocol)
    .flatMap(({ part, cases }) => cases.flatMap((c) => c.problems.map((one) => ({ ...one, part }))))
    .sort((a, b) => verdicts.indexOf(a.verdict) - verdicts.indexOf(b.verdict));
}

/** The findings that have a failing run. Only the first is reported in full. */
export function failuresOf(protocol: Partial<ProtocolResult>): readonly PartFailure[] {
  return findingsOf(protocol).filter((each): each is PartFailure => each.failure !== undefined);
}

/**
 * Describes every problem of a verification: unexpected check results, failure reports, missed
 * minimums and surviving mutants.
 *
 * @param result The result of `verify`.
 * @returns The problems and then their reasons, separated by blank lines. Empty if and only if the
 *   verdict is `ok`.
 * @example
 * expect(problemsOf(await verify(model, project))).toBe('');
 */
export function problemsOf(result: ProtocolResult): string {
  return textOfProblems(findingsOf(result).filter(fails));
}

export function textOfProblems(problems: readonly Problem[]): string {
  const texts = problems.map(({ summary, report = printable(summary) }) => printableLines(report));
  return [...texts, ...reasonLines(problems)].join('\n\n');
}
