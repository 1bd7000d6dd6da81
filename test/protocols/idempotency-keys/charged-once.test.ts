/**
 * The sequential object ignores receipts that no client has seen. That must save time, and change
 * no verdict.
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Operation } from '../../../harness/consistency/history.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { chargedOnce } from '../../../models/idempotency-keys/object.ts';
import { balance, charge } from '../../../models/idempotency-keys/workload.ts';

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
