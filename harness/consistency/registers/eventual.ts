/**
 * Eventual consistency: once updates stop, all reads come to return the last update (Vogels 2009).
 * In a finite history the final reads stand for "eventually": of each key, the last read of each
 * session, if it began after the key's writes. If the history marks some reads as final, only those
 * count.
 *
 * Final reads must agree, and must return a value that was written. Which write counts as the last
 * is left to the system: Vogels lists even the order of one client's writes as a separate
 * guarantee.
 */
import type { Transaction, TransactionKey } from '../transactions/transactions.ts';

export type EventualResult =
  | { readonly verdict: 'ok' }
  | { readonly verdict: 'unknown'; readonly reason: string }
  | { readonly verdict: 'violation'; readonly words: string; readonly transactions: number[] };

interface Key {
  /** The values of the writes that were acknowledged or have an unknown outcome. */
  readonly written: Set<unknown>;
  /** The acknowledged write that returned last. */
  acknowledged?: number;
  hasPendingWrite: boolean;
  /** When the last write returned, or began if its outcome is unknown. */
  quietFrom: number;
  /** By process. */
  readonly finalReads: Map<string, number>;
}

/** Each transaction has one access. */
export function eventual(transactions: readonly Transaction[]): EventualResult {
  let hasConverged = false;
  let undecided = undefined as TransactionKey | undefined;
  const valueRead = (t: number) => transactions[t]!.accesses[0]!.value;
  for (const [name, key] of keysOf(transactions)) {
    const readers = [...key.finalReads.values()];
    const violation = (words: string, ...shown: number[]) =>
      ({ verdict: 'violation', words, transactions: shown }) as const;
    for (const t of readers) {
      const value = valueRead(t);
      const write = key.acknowledged;
      const read = `T${t}, a final read of ${name},`;
      if (value === null && write !== undefined)
        return violation(
          `${read} returned the initial value, though T${write} was acknowledged`,
          write,
          t,
        );
      if (value !== null && !key.written.has(value))
        return violation(
          `${read} returned ${JSON.stringify(value)}, which no successful write wrote`,
          t,
        );
    }
    const other = readers.find((t) => valueRead(t) !== valueRead(readers[0]!));
    if (other === undefined) hasConverged ||= readers.length > 1 && key.written.size > 0;
    else if (key.hasPendingWrite) undecided = name;
    else {
      const words = `T${readers[0]} and T${other} read different values of ${name} after all its writes had ended`;
      return violation(words, readers[0]!, other);
    }
  }
  if (undecided !== undefined) {
    const reason = `the final reads of ${undecided} differ, but a write of unknown outcome may still take effect`;
    return { verdict: 'unknown', reason };
  }
  if (hasConverged) return { verdict: 'ok' };
  return {
    verdict: 'unknown',
    reason: 'no two sessions read a key after all its writes had ended',
  };
}

function keysOf(transactions: readonly Transaction[]): Map<TransactionKey, Key> {
  const keys = new Map<TransactionKey, Key>();
  for (const [t, { accesses, outcome, invoke, return: end }] of transactions.entries()) {
    const { type, key: name, value } = accesses[0]!;
    const key: Key = keys.get(name) ?? {
      written: new Set(),
      hasPendingWrite: false,
      quietFrom: Number.NEGATIVE_INFINITY,
      finalReads: new Map(),
    };
    keys.set(name, key);
    if (type === 'read' || outcome === 'fail') continue;
    key.written.add(value);
    key.quietFrom = Math.max(key.quietFrom, outcome === 'ok' ? end : invoke);
    if (outcome === 'info') key.hasPendingWrite = true;
    else if (key.acknowledged === undefined || end > transactions[key.acknowledged]!.return)
      key.acknowledged = t;
  }
  const hasMarks = transactions.some(({ isFinal }) => isFinal === true);
  for (const [t, { accesses, outcome, invoke, process, isFinal }] of transactions.entries()) {
    if (hasMarks && isFinal !== true) continue;
    const { type, key: name } = accesses[0]!;
    const key = keys.get(name)!;
    if (type === 'read' && outcome === 'ok' && invoke > key.quietFrom)
      key.finalReads.set(process, t);
  }
  return keys;
}
