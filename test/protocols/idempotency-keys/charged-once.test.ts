/** The sequential object rejects what idempotency keys are there to prevent, and nothing else. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Condition } from '../../../harness/conformance/condition.ts';
import { toHistory } from '../../../harness/conformance/replay/operations.ts';
import type { Operation } from '../../../harness/consistency/history.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { model } from '../../../models/idempotency-keys/model.ts';
import { chargedOnce } from '../../../models/idempotency-keys/object.ts';
import { balance, charge } from '../../../models/idempotency-keys/workload.ts';
import { brokenByChance } from '../../generated-history.ts';

interface Seen {
  /** Absent: the balance was asked for. */
  readonly key?: string;
  readonly body?: string;
  /** Absent: the outcome is unknown. */
  readonly result?: string | number;
}

/** `paid 2, 4`: with this number, and this balance afterwards. */
function outputOf(result: string | number): unknown {
  if (typeof result === 'number') return result;
  const [, status, number, after] = /^(\w+) (\d+), (\d+)$/.exec(result) ?? [];
  return { status, number: Number(number), balance: Number(after) };
}

/** One after another, each by a process of its own; b1 costs 2, and b2 costs 3. */
function historyOf(seen: readonly Seen[]): readonly Operation[] {
  return seen.map(({ key: name, body = 'b1', result }, index): Operation => {
    const call = name === undefined ? balance('alice') : charge('alice', body, { name });
    const begun = { process: `p${index}`, input: call.operation, invoke: 2 * index };
    if (result === undefined) return { ...begun, outcome: 'info', return: Infinity };
    return { ...begun, outcome: 'ok', return: 2 * index + 1, output: outputOf(result) };
  });
}

function verdictOf(...seen: readonly Seen[]): string {
  return checkLinearizable(historyOf(seen), chargedOnce(6), { stepsMax: 2_000_000 }).verdict;
}

const paid = { key: 'k', result: 'paid 1, 2' };

test('a retry gets the first receipt', () => {
  expect(verdictOf(paid, paid)).toBe('ok');
  expect(verdictOf(paid, { key: 'k', result: 'paid 2, 4' })).toBe('violation');
});

test('a second charge that no client learned of shows in the balance', () => {
  expect(verdictOf(paid, { result: 2 })).toBe('ok');
  expect(verdictOf(paid, { result: 4 })).toBe('violation');
});

test('a receipt for a charge that was not made shows in the balance', () => {
  expect(verdictOf(paid, { result: 0 })).toBe('violation');
});

test('a request without an answer was charged once, or not at all', () => {
  expect([0, 2, 4].map((result) => verdictOf({ key: 'k' }, { result }))).toEqual([
    'ok',
    'ok',
    'violation',
  ]);
});

test('a request never gets the receipt of another body', () => {
  expect(verdictOf(paid, { ...paid, body: 'b2' })).toBe('violation');
});

test('a charge is declined if there is no credit, and only then', () => {
  const twice = [
    { key: 'k', body: 'b2', result: 'paid 1, 3' },
    { key: 'l', body: 'b2', result: 'paid 2, 6' },
  ];
  expect(verdictOf(...twice, { key: 'm', result: 'declined 3, 6' })).toBe('ok');
  expect(verdictOf(...twice, { key: 'm', result: 'paid 3, 8' })).toBe('violation');
  expect(verdictOf({ key: 'k', result: 'declined 1, 0' })).toBe('violation');
});

test('ten requests without an answer are decided without trying all their orders', () => {
  const unanswered = [...'abcdefghij'].map((key) => ({ key }));
  expect(verdictOf(...unanswered, { result: 5 })).toBe('violation');
  expect(verdictOf(...unanswered, { key: 'a', result: 'declined 10, 6' })).toBe('ok');
});

test('ignoring the receipts that no client has seen changes no verdict', () => {
  const { keyFor: _, ...exact } = chargedOnce(6);
  const call = { key: fc.constantFrom(...'klm'), body: fc.constantFrom('b1', 'b2', 'refund') };
  const result = fc.constantFrom(
    'paid 1, 2',
    'paid 2, 5',
    'paid 2, 0',
    'paid 3, 3',
    'declined 3, 5',
  );
  const answered = fc.oneof(fc.record({ ...call, result }), fc.record({ result: fc.nat(6) }));
  const calls = fc.tuple(
    fc.array(fc.record(call), { minLength: 3, maxLength: 6 }),
    fc.array(answered, { maxLength: 2 }),
  );
  for (const [first, then] of fc.sample(calls, { seed: 1, numRuns: 300 })) {
    const seen = [...first, ...then];
    expect(verdictOf(...seen)).toBe(checkLinearizable(historyOf(seen), exact).verdict);
  }
});

/** Assumes that a call without a response was not charged. */
const unlessAnswered: Condition = {
  name: 'charged only where an answer came',
  judge({ world }) {
    const history = toHistory(world.history).filter(({ outcome }) => outcome === 'ok');
    const { verdict } = checkLinearizable(history, chargedOnce(6));
    if (verdict !== 'violation') return { verdict: 'ok' };
    return { verdict, broken: 'charged only where an answer came', words: '' };
  },
};

test('the next stronger condition fails in a generated history: no answer does not mean no charge', () => {
  expect(brokenByChance(model.replay, unlessAnswered)).toBe('charged only where an answer came');
});
