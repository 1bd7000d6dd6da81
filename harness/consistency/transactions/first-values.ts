/**
 * Supports registers with an initial value. Elle's histories start with nil, but many tables start
 * with zeros. A read of that value is a read of the initial version.
 */
import type { Value } from '../objects/value.ts';
import type { Access, Transaction, TransactionalHistory } from './transactions.ts';

/**
 * Rewrites the history to start from nil. Returns an error message if a transaction writes the
 * initial value.
 */
export function withFirstValue(
  history: TransactionalHistory,
  first: NonNullable<Value>,
): TransactionalHistory | string {
  if (history.model !== 'rw-register') return 'a list-append key must be empty initially';
  const writer = history.transactions.findIndex(({ accesses }) =>
    accesses.some(({ type, value }) => type === 'write' && value === first),
  );
  if (writer !== -1)
    return `T${writer} writes ${JSON.stringify(first)}, so a read of it does not identify its writer`;
  const ofNothing = (one: Access): Access =>
    one.type === 'read' && one.value === first ? { ...one, value: null } : one;
  const changed = (one: Transaction) => ({ ...one, accesses: one.accesses.map(ofNothing) });
  return { ...history, transactions: history.transactions.map(changed) };
}

/**
 * The only value that was read but never written, if there is exactly one. It may be the initial
 * value.
 */
export function unwrittenValue({ model, transactions }: TransactionalHistory): Value | undefined {
  if (model !== 'rw-register') return undefined;
  const written = new Map<unknown, Set<unknown>>();
  for (const { accesses } of transactions)
    for (const { type, key, value } of accesses)
      if (type === 'write') written.set(key, (written.get(key) ?? new Set()).add(value));
  const strange = new Set<Value>();
  for (const { accesses, outcome } of transactions)
    for (const { type, key, value = null } of accesses)
      if (outcome === 'ok' && type === 'read' && value !== null && !written.get(key)?.has(value))
        strange.add(value as Value);
  return strange.size === 1 ? [...strange][0] : undefined;
}
