/**
 * Wound-wait in the store. A transaction gets its timestamp when it begins. After a wound, the next
 * transaction of the session keeps that timestamp, as in Spanner, so a client that retries cannot
 * starve.
 */
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { sessionOf, type Tx } from '../lib/transactions/names.ts';
import { type AccessInputs, lockFor } from './accesses.ts';
import { forget, grantUnblocked, rejection } from './commit-abort.ts';
import { type Store, type StoreStep, type Transaction, withTransaction } from './store.ts';
import { withTimestamp, woundAndEnqueue } from './wound-wait.ts';

/** Gives a new transaction its priority. */
export function withPriority(store: Store, tx: Tx): Store {
  const lastTimestamp = store.lastTimestamp + 1;
  const timestamp = store.wounded.get(sessionOf(tx)) ?? lastTimestamp;
  const locks = withTimestamp(store.locks, tx, timestamp);
  return { ...store, locks, lastTimestamp, wounded: without(store.wounded, sessionOf(tx)) };
}

/**
 * Aborts the younger transactions that block the access. It is executed at once, unless an older
 * one blocks it too.
 *  @spec WoundWait!Acquire
 */
export function acquire(store: Store, { tx, access }: AccessInputs['Wait']): StoreStep {
  const { locks, wounded } = woundAndEnqueue(store.locks, lockFor(tx, access));
  const transaction = store.transactions.get(tx) as Transaction;
  let state = withTransaction({ ...store, locks }, tx, { ...transaction, waits: access });
  for (const victim of wounded) {
    const timestamp = store.locks.timestamps.get(victim) as number;
    const priorities = withEntry(state.wounded, sessionOf(victim), timestamp);
    state = forget({ ...state, wounded: priorities }, victim, 'gone');
  }
  const step = grantUnblocked(state);
  return { state: step.state, effects: [...wounded.map(rejection), ...step.effects] };
}
