import { expect, it } from 'vitest';
import { compile } from '../../../../harness/consistency/transactions/compile.ts';
import { kinds } from '../../../../harness/consistency/transactions/dependencies.ts';
import { timedWriters } from '../../../../harness/consistency/transactions/timed-writers.ts';
import { timesOf } from '../../../../harness/consistency/transactions/times.ts';
import type { Transaction } from '../../../../harness/consistency/transactions/transactions.ts';
import { randomHistory } from './random.ts';

/** Whether the pairs lead from `a` to `b`, along writers of one key. */
function reach(next: ReadonlyMap<number, readonly number[]>, a: number, b: number): boolean {
  return (next.get(a) ?? []).some((one) => one === b || reach(next, one, b));
}

/** For each writer of the key, the writers that the pairs put directly after it. */
function successors(
  pairs: readonly { key: number; first: number; second: number }[],
  key: number,
): Map<number, number[]> {
  const after = new Map<number, number[]>();
  for (const pair of pairs)
    if (pair.key === key) after.set(pair.first, [...(after.get(pair.first) ?? []), pair.second]);
  return after;
}

function isOrdered(earlier: Transaction, later: Transaction, by: number): boolean {
  const isInTime = earlier.return < later.invoke;
  return isInTime && (by === kinds.realTime || earlier.process === later.process);
}

// Histories of four transactions, on which every level is compared with its definition, are too
// short to show an error here.
it('writers in the order of time are those of which one had returned before the other began, or came before it in its session', () => {
  const seen = { ordered: 0, open: 0 };
  for (let seed = 1; seed <= 300; seed++) {
    const history = { ...randomHistory(seed, 14), model: 'rw-register' as const };
    const { transactions } = history;
    const compiled = compile(
      {
        ...history,
        transactions: transactions.map((one) => ({
          ...one,
          accesses: one.accesses.map((access) =>
            access.type === 'read'
              ? { type: 'read', key: access.key }
              : { ...access, type: 'write' },
          ),
        })),
      },
      timesOf(transactions),
    );
    for (const by of [kinds.realTime, kinds.session]) {
      const pairs = [...timedWriters(compiled, by)];
      for (const [key, writers] of compiled.open.entries()) {
        const after = successors(pairs, key);
        for (const a of writers)
          for (const b of writers) {
            const expected = isOrdered(transactions[a]!, transactions[b]!, by);
            expect(reach(after, a, b), `seed ${seed}`).toBe(expected);
            seen[expected ? 'ordered' : 'open']++;
          }
      }
    }
  }
  expect(Math.min(seen.ordered, seen.open)).toBeGreaterThan(500);
});
