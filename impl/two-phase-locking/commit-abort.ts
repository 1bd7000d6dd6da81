/**
 * How transactions end. All locks are released at once, and the requests that they blocked are
 * granted in the same step.
 */

import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { forEachItem } from '../lib/steps.ts';
import { replyTo } from '../lib/transactions/message.ts';
import { numberOf, sessionOf, type Tx } from '../lib/transactions/names.ts';
import type { Actions } from '../protocol.ts';
import { execute } from './accesses.ts';
import { type LockRequest, releaseAll } from './locks.ts';
import type { Session, Store, StoreEffect, StoreStep } from './store.ts';

export interface EndInputs {
  Commit: { readonly tx: Tx };
  Abort: { readonly tx: Tx };
  Expire: { readonly tx: Tx };
  BreakDeadlock: { readonly tx: Tx };
}

/** The record is durable before any reply is sent. A read-only transaction writes no record.
 *  @spec TwoPhaseLocking!Commit */
export function commit(store: Store, { tx }: EndInputs['Commit']): StoreStep | undefined {
  const transaction = store.transactions.get(tx);
  if (transaction === undefined || transaction.waits !== null) return undefined;
  const { writes } = transaction;
  const record: StoreEffect = { kind: 'persist', record: { tx, writes } };
  const data = [...writes].reduce(
    (before, [key, value]) => withEntry(before, key, value),
    store.data,
  );
  const step = ended({ ...store, data }, tx, 'committed');
  const reply = replyTo(sessionOf(tx), numberOf(tx), 'end', { type: 'committed' });
  return { ...step, effects: [...(writes.size === 0 ? [] : [record]), reply, ...step.effects] };
}

/** The client has given up, perhaps while it waited.
 *  @spec TwoPhaseLocking!Abort */
export function abort(store: Store, { tx }: EndInputs['Abort']): StoreStep {
  return ended(store, tx, 'gone');
}

/** The idle timeout. It does not apply while the transaction waits for a lock.
 *  @spec TwoPhaseLocking!Expire */
export function expire(store: Store, { tx }: EndInputs['Expire']): StoreStep | undefined {
  return store.transactions.get(tx)?.waits === null ? ended(store, tx, 'gone') : undefined;
}

/** Aborts the victim of a deadlock. Its client may retry.
 *  @spec TwoPhaseLocking!BreakDeadlock */
export function breakDeadlock(store: Store, { tx }: EndInputs['BreakDeadlock']): StoreStep {
  const step = ended(store, tx, 'gone');
  return { ...step, effects: [rejection(tx), ...step.effects] };
}

export function rejection(tx: Tx): StoreEffect {
  return replyTo(sessionOf(tx), numberOf(tx), 'end', { type: 'rejected' });
}

function ended(store: Store, tx: Tx, end: Session['end']): StoreStep {
  return grantUnblocked(forget(store, tx, end));
}

/** Removes the transaction and its locks. */
export function forget(store: Store, tx: Tx, end: Session['end']): Store {
  const session = { number: numberOf(tx), end };
  return {
    ...store,
    locks: releaseAll(store.locks, tx),
    transactions: without(store.transactions, tx),
    sessions: withEntry(store.sessions, sessionOf(tx), session),
  };
}

/** Executes every waiting access that is no longer blocked, in the order of the queue. */
export function grantUnblocked(store: Store): StoreStep {
  return forEachItem<Store, StoreEffect, LockRequest>(
    { state: store, effects: [] },
    store.locks.queue,
    (state, { tx }) => {
      const access = state.transactions.get(tx)?.waits;
      return access ? execute(state, tx, access) : undefined;
    },
  );
}

export const endActions = {
  commit,
  abort,
  expire,
  breakDeadlock,
} satisfies Actions<EndInputs, Store>;
