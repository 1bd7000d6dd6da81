/**
 * An immutable map that knows its oldest key. Updating a value does not change its age. Every
 * operation takes O(log n).
 */
import { entriesFrom, withEntry, without } from '../lib/collections/sorted-map.ts';

export interface FifoMap<T> {
  readonly entries: ReadonlyMap<string, { readonly position: number; readonly value: T }>;
  readonly keys: ReadonlyMap<number, string>;
  readonly next: number;
}

export const emptyFifo: FifoMap<never> = {
  entries: new Map<string, never>(),
  keys: new Map(),
  next: 0,
};

export function valueIn<T>({ entries }: FifoMap<T>, key: string): T | undefined {
  return entries.get(key)?.value;
}

export function withValue<T>(
  { entries, keys, next }: FifoMap<T>,
  key: string,
  value: T,
): FifoMap<T> {
  const position = entries.get(key)?.position ?? next;
  return {
    entries: withEntry(entries, key, { position, value }),
    keys: withEntry(keys, position, key),
    next: Math.max(next, position + 1),
  };
}

/** The key must be in the map. */
export function withoutKey<T>({ entries, keys, next }: FifoMap<T>, key: string): FifoMap<T> {
  const position = entries.get(key)?.position as number;
  return { entries: without(entries, key), keys: without(keys, position), next };
}

/** The map must not be empty. */
export function oldestKey({ keys }: FifoMap<unknown>): string {
  const [first] = entriesFrom(keys, 0);
  return first?.[1] as string;
}

/** Like `withValue`, but the oldest entry goes if there would be more than `sizeMax`. */
export function withBounded<T>(
  map: FifoMap<T>,
  key: string,
  value: T,
  sizeMax: number,
): FifoMap<T> {
  const larger = withValue(map, key, value);
  return larger.entries.size > sizeMax ? withoutKey(larger, oldestKey(larger)) : larger;
}

export function oldestFirst<T>(map: FifoMap<T>): readonly (readonly [string, T])[] {
  return [...entriesFrom(map.keys, 0)].map(([, key]) => [key, valueIn(map, key) as T]);
}
