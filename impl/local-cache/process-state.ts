/** The state of a process with its cache. All of it is volatile, except for the count of starts. */
import { without } from '../lib/collections/sorted-map.ts';
import { send } from '../lib/effects.ts';
import { murmur3 } from '../lib/hash/murmur3.ts';
import type { Effect, NodeId, Step } from '../protocol.ts';
import { type Lru, remove } from './lru.ts';
import type { Message, Result, Value } from './message.ts';
import type { CacheSettings } from './options.ts';

/** What is cached for a key whose load has failed. */
export const failed = false;

/**
 * The number of each waiting client's request. A client has one open call, so a later request
 * replaces an earlier one.
 */
export type Waiters = ReadonlyMap<NodeId, number>;

interface Load {
  readonly key: string;
  /** The lifetime counts from here, since the database may read the row at any later time. */
  readonly sentAt: number;
  readonly waiters: Waiters;
}

interface Batch {
  readonly number: number;
  readonly sentAt: number;
  readonly writes: ReadonlyMap<string, Value>;
  /** The keys that were invalidated since: the database may have a later value of them. */
  readonly spoiled: ReadonlySet<string>;
  readonly waiters: Waiters;
}

export interface Process {
  readonly self: NodeId;
  readonly epoch: number;
  /** The number of the last load or batch. It increases across restarts. */
  readonly number: number;
  readonly cache: Lru<Value | typeof failed>;
  /**
   * The loads in flight, by number. They are outside the cache, so that eviction cannot remove
   * them.
   */
  readonly loads: ReadonlyMap<number, Load>;
  /** The one load of each key that requests may join, and whose result is stored. */
  readonly current: ReadonlyMap<string, number>;
  /** The writes that wait for the next batch. They are outside the cache too. */
  readonly dirty: ReadonlyMap<string, Value>;
  /** The clients that wait until `dirty` is durable. */
  readonly writers: Waiters;
  /** Whether `dirty` is sent as soon as no batch is in flight. */
  readonly isDue: boolean;
  /** One at a time, so that the database applies a process's writes in order. */
  readonly batch: Batch | null;
}

export interface Started {
  readonly starts: number;
}

export type ProcessEffect = Effect<Message, Started, never>;
export type ProcessStep = Step<Process, ProcessEffect>;

/** What every action needs beside the state. `now` is the monotonic clock. */
export interface Context extends CacheSettings {
  readonly now: number;
}

export function replies(
  { self: source }: Process,
  waiters: Waiters,
  result: Result,
): ProcessEffect[] {
  return [...waiters].map(([dest, number]) =>
    send({ type: 'Reply', source, dest, number, result }),
  );
}

/**
 * The jitter is a hash, so that keys that were loaded together expire apart, and one key does so in
 * different processes.
 */
export function lifetimeOf(
  settings: CacheSettings,
  self: NodeId,
  [key, value]: readonly [string, Value],
): number {
  if (value === null) return settings.negativeTicks;
  return settings.ttlTicks - (murmur3(key, murmur3(self)) % (settings.jitterTicks + 1));
}

/**
 * Removes the entry, and detaches the key's load. That load still answers its waiters, who asked
 * earlier, but is not stored.
 */
export function forget(app: Process, key: string): Process {
  return { ...app, cache: remove(app.cache, key), current: without(app.current, key) };
}
