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

export function* spoilTransactions(history: TransactionalHistory): Spoiler<TransactionalHistory> {
  const committed = history.transactions.filter(({ outcome }) => outcome === 'ok');
  const alone = (reader: Transaction, read: Access): TransactionalHistory => ({
    ...history,
    transactions: [{ ...reader, accesses: [read] }],
  });
  // A weak level may allow such a read and still forbid a cycle, so acceptance decides nothing.
  for (const reader of committed) {
    const read = reader.accesses.find((access) => access.type === 'read' && !isInitial(access));
    if (read === undefined) continue;
    yield alone(reader, read);
    return undefined;
  }
  const firstWrites = new Map<TransactionKey, { readonly write: Write; readonly invoke: number }>();
  for (const { accesses, invoke } of committed)
    for (const write of accesses)
      if (write.type !== 'read' && !firstWrites.has(write.key))
        firstWrites.set(write.key, { write, invoke });
  for (const reader of committed)
    for (const read of reader.accesses) {
      const first = firstWrites.get(read.key);
      if (read.type !== 'read' || read.value === undefined || first === undefined) continue;
      if (first.invoke > reader.return && history.isUntimed !== true) continue;
      const { value } = first.write;
      yield alone(reader, { ...read, value: history.model === 'list-append' ? [value] : value });
      return undefined;
    }
  if (firstWrites.size > 0) return 'observation';
  const writes = ({ accesses }: Transaction): boolean =>
    accesses.some(({ type }) => type !== 'read');
  return history.transactions.some(writes) ? 'acknowledgement' : 'update';
}

function isInitial({ value }: Access): boolean {
  return (value ?? null) === null || (Array.isArray(value) && value.length === 0);
}
