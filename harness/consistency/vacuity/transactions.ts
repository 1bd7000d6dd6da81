/**
 * Spoils a transactional history: a committed read sees a write that is not in the history. Only
 * reads of keys that were written count, since the others have nothing to miss.
 */
import type {
  Access,
  Transaction,
  TransactionalHistory,
  TransactionKey,
} from '../transactions/transactions.ts';
import type { Spoiler } from './spoiled.ts';

type Write = Extract<Access, { readonly type: 'append' | 'write' }>;

interface FirstWrite {
  readonly write: Write;
  /** When the transaction of the write began. */
  readonly invoke: number;
}

/** A read that returns a written value, and its transaction. */
interface Observation {
  readonly reader: Transaction;
  readonly read: Access;
}

export function* spoilTransactions(history: TransactionalHistory): Spoiler<TransactionalHistory> {
  const committed = history.transactions.filter(({ outcome }) => outcome === 'ok');
  const observation = actualObservation(committed) ?? possibleObservation(committed, history);
  if (observation !== undefined) {
    // With all other transactions left out, the value that was read has no writer. A weak level may
    // allow such a read and still forbid a cycle, so acceptance decides nothing.
    const { reader, read } = observation;
    yield { ...history, transactions: [{ ...reader, accesses: [read] }] };
    return undefined;
  }
  if (committed.some(hasWrite)) return 'observation';
  return history.transactions.some(hasWrite) ? 'acknowledgement' : 'update';
}

function hasWrite({ accesses }: Transaction): boolean {
  return accesses.some(({ type }) => type !== 'read');
}

/** The first read that returned something other than the initial value. */
function actualObservation(committed: readonly Transaction[]): Observation | undefined {
  for (const reader of committed) {
    const read = reader.accesses.find((access) => access.type === 'read' && !isInitial(access));
    if (read !== undefined) return { reader, read };
  }
  return undefined;
}

/** The first read that could have seen a write to its key, changed so that it does. */
function possibleObservation(
  committed: readonly Transaction[],
  { model, isUntimed }: TransactionalHistory,
): Observation | undefined {
  const firstWrites = firstWritesByKey(committed);
  for (const reader of committed)
    for (const read of reader.accesses) {
      const first = firstWrites.get(read.key);
      if (read.type !== 'read' || read.value === undefined || first === undefined) continue;
      if (first.invoke > reader.return && isUntimed !== true) continue;
      const { value } = first.write;
      return { reader, read: { ...read, value: model === 'list-append' ? [value] : value } };
    }
  return undefined;
}

function firstWritesByKey(committed: readonly Transaction[]): Map<TransactionKey, FirstWrite> {
  const firstWrites = new Map<TransactionKey, FirstWrite>();
  for (const { accesses, invoke } of committed)
    for (const write of accesses)
      if (write.type !== 'read' && !firstWrites.has(write.key))
        firstWrites.set(write.key, { write, invoke });
  return firstWrites;
}

function isInitial({ value }: Access): boolean {
  return (value ?? null) === null || (Array.isArray(value) && value.length === 0);
}
