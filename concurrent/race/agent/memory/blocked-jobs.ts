/**
 * Finds a repetition's job that a worker has left waiting for a lock or a limiter. A job of the
 * suite may hold that until after the race, and the waiting job would then run.
 */
import { types } from 'node:util';
import { isOld } from './age.ts';
import { isPendingInChain } from './hand-over.ts';

/** Each tells whether something that a worker has queued is still waiting. */
let checks: (() => boolean)[] = [];
/** The collections from which a waiter has been woken. An idle worker waits in one of these. */
let channels = new WeakSet<object>();

export function noteWoken(collection: object): void {
  channels.add(collection);
}

/** Must be called when a worker with a repetition's job adds these callbacks to a collection. */
export function noteWaiters(collection: object, waiters: readonly unknown[]): void {
  if (!(Array.isArray(collection) || types.isSet(collection)) || !isOld(collection)) return;
  checks.push(
    () => !channels.has(collection) && [...collection].some((item) => waiters.includes(item)),
  );
}

/** A node of a linked list of callbacks, as in the queue of `p-limit`. */
const isQueuedCallback = (value: unknown): boolean =>
  Object.hasOwn(Object(value), 'next') &&
  Object.values(Object(value)).some((field) => typeof field === 'function');

/** Must be called before such a worker assigns to a place of the object, which `get` reads. */
export function noteLink(object: object, get: () => unknown): void {
  const before = get();
  // In `last = last.then(job)`, the earlier jobs are in the promises that have been replaced.
  if (types.isPromise(before)) checks.push(() => isPendingInChain(before));
  else if (!before && isOld(object)) checks.push(() => isQueuedCallback(get()));
}

/** Must be called once, at the end of a race. */
export function hasBlockedJobs(): boolean {
  const isBlocked = checks.some((check) => check());
  checks = [];
  channels = new WeakSet();
  return isBlocked;
}
