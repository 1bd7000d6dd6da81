/**
 * What a resolver has heard, oldest first. An entry is fresh until its time to live is over; then it is stale, and still there
 * for a while. Names and servers of zones have keys of their own: a name can be a zone, too.
 */
import type { NodeId } from '../protocol.ts';
import type { DnsRecord } from './message.ts';

export interface Entry {
  readonly record: DnsRecord;
  /** The second in which it is no longer fresh. */
  readonly until: number;
}

export type Cache = ReadonlyMap<string, Entry>;

export function cachedRecord(cache: Cache, name: string): Entry | undefined {
  return cache.get(`name ${name}`);
}

/** A record with a TTL of 0 is not kept, not even as a stale answer (RFC 8767, section 7). */
export function withRecord(cache: Cache, entry: Entry, capacity: number): Cache {
  if (entry.record.ttl === 0) return cache;
  const { name, content } = entry.record;
  const key = `${content.type === 'server' ? 'server' : 'name'} ${name}`;
  const others = [...cache].filter(([other]) => other !== key);
  return evict(new Map([...others, [key, entry]]), capacity);
}

/** The record that has been there longest makes room.
 *  @spec DnsResolution!Evict */
function evict(cache: Cache, capacity: number): Cache {
  return new Map([...cache].slice(Math.max(0, cache.size - capacity)));
}

export interface Zone {
  readonly zone: string;
  readonly server: NodeId;
}

/** The smallest zone around the name whose server is known; undefined: ask the root. */
export function closestZone(cache: Cache, name: string, now: number): Zone | undefined {
  for (let zone = name; zone !== ''; zone = parentOf(zone)) {
    const entry = cache.get(`server ${zone}`);
    if (entry === undefined || entry.until <= now) continue;
    if (entry.record.content.type === 'server') return { zone, server: entry.record.content.value };
  }
  return undefined;
}

function parentOf(name: string): string {
  const dot = name.indexOf('.');
  return dot < 0 ? '' : name.slice(dot + 1);
}
