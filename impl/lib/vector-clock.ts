/**
 * Version vectors of a fixed group: one count for each node, in the order in which the group lists
 * its nodes. `[2, 0, 1]` means the first two events of the first node and the first event of the
 * third. For actors with names, see version-vector.ts.
 */
export type VectorClock = readonly number[];

export function countAt(clock: VectorClock, node: number): number {
  return clock[node] ?? 0;
}

/** The clock in which the node has at least this count. */
export function raised(clock: VectorClock, node: number, count: number): VectorClock {
  return clock.with(node, Math.max(countAt(clock, node), count));
}

/** The events that either clock has: the pointwise maximum, with the length of `one`. */
export function joinClocks(one: VectorClock, other: VectorClock): VectorClock {
  return one.map((count, node) => Math.max(count, countAt(other, node)));
}

/**
 * Whether `one` has every event of `other`. If this holds in neither direction, the two are
 * concurrent.
 */
export function covers(one: VectorClock, other: VectorClock): boolean {
  return other.every((count, node) => countAt(one, node) >= count);
}
