/**
 * Wound-wait (Rosenkrantz, Stearns and Lewis 1978) on the lock table of locks.ts. An older
 * transaction aborts ("wounds") the younger holders of a conflicting lock, and a younger one waits.
 * No cycle of waits can form, even across several tables, so no wait-for graph is needed. A
 * transaction that retries with its first timestamp eventually is the oldest, and cannot starve.
 *
 * A sharded store starts from `noLocks`, and uses `acquire`, `prepare` and `release`.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';
import type { Tx } from '../lib/transactions/names.ts';
import {
  conflictingHolders,
  isOlder,
  type LockRequest,
  type Locks,
  lock,
  releaseAll,
} from './locks.ts';

export interface Granted {
  readonly locks: Locks;
  /** The requests that now have their lock, oldest first. */
  readonly granted: readonly LockRequest[];
}

export interface Wounded {
  readonly locks: Locks;
  /**
   * These transactions have lost their locks and their place in the queue. The caller must abort
   * them.
   */
  readonly wounded: readonly Tx[];
  /**
   * Younger holders that the request waits for, because they are prepared. If they can still wait
   * for a lock in another table, the caller must ask their coordinators to abort them, or a
   * deadlock can span the tables.
   */
  readonly spared: readonly Tx[];
}

/**
 * Requests a lock. `granted` includes the request unless it waits, and any others that waited only
 * for the wounded. A transaction waits for one lock at a time, so a repeated request replaces the
 * earlier one. A prepared one requests none.
 */
export function acquire(locks: Locks, request: LockRequest, timestamp: number): Granted & Wounded {
  const queued = woundAndEnqueue(withTimestamp(locks, request.tx, timestamp), request);
  return { ...queued, ...grantWaiting(queued.locks) };
}

/**
 * The transaction has voted to commit, and can no longer be wounded. Undefined if it is waiting for
 * a lock.
 *  @spec WoundWait!Prepare
 */
export function prepare(locks: Locks, tx: Tx): Locks | undefined {
  if (locks.queue.some((request) => request.tx === tx)) return undefined;
  return { ...locks, prepared: withEntry(locks.prepared, tx, true) };
}

/** The transaction has committed or aborted, perhaps while it waited. */
export function release(locks: Locks, tx: Tx): Granted {
  return grantWaiting(releaseAll(locks, tx));
}

/**
 * Gives a transaction its priority: a smaller timestamp is older. It must be the same in every
 * table and every request.
 */
export function withTimestamp(locks: Locks, tx: Tx, timestamp: number): Locks {
  return { ...locks, timestamps: withEntry(locks.timestamps, tx, timestamp) };
}

/**
 * Removes the younger holders that block the request, and queues it behind older requests. Grants
 * nothing yet.
 */
export function woundAndEnqueue(locks: Locks, request: LockRequest): Wounded {
  const younger = conflictingHolders(locks, request).filter((tx) => isOlder(locks, request.tx, tx));
  const wounded = younger.filter((tx) => !locks.prepared.has(tx));
  const spared = younger.filter((tx) => locks.prepared.has(tx));
  const after = wounded.reduce(releaseAll, locks);
  const queue = [
    ...after.queue.filter(({ tx }) => isOlder(locks, tx, request.tx)),
    request,
    ...after.queue.filter(({ tx }) => isOlder(locks, request.tx, tx)),
  ];
  return { locks: { ...after, queue }, wounded, spared };
}

function grantWaiting(before: Locks): Granted {
  let locks = before;
  const granted: LockRequest[] = [];
  for (const request of before.queue) {
    const after = lock(locks, request);
    if (after === undefined) continue;
    locks = after;
    granted.push(request);
  }
  return { locks, granted };
}
