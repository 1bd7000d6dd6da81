/**
 * The wound-wait lock table, as a sharded store uses it, against a plain definition on single keys.
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isIn } from '../../../impl/lib/transactions/keys.ts';
import {
  type Lock,
  type LockRequest,
  noLocks,
  only,
} from '../../../impl/two-phase-locking/locks.ts';
import { acquire, prepare, release } from '../../../impl/two-phase-locking/wound-wait.ts';

const keys = ['k', 'k1', 'l'];
/** Oldest first. Two timestamps are equal, and the others disagree with the order of the names. */
const timestamps = { d: 9, b: 10, c: 10, a: 11 };
const txs = Object.keys(timestamps);

const conflict = (one: LockRequest, other: LockRequest) =>
  one.tx !== other.tx &&
  [one.mode, other.mode].includes('write') &&
  keys.some((key) => isIn(one.range, key) && isIn(other.range, key));

class PlainTable {
  held: LockRequest[] = [];
  waiting: LockRequest[] = [];
  prepared = new Set<string>();

  acquire(request: LockRequest) {
    const younger = txs
      .slice(txs.indexOf(request.tx) + 1)
      .filter((tx) => this.held.some((one) => one.tx === tx && conflict(one, request)))
      .sort();
    const spared = younger.filter((tx) => this.prepared.has(tx));
    const wounded = younger.filter((tx) => !spared.includes(tx));
    for (const tx of wounded) this.remove(tx);
    this.waiting = [...this.waiting.filter(({ tx }) => tx !== request.tx), request];
    return { wounded, spared, granted: this.grant() };
  }

  remove(gone: string) {
    this.held = this.held.filter(({ tx }) => tx !== gone);
    this.waiting = this.waiting.filter(({ tx }) => tx !== gone);
    this.prepared.delete(gone);
  }

  grant() {
    const byAge = this.waiting.sort((one, other) => txs.indexOf(one.tx) - txs.indexOf(other.tx));
    const granted = byAge.filter(
      (request, place) =>
        ![...this.held, ...byAge.slice(0, place)].some((one) => conflict(one, request)),
    );
    this.held.push(...granted);
    this.waiting = byAge.filter((request) => !granted.includes(request));
    return granted;
  }
}

const commands = fc.array(
  fc.tuple(
    fc.constantFrom(...txs),
    fc.constantFrom<Lock | 'prepare' | 'release'>(
      ...keys.map((key): Lock => ({ mode: 'read', range: only(key) })),
      ...keys.map((key): Lock => ({ mode: 'write', range: only(key) })),
      { mode: 'read', range: { from: 'k', to: 'l' } },
      'prepare',
      'release',
    ),
  ),
  { minLength: 30, maxLength: 60 },
);

test('the table grants, wounds and spares what the plain definition does, and ends empty', () => {
  const property = fc.property(commands, (list) => {
    const plain = new PlainTable();
    let locks = noLocks;
    for (const [tx, command] of list) {
      if (command === 'prepare') {
        const after = prepare(locks, tx);
        expect(after === undefined).toBe(plain.waiting.some((one) => one.tx === tx));
        if (after !== undefined) plain.prepared.add(tx);
        locks = after ?? locks;
      } else if (command === 'release') {
        const after = release(locks, tx);
        plain.remove(tx);
        expect(after.granted).toEqual(plain.grant());
        locks = after.locks;
      } else if (!plain.prepared.has(tx)) {
        const request = { tx, ...command };
        const { locks: after, ...result } = acquire(locks, request, timestamps[tx as 'a']);
        expect(result).toEqual(plain.acquire(request));
        locks = after;
      }
      expect(locks.queue).toEqual(plain.waiting);
    }
    expect(txs.reduce((left, tx) => release(left, tx).locks, locks)).toEqual(noLocks);
  });
  fc.assert(property, { seed: 1, numRuns: 150 });
});
