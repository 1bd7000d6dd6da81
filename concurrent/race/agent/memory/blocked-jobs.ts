/**
 * Finds a repetition's job that a worker has left behind as a callback, as for a lock or a limiter.
 * A job of the suite may hold that until after the race, and the callback would then run.
 */
import { type EventEmitter, getEventListeners } from 'node:events';
import { types } from 'node:util';
import { isOld } from './age.ts';

/** Each tells whether something that a worker has queued is still waiting. */
let checks: (() => boolean)[] = [];
/**
 * The collections from which a waiter has been woken, and the emitters with the events of such
 * waiters. An idle worker waits in one of these.
 */
let channels = new WeakMap<object, Set<unknown>>();

export function noteWoken(collection: object, event?: unknown): void {
  channels.set(collection, (channels.get(collection) ?? new Set()).add(event));
}

function itemsOf(collection: object, event: unknown): readonly unknown[] {
  // The listeners of these events end a task.
  if (event === 'error' || event === 'abort' || types.isWeakMap(collection)) return [];
  if (event === undefined) return [...(collection as Set<unknown>).values()];
  return getEventListeners(collection as EventEmitter, event as string);
}

/** Must be called when a worker with a repetition's job adds these callbacks to a collection. */
export function noteWaiters(collection: object, waiters: readonly unknown[], event: unknown): void {
  if (!isOld(collection)) return;
  checks.push(
    () =>
      !channels.get(collection)?.has(event) &&
      itemsOf(collection, event).some((item) => waiters.includes(item)),
  );
}

const isCallback = (value: unknown): boolean => typeof value === 'function';

/** A node of a linked list of callbacks, as in the queue of `p-limit`. */
const isQueuedCallback = (value: unknown): boolean =>
  Object.hasOwn(Object(value), 'next') && Object.values(Object(value)).some(isCallback);

const callbacksIn = (value: unknown): number =>
  Object.values(Object.getOwnPropertyDescriptors(value)).filter((one) => isCallback(one.value))
    .length;

/** Must be called before such a worker assigns to a place of the object, which `get` reads. */
export function noteLink(object: object, isNewKey: boolean, get: () => unknown): void {
  const before = get();
  if (Array.isArray(before)) {
    const count = callbacksIn(before);
    checks.push(() => callbacksIn(get() ?? []) > count);
  } else if (!before && isOld(object))
    checks.push(() => (isNewKey && isCallback(get())) || isQueuedCallback(get()));
}

/** Must be called once, at the end of a race. */
export function hasBlockedJobs(): boolean {
  const isBlocked = checks.some((check) => check());
  checks = [];
  channels = new WeakMap();
  return isBlocked;
}
