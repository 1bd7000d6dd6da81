/**
 * What a client computes by itself: the shards and ranges that an operation needs, and its results
 * and writes from the rows read.
 */
import { sortedMap, withEntry } from '../lib/collections/sorted-map.ts';
import type { Output } from '../lib/transactions/client.ts';
import { appended, entriesIn, type Key, type Range, type Value } from '../lib/transactions/keys.ts';
import { type Access, isReading } from '../lib/transactions/message.ts';
import { only } from '../two-phase-locking/locks.ts';
import type { Row } from './message.ts';
import type { Shard } from './options.ts';
import { rangesIn, shardOfKey } from './routing.ts';

/** One transaction. Without a `write` or an `append` it is read-only. */
export interface Operation {
  readonly accesses: readonly Access[];
  /**
   * Lets a read-only transaction miss the commits of the last so many ticks, in return for less
   * waiting.
   */
  readonly staleTicks?: number;
}

export const isReadOnly = ({ accesses }: Operation): boolean => accesses.every(isReading);

/** The shards that the operation touches, in order, each with the ranges that it reads there. */
export function readsByShard(
  shards: readonly Shard[],
  { accesses }: Operation,
): ReadonlyMap<number, readonly Range[]> {
  const ranges = accesses.flatMap((access): Range[] => {
    if (access.type === 'write') return [];
    return [access.type === 'scan' ? access : only(access.key)];
  });
  const written = accesses.flatMap((one) => (isReading(one) ? [] : shardOfKey(shards, one.key)));
  const all = shards.map((_, shard) => [shard, rangesIn(shards, shard, ranges)] as const);
  return new Map(all.filter(([shard, reads]) => reads.length > 0 || written.includes(shard)));
}

/** Runs the accesses in order. Each sees the writes of those before it. */
export function evaluate(
  { accesses }: Operation,
  rows: readonly Row[],
): { readonly output: Output; readonly writes: readonly Row[] } {
  let view = sortedMap(rows);
  const writes = new Map<Key, Value>();
  const output = accesses.map((access) => {
    if (access.type === 'read') return view.get(access.key) ?? null;
    if (access.type === 'scan') return Object.fromEntries(entriesIn(view, access));
    const { key } = access;
    const value = access.type === 'write' ? access.value : appended(view.get(key), access.value);
    view = withEntry(view, key, value);
    writes.set(key, value);
    return null;
  });
  return { output, writes: [...writes] };
}
