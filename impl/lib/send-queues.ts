/**
 * The items that each peer has not acknowledged yet, for replication in the background. The owner
 * sends an item once when it queues it, and on a timer sends the first items of each queue again.
 * The timer runs only while something is queued.
 */
import type { NodeId } from '../protocol.ts';
import { entriesFrom, withEntry, without } from './collections/sorted-map.ts';

/** Items are ordered by a number that identifies them. A peer without items has no entry. */
export type SendQueues<Item> = ReadonlyMap<NodeId, ReadonlyMap<number, Item>>;

export function enqueue<Item>(
  queues: SendQueues<Item>,
  peers: readonly NodeId[],
  [id, item]: readonly [number, Item],
): SendQueues<Item> {
  return peers.reduce(
    (all, peer) => withEntry(all, peer, withEntry(all.get(peer) ?? new Map(), id, item)),
    queues,
  );
}

/** Removes an acknowledged item. Returns undefined if it is not queued. */
export function dequeue<Item>(
  queues: SendQueues<Item>,
  peer: NodeId,
  id: number,
): SendQueues<Item> | undefined {
  const queue = queues.get(peer);
  if (!queue?.has(id)) return undefined;
  return queue.size === 1 ? without(queues, peer) : withEntry(queues, peer, without(queue, id));
}

/** Up to `count` items of each queue, those with the smallest numbers. */
export function oldestQueued<Item>(
  queues: SendQueues<Item>,
  count: number,
): readonly { readonly peer: NodeId; readonly id: number; readonly item: Item }[] {
  return [...queues].flatMap(([peer, queue]) => {
    const oldest = [];
    for (const [id, item] of entriesFrom(queue, 0)) {
      if (oldest.push({ peer, id, item }) === count) break;
    }
    return oldest;
  });
}
