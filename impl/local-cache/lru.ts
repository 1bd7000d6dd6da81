/**
 * A store with LRU eviction and a TTL for each entry. It is a hash map whose entries form a doubly
 * linked list, so every operation takes constant time. An expired entry is removed when it is read
 * or evicted: the capacity bounds the memory.
 */
import { withSlot } from '../lib/collections/hash-map.ts';

export interface Entry<T> {
  readonly value: T;
  /** The first time at which it is no longer served. */
  readonly expires: number;
}

interface Link<T> extends Entry<T> {
  readonly older: string | null;
  readonly newer: string | null;
}

export interface Lru<T> {
  readonly capacity: number;
  readonly links: ReadonlyMap<string, Link<T>>;
  /** The keys that were used least and most recently. */
  readonly oldest: string | null;
  readonly newest: string | null;
}

export function emptyLru<T>(capacity: number): Lru<T> {
  return { capacity, links: new Map(), oldest: null, newest: null };
}

/** The entry unless it has expired. This does not count as a use. */
export function peek<T>({ links }: Lru<T>, key: string, now: number): Entry<T> | undefined {
  const link = links.get(key);
  return link !== undefined && now < link.expires ? link : undefined;
}

/** The store after a read of the key. A use does not extend the TTL. */
export function touch<T>(lru: Lru<T>, key: string, now: number): Lru<T> {
  const entry = peek(lru, key, now);
  return entry === undefined ? remove(lru, key) : insert(lru, key, entry);
}

/**
 * Adds or replaces the entry as the most recently used one. Beyond the capacity, the least recently
 * used one is evicted.
 */
export function insert<T>(lru: Lru<T>, key: string, { value, expires }: Entry<T>): Lru<T> {
  const rest = unlink(lru, key);
  const link = { value, expires, older: rest.newest, newer: null };
  const links = withSlot(rest.links, key, link);
  const next = withNewer({ ...rest, links, newest: key }, rest.newest, key);
  return next.links.size > next.capacity ? remove(next, next.oldest as string) : next;
}

export function remove<T>(lru: Lru<T>, key: string): Lru<T> {
  const rest = unlink(lru, key);
  return { ...rest, links: withSlot(rest.links, key, undefined) };
}

/** Connects the key's neighbours with each other. The key stays in the map. */
function unlink<T>(lru: Lru<T>, key: string): Lru<T> {
  const link = lru.links.get(key);
  if (link === undefined) return lru;
  return withOlder(withNewer(lru, link.older, link.newer), link.newer, link.older);
}

function withNewer<T>(lru: Lru<T>, key: string | null, newer: string | null): Lru<T> {
  if (key === null) return { ...lru, oldest: newer };
  const link = lru.links.get(key) as Link<T>;
  return { ...lru, links: withSlot(lru.links, key, { ...link, newer }) };
}

function withOlder<T>(lru: Lru<T>, key: string | null, older: string | null): Lru<T> {
  if (key === null) return { ...lru, newest: older };
  const link = lru.links.get(key) as Link<T>;
  return { ...lru, links: withSlot(lru.links, key, { ...link, older }) };
}
