/**
 * Other ways than a ring (consistent-hashing/ring.ts) to say which node has a key. Each moves few
 * keys when a node comes or goes. Rendezvous hashing suits a few dozen nodes, jump hashing suits
 * numbered shards, and bounded loads suit caches and balancers.
 */

import type { NodeId } from '../../protocol.ts';
import { murmur3 } from './murmur3.ts';

/**
 * All nodes, in the order in which this key prefers them: each draws a number for it, and the
 * highest one wins (Thaler and Ravishankar, 1998). There is no ring to keep, but every node is
 * looked at for every key.
 */
export function byRendezvous(nodes: readonly NodeId[], key: string): readonly NodeId[] {
  const drawn = nodes.map((node) => ({ node, number: murmur3(node, murmur3(key)) }));
  drawn.sort((one, other) => other.number - one.number || (one.node < other.node ? -1 : 1));
  return drawn.map(({ node }) => node);
}

/**
 * One of so many numbered buckets (Lamping and Veach, 2014). The key jumps from bucket to bucket,
 * and stays where the next jump would lead behind the last one. Nothing is stored, but only the
 * last bucket can go.
 */
export function jumpTo(key: string, buckets: number): number {
  let bucket = 0;
  let next = 0;
  while (next < buckets) {
    bucket = next;
    next = Math.floor(((bucket + 1) * 2 ** 32) / (murmur3(key, bucket) + 1));
  }
  return bucket;
}

/**
 * The first node of its order that is not full (Mirrokni et al., SODA 2018). A node is full with
 * `slack` times the average of what there is with this key. So none is ever above that, and some
 * keys are not with their first node.
 */
export function ownerWithRoom(
  order: readonly NodeId[],
  loads: ReadonlyMap<NodeId, number>,
  slack: number,
): NodeId | undefined {
  const all = [...loads.values()].reduce((sum, load) => sum + load, 1);
  const room = Math.ceil((slack * all) / order.length);
  return order.find((node) => (loads.get(node) ?? 0) < room);
}
