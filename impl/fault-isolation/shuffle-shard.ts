/**
 * The choice of a shard: a pseudo-random combination of workers that overlaps little with the
 * existing ones.
 */
import { byRendezvous } from '../lib/hash/placements.ts';
import type { NodeId } from '../protocol.ts';
import type { Limits } from './options.ts';

export type Shard = readonly NodeId[];

/** What the controller knows of a cell. */
export interface Pool {
  /** The workers in service. */
  readonly workers: readonly NodeId[];
  /** By tenant, including those that are arriving or leaving. */
  readonly shards: ReadonlyMap<string, Shard>;
}

/**
 * The first combination in the key's order of preference that shares at most `overlapMax` workers
 * with every existing shard. The search backtracks, so the result is undefined only if there is
 * none.
 */
export function drawShard(
  { workers, shards }: Pool,
  key: string,
  { shardSize, overlapMax }: Pick<Limits, 'shardSize' | 'overlapMax'>,
): Shard | undefined {
  const preferred = byRendezvous(workers, key);
  const extend = (chosen: Shard, from: number, touched: readonly Shard[]): Shard | undefined => {
    if (
      touched.some((shard) => shard.filter((worker) => chosen.includes(worker)).length > overlapMax)
    )
      return undefined;
    if (chosen.length === shardSize) return chosen;
    for (let index = from; index < preferred.length; index++) {
      const worker = preferred[index] as NodeId;
      const found = extend([...chosen, worker], index + 1, shardsWith.get(worker) ?? []);
      if (found !== undefined) return found;
    }
    return undefined;
  };
  const shardsWith = new Map(
    workers.map((worker) => [
      worker,
      [...shards.values()].filter((shard) => shard.includes(worker)),
    ]),
  );
  return extend([], 0, []);
}
