/**
 * The state of a store: the committed data, the locks, and the running transactions. Only the log
 * is durable.
 */

import { withEntry } from '../lib/collections/sorted-map.ts';
import type { Key, Value } from '../lib/transactions/keys.ts';
import type { Access, Message } from '../lib/transactions/message.ts';
import type { Tx } from '../lib/transactions/names.ts';
import type { Effect } from '../protocol.ts';
import type { Locks } from './locks.ts';

/**
 * `read committed`: read locks are released after the read. This allows lost updates and write
 * skew.
 */
export type Isolation = 'serializable' | 'read committed';

/**
 * `detection` aborts a transaction that would close a cycle in the wait-for graph. `wound-wait`
 * prevents cycles.
 */
export type DeadlockHandling = 'detection' | 'wound-wait';

export interface StoreOptions {
  readonly isolation: Isolation;
  readonly deadlocks: DeadlockHandling;
  readonly idleTicks: number;
}

export interface Transaction {
  /** Private until the commit. */
  readonly writes: ReadonlyMap<Key, Value>;
  /** The number of executed accesses. A repeated request is not executed again. */
  readonly steps: number;
  /** The access that waits for a lock. */
  readonly waits: Access | null;
}

/** The last transaction of a session. */
export interface Session {
  readonly number: number;
  readonly end: 'open' | 'committed' | 'gone';
}

export interface Store {
  readonly data: ReadonlyMap<Key, Value>;
  readonly locks: Locks;
  readonly transactions: ReadonlyMap<Tx, Transaction>;
  readonly sessions: ReadonlyMap<string, Session>;
  readonly deadlocks: DeadlockHandling;
  /** Under wound-wait: no transaction has a larger timestamp. */
  readonly lastTimestamp: number;
  /** The sessions whose last transaction was wounded, with its timestamp. */
  readonly wounded: ReadonlyMap<string, number>;
}

/** A commit record. */
export interface LogRecord {
  readonly tx: Tx;
  readonly writes: ReadonlyMap<Key, Value>;
}

export type StoreEffect = Effect<Message, LogRecord>;

export interface StoreStep {
  readonly state: Store;
  readonly effects: readonly StoreEffect[];
}

export function withTransaction(store: Store, tx: Tx, transaction: Transaction): Store {
  return { ...store, transactions: withEntry(store.transactions, tx, transaction) };
}
