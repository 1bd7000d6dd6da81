/**
 * The hash ring. Placement depends on names alone, so all nodes that agree on the members compute
 * the same owners.
 */
import { murmur3 } from '../lib/hash/murmur3.ts';
import type { NodeId } from '../protocol.ts';

/**
 * A virtual node. A server has many, so that it takes a few keys from each of many others when it
 * joins.
 */
export interface Place {
  readonly at: number;
  readonly node: NodeId;
}

/**
 * All virtual nodes, in their order on the ring. A hash collision is decided by name, so the order
 * of `nodes` does not matter.
 */
export function ringOf(nodes: readonly NodeId[], placesEach: number): readonly Place[] {
  const places = nodes
    .toSorted()
    .flatMap((node) =>
      Array.from({ length: placesEach }, (_, index) => ({ at: murmur3(node, index), node })),
    );
  return places.sort((one, other) => one.at - other.at);
}

/**
 * The preference list: the first distinct members clockwise from the key (Karger et al., STOC
 * 1997).
 */
export function ownersOnRing(
  ring: readonly Place[],
  key: string,
  { members, copies }: { readonly members: readonly NodeId[]; readonly copies: number },
): readonly NodeId[] {
  const start = firstPlace(ring, murmur3(key));
  const owners: NodeId[] = [];
  for (let step = 0; step < ring.length && owners.length < copies; step++) {
    const { node } = ring[(start + step) % ring.length] as Place;
    if (members.includes(node) && !owners.includes(node)) owners.push(node);
  }
  return owners;
}

/** A binary search for the first virtual node at or after the point. */
function firstPlace(ring: readonly Place[], point: number): number {
  let low = 0;
  let high = ring.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ring[middle] as Place).at < point) low = middle + 1;
    else high = middle;
  }
  return low;
}
