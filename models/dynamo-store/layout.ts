/**
 * Where keys belong, computed without the store's own placement, and the parts of a node with or
 * without a ring.
 */
import type { NodeId, Protocol } from 'lockstep/model';
import { ownersOnRing, type Place, ringOf } from '../../impl/consistent-hashing/ring.ts';
import type { Client } from '../../impl/dynamo-store/client.ts';
import type { Entry } from '../../impl/dynamo-store/entry.ts';
import type { Setting } from '../../impl/dynamo-store/message.ts';
import type { Replica } from '../../impl/dynamo-store/replica.ts';
import type { Spare } from '../../impl/dynamo-store/spare.ts';
import type { StorageNode } from '../../impl/dynamo-store/storage-node.ts';

type Ring = Pick<Setting, 'replicas' | 'replicationFactor' | 'virtualNodes'>;

const rings = new WeakMap<Ring, readonly Place[]>();

/** All storage nodes, in the order in which the partition key prefers them. */
export function preferenceOf(setting: Ring, partition: string): readonly NodeId[] {
  const { replicas: members, replicationFactor, virtualNodes } = setting;
  if (replicationFactor === members.length) return members;
  const ring = rings.get(setting) ?? ringOf(members, virtualNodes);
  rings.set(setting, ring);
  return ownersOnRing(ring, partition, { members, copies: members.length });
}

export function ownersOf(setting: Ring, partition: string): readonly NodeId[] {
  return preferenceOf(setting, partition).slice(0, setting.replicationFactor);
}

export function settingOf({ clients: [client = ''], program }: Protocol): Setting {
  return (program(client).start(client, [], new Map()).state as Client).setting;
}

export type NodeState = Replica | StorageNode | Spare | Client;

/** The replicas that a node runs, by the name of their range. A node that is down has none. */
export function rangesIn(state: NodeState | undefined): ReadonlyMap<string, Replica> {
  if (state !== undefined && 'ranges' in state) return state.ranges;
  return new Map(state !== undefined && 'tree' in state ? [['', state]] : []);
}

/** The node's replica of the range that these nodes share, if it has one yet. */
export function replicaIn(
  state: NodeState | undefined,
  owners: readonly NodeId[],
): Replica | undefined {
  return [...rangesIn(state).values()].find(({ setting }) =>
    owners.every((owner) => setting.replicas.includes(owner)),
  );
}

export function spareIn(state: NodeState | undefined): Spare | undefined {
  if (state === undefined) return undefined;
  if ('spare' in state) return state.spare;
  return 'kept' in state ? state : undefined;
}

export function entriesIn({ tree }: Replica): readonly (readonly [key: string, entry: Entry])[] {
  return [...tree.entries.values()].flatMap((leaf) => [...leaf]);
}
