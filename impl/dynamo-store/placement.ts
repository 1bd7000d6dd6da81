/**
 * Preference lists (Dynamo, sections 4.2 and 4.3). The first N distinct nodes after a partition key
 * on the ring are its replicas, and the next ones are its fallback nodes. The keys that have the
 * same replicas form a range.
 */
import { ownersOnRing, ringOf } from '../consistent-hashing/ring.ts';
import type { NodeId } from '../protocol.ts';
import { partitionOf } from './items.ts';
import type { NodeRecord, RangeName, Setting } from './message.ts';

export interface PreferenceList {
  readonly replicas: readonly NodeId[];
  /** The nodes that keep hints while a replica is unreachable. */
  readonly fallbacks: readonly NodeId[];
}

export type Placement = (partition: string) => PreferenceList;

/** If every node has every key, there is one range, and no ring is needed. */
export function usesRing({ replicas, replicationFactor }: Setting): boolean {
  return replicationFactor < replicas.length;
}

export function placementOf(setting: Setting): Placement {
  const { replicas: members, spares, replicationFactor, virtualNodes } = setting;
  if (!usesRing(setting)) return () => ({ replicas: members, fallbacks: spares });
  const ring = ringOf(members, virtualNodes);
  return (partition) => {
    const nodes = ownersOnRing(ring, partition, { members, copies: 2 * replicationFactor });
    return {
      replicas: nodes.slice(0, replicationFactor),
      fallbacks: [...nodes.slice(replicationFactor), ...spares],
    };
  };
}

export function rangeOf({ replicas }: PreferenceList): RangeName {
  return JSON.stringify(replicas.toSorted());
}

export function replicasIn(range: RangeName): readonly NodeId[] {
  return JSON.parse(range);
}

export const otherRing =
  'the data was written with other replicas, replicationFactor or virtualNodes';

/**
 * Throws if the records were written with another ring. No data is ever moved, so the node would
 * serve incomplete ranges.
 */
export function checkPlacement(placement: Placement, records: readonly NodeRecord[]): void {
  const isMisplaced = (record: NodeRecord): boolean =>
    record.type === 'entry'
      ? record.range !== rangeOf(placement(partitionOf(record.key)))
      : record.type === 'floor' && record.range === undefined;
  if (records.some(isMisplaced)) throw new RangeError(otherRing);
}
