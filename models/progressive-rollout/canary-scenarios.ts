/** The canary comparison against the textbook's z-test, which has divisions and a square root, and at its thresholds. */
import { type Scenario, scenario } from 'lockstep/model';
import {
  type CanaryOptions,
  type Counts,
  compare,
  type Verdict,
} from '../../impl/progressive-rollout/canary.ts';

/** Undefined if the difference is so close to the margin that rounding decides. */
export function textbookVerdict(
  canary: Counts,
  baseline: Counts,
  options: CanaryOptions,
): Verdict | undefined {
  const { pagesMin, marginPercent, z } = options;
  if (Math.min(canary.served, baseline.served) < pagesMin) return 'inconclusive';
  const difference = canary.failed / canary.served - baseline.failed / baseline.served;
  const rate = (canary.failed + baseline.failed) / (canary.served + baseline.served);
  const score =
    difference / Math.sqrt(rate * (1 - rate) * (1 / canary.served + 1 / baseline.served));
  if (Math.abs(100 * difference - marginPercent) < 1e-9) return undefined;
  return 100 * difference > marginPercent && score >= z ? 'fail' : 'pass';
}

const samples: readonly Counts[] = [2, 7, 23].flatMap((served) =>
  Array.from({ length: served + 1 }, (_, failed) => ({ served, failed })),
);

function disagreement(options: CanaryOptions): string | undefined {
  for (const canary of samples)
    for (const baseline of samples) {
      const verdict = compare(canary, baseline, options);
      if (verdict !== (textbookVerdict(canary, baseline, options) ?? verdict))
        return `${JSON.stringify({ canary, baseline, options })} gives ${verdict}`;
    }
  return undefined;
}

const verdictOf = (failed: number, served: number, options: Partial<CanaryOptions>): Verdict =>
  compare(
    { served, failed },
    { served, failed: 0 },
    { pagesMin: 1, marginPercent: 0, z: 0, ...options },
  );

export const canaryScenarios: readonly Scenario[] = [
  scenario('the comparison agrees with the two-proportion z-test')
    .from('The Site Reliability Workbook, chapter 16')
    .check(
      () => disagreement({ pagesMin: 7, marginPercent: 5, z: 1.645 }),
      () => disagreement({ pagesMin: 1, marginPercent: 30, z: 0 }),
    ),
  scenario('a difference must exceed the margin, and a z-score must reach the critical value')
    .from('the documentation of the options')
    .expect(() => verdictOf(100, 1000, { marginPercent: 10 }), 'pass')
    .expect(() => verdictOf(101, 1000, { marginPercent: 10 }), 'fail')
    // 2 of 2 against 0 of 2 has a z-score of exactly 2.
    .expect(() => verdictOf(2, 2, { z: 2 }), 'fail'),
];
