/**
 * Composed steps pass the state on, keep the order of effects, and skip actions that are not
 * enabled.
 */
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { type Persist, persist } from '../../impl/lib/effects.ts';
import { type Action, andThen, forEachItem, sequence } from '../../impl/lib/steps.ts';

/** Enabled unless the sum would be negative. */
const add =
  (amount: number): Action<number, Persist<number>> =>
  (sum) =>
    sum + amount < 0 ? undefined : { state: sum + amount, effects: [persist(sum + amount)] };

test('andThen takes both steps, only the first, or neither', () => {
  expect(andThen(add(1)(0), add(2))).toEqual({ state: 3, effects: [persist(1), persist(3)] });
  expect(andThen(add(1)(0), add(-2))).toEqual({ state: 1, effects: [persist(1)] });
  expect(andThen(add(-1)(0), add(2))).toBeUndefined();
});

test.prop([fc.array(fc.integer({ min: -5, max: 5 }))])(
  'sequence and forEachItem equal repeated andThen',
  (amounts) => {
    const first = { state: 0, effects: [] as readonly Persist<number>[] };
    const expected = amounts.reduce((step, amount) => andThen(step, add(amount)), first);
    expect(sequence(0, amounts.map(add))).toEqual(expected);
    expect(forEachItem(first, amounts, (sum, amount) => add(amount)(sum))).toEqual(expected);
    expect(first.effects).toEqual([]);
  },
);
