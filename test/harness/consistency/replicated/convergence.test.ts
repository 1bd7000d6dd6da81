/** Eventual consistency of sets and counters, from their replies alone. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Operation } from '../../../../harness/consistency/history.ts';
import { checkConvergence } from '../../../../harness/consistency/replicated/convergence.ts';

type Step = Pick<Operation, 'process' | 'input'> & Partial<Operation>;

const inTurn = (...steps: Step[]): Operation[] =>
  steps.map((step, at) => ({
    outcome: 'ok',
    invoke: 2 * at,
    return: step.outcome === 'info' ? Infinity : 2 * at + 1,
    ...step,
  }));
const add = (value: number, outcome: Operation['outcome'] = 'ok'): Step => ({
  process: 'w',
  input: { type: 'add', value, amount: value },
  outcome,
});
const members = (process: string, ...output: number[]): Step => ({
  process,
  input: { type: 'members' },
  output,
});
const ofSet = (...steps: Step[]) => checkConvergence(inTurn(...steps), 'set');

test('late elements are counted, and lost ones are a violation on any replica', () => {
  const start = [add(1), add(2), add(3), members('a', 3), members('a', 1, 2, 3)];
  expect(ofSet(...start)).toEqual({ verdict: 'ok', acknowledged: 3, lost: 0, late: 2 });
  expect(ofSet(...start, members('b', 1, 3))).toMatchObject({
    verdict: 'violation',
    lost: 1,
    late: 1,
    operations: [1, 5],
  });
});

test('an element of unknown outcome is optional, and a failed or future one must not appear', () => {
  expect(ofSet(add(1), add(2, 'info'), members('a', 1), members('b', 1, 2)).verdict).toBe('ok');
  expect(ofSet(add(1), add(2, 'fail'), members('a', 1, 2)).verdict).toBe('violation');
  expect(ofSet(members('a', 1), add(1), members('a', 1)).verdict).toBe('violation');
});

test('without a final read the verdict is unknown', () => {
  expect(ofSet(add(1), members('a', 1), add(2)).verdict).toBe('unknown');
  const failed: Step = { process: 'a', input: { type: 'members' }, outcome: 'fail' };
  expect(ofSet(add(1), members('a'), failed).verdict).toBe('unknown');
});

test('if some reads are marked as final, the others may be stale', () => {
  expect(ofSet(add(1), members('a'), { ...members('b', 1), isFinal: true }).verdict).toBe('ok');
  expect(ofSet(add(1), members('a', 1), { ...members('b'), isFinal: true }).verdict).toBe(
    'violation',
  );
});

test('a final count is the acknowledged sum plus a subset of the unknown amounts', () => {
  const amounts = fc.array(fc.integer({ min: -4, max: 4 }), { maxLength: 4 });
  fc.assert(
    fc.property(amounts, amounts, fc.integer({ min: -9, max: 9 }), (sure, unsure, output) => {
      const history = inTurn(
        add(100, 'fail'),
        ...sure.map((amount) => add(amount)),
        ...unsure.map((amount) => add(amount, 'info')),
        { process: 'r', input: { type: 'read' }, output },
      );
      const sums = unsure.reduce(
        (all, amount) => all.flatMap((sum) => [sum, sum + amount]),
        [sure.reduce((sum, amount) => sum + amount, 0)],
      );
      const expected = sums.includes(output) ? 'ok' : 'violation';
      expect(checkConvergence(history, 'counter').verdict).toBe(expected);
    }),
    { numRuns: 500 },
  );
});
