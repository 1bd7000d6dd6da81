/**
 * Logs of several hosts are merged by time, so clocks that differ can turn a correct run into a
 * violation. After a violation, the whole trace is therefore checked again with larger skews.
 */
import type { Verdict } from '../../harness/conformance/api.ts';
import {
  doubted,
  TraceError,
  type ValidateResult,
  withRemark,
} from '../../harness/validation/api.ts';
import { CommandError } from '../command/command-error.ts';

type Row = readonly number[];

/** In milliseconds. Each row has the finer values that are tried once its last value passes. */
const usualSkews: readonly Row[] = [
  [1, 2, 5, 10],
  [20, 50, 100],
  [200, 500, 1000],
];
const largeSkews: readonly Row[] = [
  [2000, 5000, 10_000],
  [20_000, 60_000],
];

/** The checks that only give advice may take this long together, or twice as long as the first. */
const adviceSeconds = 3;
/** Those that decide the verdict may take this many times as long. */
const decisionFactor = 10;

interface Retry {
  /** The verdict with this skew, within this time. */
  verdictWith(skew: number, seconds: number): Verdict;
  /** The skew that was already tried. */
  readonly skew: number;
  /** The user has given no skew, and the logs may come from several clocks. */
  readonly isGuessed: boolean;
  readonly secondsLeft: () => number;
}

/** A violation is `unknown` if the skew is a guess, unless it remains with a usual skew. */
export function againstSkews(violation: ValidateResult, retry: Retry): ValidateResult {
  const seconds = Math.max(adviceSeconds, 2 * violation.seconds);
  if (retry.isGuessed) {
    const { least, verdict } = leastSkew(usualSkews, retry, decisionFactor * seconds);
    const error =
      least === undefined
        ? 'the search could not rule out that clocks which differ by up to a second explain the logs: give their largest difference with --skew, or --skew 0 if they agree'
        : `the logs pass if the clocks can differ by ${least} ms: add --skew ${least} if they can, or --skew 0 if they agree`;
    if (verdict !== 'violation') return doubted(violation, error);
  }
  const rows = retry.isGuessed ? largeSkews : [...usualSkews, ...largeSkews];
  const { least } = leastSkew(rows, retry, seconds);
  if (least === undefined) return violation;
  return withRemark(
    violation,
    `another order of the events passes: if the clocks can differ by ${least} ms, add --skew ${least}`,
  );
}

/** The least skew that passes, if any, and the verdict of the last row that was tried. */
function leastSkew(
  rows: readonly Row[],
  { verdictWith, skew, secondsLeft }: Retry,
  secondsMax: number,
): { readonly least?: number | undefined; readonly verdict: Verdict } {
  const deadline = performance.now() + 1000 * Math.min(secondsLeft(), secondsMax);
  const attempt = (candidate: number): Verdict => {
    if (candidate <= skew) return 'violation';
    const seconds = (deadline - performance.now()) / 1000;
    try {
      return seconds > 0 ? verdictWith(candidate, seconds) : 'unknown';
    } catch (error) {
      // Another order may reach a bad line, or fill the memory.
      if (error instanceof TraceError || error instanceof CommandError) return 'unknown';
      throw error;
    }
  };
  let verdict: Verdict = 'violation';
  for (const row of rows) {
    const widest = row.at(-1) as number;
    verdict = attempt(widest);
    if (verdict === 'ok')
      return { least: row.slice(0, -1).find((each) => attempt(each) === 'ok') ?? widest, verdict };
  }
  return { verdict };
}
