/** The canary comparison against the textbook's z-test, and the distribution of users over buckets. */
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { expect } from 'vitest';
import { compare } from '../../../impl/progressive-rollout/canary.ts';
import { bucketOf } from '../../../impl/progressive-rollout/flag.ts';
import { textbookVerdict } from '../../../models/progressive-rollout/canary-scenarios.ts';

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
