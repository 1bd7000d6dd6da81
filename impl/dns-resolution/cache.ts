/**
 * The resolver's cache of answers and delegations. An entry is fresh until its TTL ends, and then
 * stale until it is removed. A full cache evicts the entry that was stored first. Every operation
 * takes O(log n) for each entry that it changes.
 */
import { entriesFrom, withEntry, without } from '../lib/collections/sorted-map.ts';
import { type DnsRecord, keyOfQuestion, type Question } from './message.ts';
import type { Delegation } from './name-servers.ts';

export interface Entry {
  /** An answer, or one NS record of a delegation. */
  readonly record: DnsRecord;
  readonly delegation?: Delegation;
  /** The second in which it becomes stale. */
  readonly until: number;
}

export interface Cache {
  readonly entries: ReadonlyMap<string, Entry & { readonly position: number }>;
  /** The keys of the entries, in the order of storing and in the order of expiry. */
  readonly byPosition: ReadonlyMap<number, string>;
  readonly byExpiry: ReadonlyMap<string, string>;
  /** The number of entries ever stored. */
  readonly stored: number;
}

export const emptyCache: Cache = {
  entries: new Map(),
  byPosition: new Map(),
  byExpiry: new Map(),
  stored: 0,
};

export const keyOfZone = (zone: string): string => `NS ${zone}`;

const expiryKey = (key: string, { until }: Entry): string => `${`${until}`.padStart(16)} ${key}`;

export function cachedAnswer(cache: Cache, question: Question): Entry | undefined {
  return cache.entries.get(keyOfQuestion(question));
}

export function ifFresh(entry: Entry | undefined, now: number): Entry | undefined {
  return entry !== undefined && now < entry.until ? entry : undefined;
}

/**
 * A record with a TTL of 0 is not stored, not even as a stale answer, but it supersedes the old one
 * (RFC 8767, sections 4 and 7).
 */
export function store(
  cache: Cache,
  [key, entry]: readonly [string, Entry],
  capacity: number,
): Cache {
  const others = remove(cache, key);
  if (entry.record.ttl === 0) return others;
  const rest = others.entries.size < capacity ? others : evict(others);
  const position = cache.stored + 1;
  return {
    entries: withEntry(rest.entries, key, { ...entry, position }),
    byPosition: withEntry(rest.byPosition, position, key),
    byExpiry: withEntry(rest.byExpiry, expiryKey(key, entry), key),
    stored: position,
  };
}

/** @spec DnsResolution!Evict */
function evict(cache: Cache): Cache {
  const [oldest] = entriesFrom(cache.byPosition, 0);
  return oldest === undefined ? cache : remove(cache, oldest[1]);
}

function remove(cache: Cache, key: string): Cache {
  const entry = cache.entries.get(key);
  if (entry === undefined) return cache;
  return {
    ...cache,
    entries: without(cache.entries, key),
    byPosition: without(cache.byPosition, entry.position),
    byExpiry: without(cache.byExpiry, expiryKey(key, entry)),
  };
}

/** The cache without the entries that became stale in this second or earlier. */
export function purge(cache: Cache, second: number): Cache {
  let rest = cache;
  for (const [, key] of entriesFrom(cache.byExpiry, '')) {
    if ((cache.entries.get(key) as Entry).until > second) break;
    rest = remove(rest, key);
  }
  return rest;
}

/** The fresh delegation of the deepest zone that contains the name. */
export function closestDelegation(cache: Cache, name: string, now: number): Delegation | undefined {
  for (let zone = name; zone !== ''; zone = parentOf(zone)) {
    const entry = ifFresh(cache.entries.get(keyOfZone(zone)), now);
    if (entry !== undefined) return entry.delegation;
  }
  return undefined;
}

function parentOf(name: string): string {
  const dot = name.indexOf('.');
  return dot < 0 ? '' : name.slice(dot + 1);
}
