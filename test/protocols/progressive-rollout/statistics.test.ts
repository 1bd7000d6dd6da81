/**
 * The canary comparison against the textbook's z-test, and the distribution of users over buckets.
 */
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { expect } from 'vitest';
import {
  type CanaryOptions,
  type Counts,
  compare,
  type Verdict,
} from '../../../impl/progressive-rollout/canary.ts';
import { bucketOf } from '../../../impl/progressive-rollout/flag.ts';

/**
 * The textbook's z-test. Undefined if the difference is so close to the margin that rounding
 * decides.
 */
function textbookVerdict(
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

const counts = fc
  .integer({ min: 1, max: 300 })
  .chain((served) => fc.record({ served: fc.constant(served), failed: fc.nat(served) }));
const options = fc.record({
  pagesMin: fc.integer({ min: 1, max: 20 }),
  marginPercent: fc.nat(30),
  z: fc.constantFrom(0, 1.645, 3, 6),
});

test.prop([counts, counts, options], { seed: 1, numRuns: 1000 })(
  'a canary fails if its error rate is higher by the margin, with a z-score above the critical value',
  (canary, baseline, given) => {
    const verdict = textbookVerdict(canary, baseline, given);
    fc.pre(verdict !== undefined);
    expect(compare(canary, baseline, given)).toBe(verdict);
  },
);

test('users fill all 100 buckets, and two flags at 10 % share about 1 % of them', () => {
  const users = Array.from({ length: 5000 }, (_, index) => `user ${index}`);
  const buckets = [...new Set(users.map((user) => bucketOf('cart', user)))];
  expect(buckets.sort((one, other) => one - other)).toEqual([...Array(100).keys()]);
  const both = users.filter((user) => bucketOf('cart', user) < 10 && bucketOf('search', user) < 10);
  expect(both.length / users.length).toBeCloseTo(0.01, 2);
});
