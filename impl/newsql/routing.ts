/**
 * Which shard has a key, and which of its servers gets a message. There are no redirects: a server
 * that does not lead is silent.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';
import type { Key, Range } from '../lib/transactions/keys.ts';
import type { NodeId } from '../protocol.ts';
import type { Body, Message } from './message.ts';
import type { Shard } from './options.ts';

export function shardOfKey(shards: readonly Shard[], key: Key): number {
  return shards.findLastIndex(({ from }) => from <= key);
}

export function shardOfServer(shards: readonly Shard[], server: NodeId): number {
  return shards.findIndex(({ servers }) => servers.includes(server));
}

/** The parts of the ranges that lie in one shard. */
export function rangesIn(
  shards: readonly Shard[],
  shard: number,
  ranges: readonly Range[],
): readonly Range[] {
  const start = (shards[shard] as Shard).from;
  const end = shards[shard + 1]?.from;
  return ranges
    .map(({ from, to }) => ({
      from: [from, start].sort()[1] as Key,
      to: end !== undefined && end < to ? end : to,
    }))
    .filter(({ from, to }) => from < to);
}

/**
 * The presumed leader of each shard. A node clears it before it repeats a message, which then goes
 * to all replicas.
 */
export type Leaders = ReadonlyMap<number, NodeId>;

export function withLeader(shards: readonly Shard[], leaders: Leaders, server: NodeId): Leaders {
  return withEntry(leaders, shardOfServer(shards, server), server);
}

export interface Sender {
  readonly self: NodeId;
  readonly leaders: Leaders;
}

export function addressed(
  shards: readonly Shard[],
  { self: source, leaders }: Sender,
  { shard, body }: { readonly shard: number; readonly body: Body },
): readonly Message[] {
  const leader = leaders.get(shard);
  const servers = leader === undefined ? (shards[shard] as Shard).servers : [leader];
  return servers.map((dest) => ({ ...body, source, dest }));
}
