/**
 * The replicas of one range as the mappings see them: their states, also while they are down, and
 * the writes that they have made.
 */
import type { NodeId, World } from 'lockstep/model';
import { contains } from '../../impl/crdts/causal-context.ts';
import type { Entry, Version } from '../../impl/dynamo-store/entry.ts';
import type { EntryRecord } from '../../impl/dynamo-store/message.ts';
import { replicasIn } from '../../impl/dynamo-store/placement.ts';
import type { Replica } from '../../impl/dynamo-store/replica.ts';
import { type NodeState, replicaIn } from './layout.ts';
import { entryRecords } from './operations.ts';

export type Owners = readonly NodeId[];

/**
 * A cache by the identity of an object and of the range's replicas. The engine converts each object
 * once, so unchanged data should give the same object.
 */
export function createCache(): <T>(from: object, owners: Owners, convert: () => T) => T {
  const conversions = new WeakMap<object, { owners: Owners; value: unknown }>();
  return <T>(from: object, owners: Owners, convert: () => T): T => {
    const known = conversions.get(from);
    if (known?.owners === owners) return known.value as T;
    const value = convert();
    conversions.set(from, { owners, value });
    return value;
  };
}

const restored = createCache();

/**
 * The node's replica, or the one that its first `count` records restore. A node that is down has
 * what all of them restore.
 */
export function replicaAt(
  world: World,
  { name, owners, count }: { name: NodeId; owners: Owners; count?: number | undefined },
): Replica | undefined {
  const { state, records = [] } = world.nodes.get(name) ?? {};
  const restore = () =>
    world.protocol.program(name).start(name, records.slice(0, count), new Map());
  const node =
    count === undefined ? (state ?? restored(records, owners, restore).state) : restore().state;
  return replicaIn(node as NodeState, owners);
}

export function isInRange(owners: Owners, { range }: { readonly range?: string }): boolean {
  return range === undefined || owners.every((one) => replicasIn(range).includes(one));
}

/** The record with which a replica created a version, and that version. */
export type Write = EntryRecord & Required<Pick<EntryRecord, 'made'>> & Version;

const made = createCache();

/** The puts and deletes that have created a version in the range. */
export function writesIn(world: World, owners: Owners): readonly Write[] {
  return owners.flatMap((name) =>
    made(world.nodes.get(name)?.records ?? [], owners, () =>
      entryRecords(world, name)
        .filter((record) => record.made !== undefined && isInRange(owners, record))
        // A version that was just made is the newest, and so the first.
        .map((record) => ({ ...record, ...record.entry.versions[0] }) as Write),
    ),
  );
}

export function holds({ versions }: Entry, { dot }: Version): boolean {
  return versions.some((version) => version.dot === dot);
}

/** Whether the entry has seen the write, and no longer holds it. */
export function hasReplaced(entry: Entry, write: Version): boolean {
  return contains(entry.context, write.dot) && !holds(entry, write);
}
