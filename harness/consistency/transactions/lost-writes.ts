/**
 * Counts the acknowledged writes that the last read of their key does not reflect, though they had
 * returned before it began. An append is lost if the list lacks it. A register's write is lost if
 * the read returned the initial value, or that of a write which had returned before this one began.
 * The count is part of the report; no verdict depends on it.
 */
import type { Access, TransactionalHistory, TransactionKey } from './transactions.ts';

export interface LostWrites {
  readonly lost: number;
  /** The acknowledged writes that had returned before the last read of their key began. */
  readonly acknowledged: number;
  /** The first one that was lost. */
  readonly example: { readonly writer: number; readonly access: Access; readonly reader: number };
}

interface LastRead {
  readonly reader: number;
  readonly values: ReadonlySet<unknown>;
  /** For a register: when the write that was read had returned. */
  writtenAt: number;
}

/** `undefined` if none was lost, or if the history has no real time. */
export function lostWrites(history: TransactionalHistory): LostWrites | undefined {
  if (history.isUntimed) return undefined;
  const { transactions, model } = history;
  const reads = lastReads(history);
  let lost = 0;
  let acknowledged = 0;
  let example: LostWrites['example'] | undefined;
  for (const [writer, { accesses, outcome, invoke, return: end }] of transactions.entries())
    for (const access of outcome === 'ok' ? accesses : []) {
      const read = reads.get(access.key);
      if (access.type === 'read' || read === undefined) continue;
      if (end >= transactions[read.reader]!.invoke) continue;
      acknowledged++;
      const isLost =
        model === 'list-append' ? !read.values.has(access.value) : read.writtenAt < invoke;
      if (!isLost) continue;
      lost++;
      example ??= { writer, access, reader: read.reader };
    }
  return example && { lost, acknowledged, example };
}

function lastReads({ transactions }: TransactionalHistory): Map<TransactionKey, LastRead> {
  const reads = new Map<TransactionKey, LastRead>();
  for (let reader = transactions.length - 1; reader >= 0; reader--) {
    const { accesses, outcome } = transactions[reader]!;
    for (const { type, key, value } of outcome === 'ok' ? accesses.toReversed() : []) {
      if (type !== 'read' || value === undefined || reads.has(key)) continue;
      const values = new Set(Array.isArray(value) ? value : [value]);
      reads.set(key, { reader, values, writtenAt: value === null ? -Infinity : Infinity });
    }
  }
  for (const { accesses, return: end } of transactions)
    for (const { type, key, value } of accesses) {
      const read = reads.get(key);
      if (type === 'write' && read?.values.has(value)) read.writtenAt = end;
    }
  return reads;
}
