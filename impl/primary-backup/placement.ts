/**
 * Places the copies of many shards in three availability zones, so that the loss of one zone loses
 * no majority and needs no new capacity (static stability). A shard is one replica group, and its
 * load is in the zone of its primary. The actions check a decision, whether it comes from an
 * operator or from `planShard` and `planTakeOver`.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';

type Zone = string;

export interface Shard {
  /** The number of copies in each zone. */
  readonly copies: ReadonlyMap<Zone, number>;
  readonly primary: Zone;
}

export interface Placement {
  readonly zones: readonly Zone[];
  readonly replicationFactor: number;
  /** The number of primaries that one zone can serve. */
  readonly capacity: number;
  readonly shards: ReadonlyMap<string, Shard>;
  /** One zone fails at a time. */
  readonly failed: Zone | null;
}

/**
 * Throws RangeError unless there are three zones: with more, the spare capacity may be in a zone
 * that has no copy.
 */
export function emptyPlacement(options: Omit<Placement, 'shards' | 'failed'>): Placement {
  if (options.zones.length !== 3 || new Set(options.zones).size !== 3)
    throw new RangeError('placement needs exactly three zones');
  return { ...options, shards: new Map(), failed: null };
}

const sumOf = (counts: readonly number[]): number => counts.reduce((sum, one) => sum + one, 0);

/**
 * Whether a majority of the copies is left after the loss of any zone, given the number of copies
 * in each.
 */
export function isSpread(counts: readonly number[]): boolean {
  return counts.every((count) => 2 * count < sumOf(counts));
}

const copiesIn = ({ copies }: Shard, zone: Zone): number => copies.get(zone) ?? 0;

function loadOf({ shards }: Placement, zone: Zone): number {
  return [...shards.values()].filter(({ primary }) => primary === zone).length;
}

const isUp = ({ zones, failed }: Placement, zone: Zone): boolean =>
  zones.includes(zone) && zone !== failed;

function isValid(placement: Placement, shard: Shard): boolean {
  const counts = placement.zones.map((zone) => copiesIn(shard, zone));
  return sumOf(counts) === placement.replicationFactor && isSpread(counts);
}

const canLead = (placement: Placement, zone: Zone): boolean =>
  isUp(placement, zone) && loadOf(placement, zone) < placement.capacity;

function withShard(placement: Placement, name: string, shard: Shard): Placement {
  return { ...placement, shards: withEntry(placement.shards, name, shard) };
}

/**
 * Admits a shard only if all primaries would still fit into two zones.
 * @spec PlacementZones!Place
 */
export function place(placement: Placement, name: string, shard: Shard): Placement | undefined {
  const { shards, zones, capacity, failed } = placement;
  if (shards.has(name) || failed !== null) return undefined;
  if (!isValid(placement, shard)) return undefined;
  if (shards.size >= capacity * (zones.length - 1)) return undefined;
  if (!canLead(placement, shard.primary)) return undefined;
  return withShard(placement, name, shard);
}

/** @spec PlacementZones!Rebalance */
export function rebalance(
  placement: Placement,
  name: string,
  { from, to }: { readonly from: Zone; readonly to: Zone },
): Placement | undefined {
  const shard = placement.shards.get(name);
  if (shard === undefined || shard.primary === from) return undefined;
  if (from === to || !isUp(placement, to)) return undefined;
  const fewer = withEntry(shard.copies, from, copiesIn(shard, from) - 1);
  const moved = { ...shard, copies: withEntry(fewer, to, copiesIn(shard, to) + 1) };
  return isValid(placement, moved) ? withShard(placement, name, moved) : undefined;
}

/** @spec PlacementZones!ZoneFail */
export function zoneFail(placement: Placement, zone: Zone): Placement | undefined {
  const isPossible = placement.failed === null && placement.zones.includes(zone);
  return isPossible ? { ...placement, failed: zone } : undefined;
}

/** @spec PlacementZones!ZoneReturn */
export function zoneReturn(placement: Placement, zone: Zone): Placement | undefined {
  return placement.failed === zone ? { ...placement, failed: null } : undefined;
}

/**
 * Moves the primary out of the failed zone. Every zone has a copy, because the copies are spread
 * over three.
 * @spec PlacementZones!TakeOver
 */
export function takeOver(placement: Placement, name: string, zone: Zone): Placement | undefined {
  const shard = placement.shards.get(name);
  if (shard === undefined || shard.primary !== placement.failed) return undefined;
  if (!canLead(placement, zone)) return undefined;
  return withShard(placement, name, { ...shard, primary: zone });
}

function byLoad(placement: Placement): readonly Zone[] {
  return placement.zones.toSorted(
    (one, other) => loadOf(placement, one) - loadOf(placement, other),
  );
}

/** An even spread. The least loaded zones get the primary and the surplus copies. */
export function planShard(placement: Placement): Shard {
  const zones = byLoad(placement);
  const countAt = (rank: number): number =>
    Math.ceil((placement.replicationFactor - rank) / zones.length);
  const copies = new Map(zones.map((zone, rank) => [zone, countAt(rank)]));
  return { copies, primary: zones[0] as Zone };
}

/** The least loaded zone that is up. */
export function planTakeOver(placement: Placement): Zone {
  return byLoad(placement).find((zone) => isUp(placement, zone)) as Zone;
}
