/** The verdict of a run of automatic mutants, and of one that was divided into shares. */

import type { AutomaticResult } from '../../result/mutants-result.ts';
import type { Failure, Verdict } from '../../result/result.ts';
import { verdictOfFailure } from '../../result/result.ts';
import { interleaved } from '../share.ts';
import { scoreOf } from './score.ts';

/**
 * The minimum mutation scores. A sample has only a handful of mutants and uses the quick check,
 * which kills 97 % of what the full check kills in two-phase commit, and nearly all in chain
 * replication. So a sample tolerates one survivor, but not two.
 */
const scoresMin = { sample: 0.75, full: 0.95 } as const;

type Findings = Omit<AutomaticResult, 'verdict' | 'failure'>;

/** Of the `failures` of the unmutated code, the shortest is reported. */
export function withVerdict(
  findings: Findings,
  failures: readonly Failure[],
  effort: keyof typeof scoresMin,
): AutomaticResult {
  const [failure] = failures.toSorted((a, b) => a.events.length - b.events.length);
  return failure === undefined
    ? { verdict: verdictOf(findings, scoresMin[effort]), ...findings }
    : { verdict: verdictOfFailure(failure), ...findings, failure };
}

/** The field `cached`, which is absent if it is 0. */
export function cachedOf(cached: number): Pick<AutomaticResult, 'cached'> {
  return cached === 0 ? {} : { cached };
}

function verdictOf({ mutants, onlyReported }: Findings, scoreMin: number): Verdict {
  const code = mutants.filter(({ side }) => side === 'code');
  const { noticed, of } = scoreOf(code);
  // If no code mutant compiled, nothing was tested.
  if (of === 0 && code.some(({ status }) => status === 'stillborn')) return 'vacuous';
  return onlyReported === true || noticed >= of * scoreMin ? 'ok' : 'vacuous';
}

/**
 * Combines the shares of a run with full effort. The score is that of all mutants, and `seconds` is
 * the sum.
 */
export function combineAutomatic(shares: readonly AutomaticResult[]): AutomaticResult {
  const { seed, generated, onlyReported } = shares[0] as AutomaticResult;
  const findings = {
    seconds: shares.reduce((sum, { seconds }) => sum + seconds, 0),
    seed,
    generated,
    ...(onlyReported && { onlyReported }),
    mutants: interleaved(shares.map(({ mutants }) => mutants)),
    misjudged: [...new Set(shares.flatMap(({ misjudged }) => misjudged))].sort(),
    ...cachedOf(shares.reduce((sum, { cached = 0 }) => sum + cached, 0)),
  };
  return withVerdict(
    findings,
    shares.flatMap(({ failure }) => failure ?? []),
    'full',
  );
}
