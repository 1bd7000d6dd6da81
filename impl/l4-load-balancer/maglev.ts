/**
 * Maglev hashing (Eisenbud et al., NSDI 2016, section 3.4). Each backend has its own order of all
 * slots, and the backends take turns to claim their next free one. Their shares differ by at most
 * one slot, and a change of the pool moves few other slots.
 */
import { murmur3 } from '../lib/hash/murmur3.ts';
import type { NodeId } from '../protocol.ts';

/**
 * Independent hashes. With the router's seed, each balancer would see only some slots (hash
 * polarization).
 */
const seeds = { flow: 1, offset: 3, skip: 4 };

/**
 * `slots` must be a prime, so that every skip visits all slots. `backends` must be sorted, and not
 * empty.
 */
export function maglevTable(backends: readonly NodeId[], slots: number): readonly NodeId[] {
  const table = new Array<NodeId | undefined>(slots).fill(undefined);
  const cursors = backends.map((backend) => ({
    backend,
    slot: murmur3(backend, seeds.offset) % slots,
    skip: (murmur3(backend, seeds.skip) % (slots - 1)) + 1,
  }));
  for (let filled = 0; filled < slots; filled++) {
    const cursor = cursors[filled % cursors.length] as (typeof cursors)[number];
    while (table[cursor.slot] !== undefined) cursor.slot = (cursor.slot + cursor.skip) % slots;
    table[cursor.slot] = cursor.backend;
  }
  return table as readonly NodeId[];
}

export function ownerOf(table: readonly NodeId[], flow: string): NodeId {
  return table[murmur3(flow, seeds.flow) % table.length] as NodeId;
}
