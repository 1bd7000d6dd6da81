/**
 * Reads and writes. Each access needs one lock, and waits in the queue if it is blocked. An append
 * also reads, but takes the exclusive lock at once: two transactions that both upgrade a shared
 * lock on one key would deadlock.
 */

import { sortedMap, withEntry } from '../lib/collections/sorted-map.ts';
import { appended, entriesIn, type Key, type Range, type Value } from '../lib/transactions/keys.ts';
import { type Access, isReading, type Reading, replyTo } from '../lib/transactions/message.ts';
import { numberOf, sessionOf, type Tx } from '../lib/transactions/names.ts';
import type { Actions, NamedValues } from '../protocol.ts';
import { enqueue, type LockRequest, lock, only } from './locks.ts';
import { type Store, type StoreStep, type Transaction, withTransaction } from './store.ts';

type Writing = Extract<Access, { type: 'write' | 'append' }>;

export interface AccessInputs {
  Read: { readonly tx: Tx; readonly access: Reading };
  Write: { readonly tx: Tx; readonly access: Writing };
  Wait: { readonly tx: Tx; readonly access: Access };
}

/** @spec TwoPhaseLocking!Read */
export function read(store: Store, { tx, access }: AccessInputs['Read']): StoreStep | undefined {
  const locks = lock(store.locks, lockFor(tx, access));
  return locks && answered({ ...store, locks }, tx, access);
}

/** @spec TwoPhaseLocking!Write */
export function write(store: Store, { tx, access }: AccessInputs['Write']): StoreStep | undefined {
  const locks = lock(store.locks, lockFor(tx, access));
  const transaction = store.transactions.get(tx);
  if (locks === undefined || transaction === undefined) return undefined;
  const writes = withEntry(transaction.writes, access.key, written(store, transaction, access));
  return answered(withTransaction({ ...store, locks }, tx, { ...transaction, writes }), tx, access);
}

/** @spec TwoPhaseLocking!Wait */
export function wait(store: Store, { tx, access }: AccessInputs['Wait']): StoreStep | undefined {
  const locks = enqueue(store.locks, lockFor(tx, access));
  const transaction = store.transactions.get(tx);
  if (locks === undefined || transaction === undefined) return undefined;
  const state = withTransaction({ ...store, locks }, tx, { ...transaction, waits: access });
  return { state, effects: [] };
}

/** Returns undefined if the access is blocked. */
export function execute(store: Store, tx: Tx, access: Access): StoreStep | undefined {
  return isReading(access) ? read(store, { tx, access }) : write(store, { tx, access });
}

export function lockFor(tx: Tx, access: Access): LockRequest {
  const mode = isReading(access) ? 'read' : 'write';
  return { tx, mode, range: access.type === 'scan' ? access : only(access.key) };
}

function written(store: Store, transaction: Transaction, access: Writing): Value {
  if (access.type === 'write') return access.value;
  return appended(contentOf(store, transaction, access.key), access.value);
}

function answered(store: Store, tx: Tx, access: Access): StoreStep {
  const transaction = store.transactions.get(tx) as Transaction;
  const { steps } = transaction;
  const state = withTransaction(store, tx, { ...transaction, steps: steps + 1, waits: null });
  return { state, effects: [answerTo(store, tx, steps, access)] };
}

/** A repeated request gets the same answer, since the locks are held until the end. */
export function answerTo(store: Store, tx: Tx, step: number, access: Access) {
  const transaction = store.transactions.get(tx) as Transaction;
  const value = resultOf(store, transaction, access);
  return replyTo(sessionOf(tx), numberOf(tx), step, { type: 'done', value });
}

function resultOf(
  store: Store,
  transaction: Transaction,
  access: Access,
): Value | null | NamedValues<Value> {
  switch (access.type) {
    case 'read':
      return contentOf(store, transaction, access.key);
    case 'scan':
      return contentsIn(store, transaction, access);
    default:
      return null;
  }
}

/** A transaction sees what it has written itself. */
function contentOf({ data }: Store, { writes }: Transaction, key: Key): Value | null {
  return writes.get(key) ?? data.get(key) ?? null;
}

function contentsIn({ data }: Store, { writes }: Transaction, range: Range): NamedValues<Value> {
  return Object.fromEntries(sortedMap([...entriesIn(data, range), ...entriesIn(writes, range)]));
}

export const accessActions = { read, write, wait } satisfies Actions<AccessInputs, Store>;
