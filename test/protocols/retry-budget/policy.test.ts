/** The retry policy against its definition, and invalid options. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { backoffAfter } from '../../../impl/retry-budget/policy.ts';
import { retryBudget } from '../../../impl/retry-budget/retry-budget.ts';
import { frontsWith, policy, replayed } from '../../../models/retry-budget/scopes.ts';

test('the backoff is Retry-After plus a share of a limit that doubles up to its cap', () => {
  const attempts = fc.oneof(fc.integer({ min: 1, max: 8 }), fc.constant(2000));
  const inputs = fc.tuple(fc.nat(9), fc.nat(99), attempts, fc.nat(20), fc.nat(99));
  const property = fc.property(inputs, ([pauseTicks, pauseTicksMax, count, after, percent]) => {
    let limit = Math.min(pauseTicks, pauseTicksMax);
    for (let attempt = 1; attempt < count; attempt++) limit = Math.min(2 * limit, pauseTicksMax);
    const ticks = backoffAfter(
      { again: false, attempts: count, left: 1000 },
      { type: 'refused', after },
      { ...policy, pauseTicks, pauseTicksMax },
      percent / 100,
    );
    expect(ticks).toBe(after + Math.floor((percent / 100) * limit));
  });
  fc.assert(property, { seed: 1, numRuns: 200 });
});

test.each([
  { delayTicks: 0, replicaGroups: [] },
  { delayTicks: 5, replicaGroups: [['s1']] },
  { delayTicks: 5, replicaGroups: [['s1', 's1']] },
  { delayTicks: 5, replicaGroups: [['s1', 's3']] },
])('hedging with %j is refused', (hedging) => {
  expect(() => retryBudget({ ...replayed, hedging })).toThrow(RangeError);
});

test('a deadline is at most 1,000,000 ticks', () => {
  const errorOf = (left: number) =>
    retryBudget(replayed).validateOperation?.({ to: 's1', body: 'a1', again: true, left }, 'alice');
  expect([1_000_000, 1_000_001].filter(errorOf)).toEqual([1_000_001]);
});

test('a budget that can never pay for a retry is refused', () => {
  const fronts = frontsWith({ ...policy, budgetMax: policy.retryCost - 1 });
  expect(() => retryBudget({ ...replayed, fronts })).toThrow('budgetMax');
});
