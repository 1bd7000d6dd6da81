/** Quorums: sets of nodes so large that any two have a node in common. */
import type { NamedValues, NodeId } from '../protocol.ts';

/** The size of the smallest majority of `total` nodes. */
export function majority(total: number): number {
  return Math.floor(total / 2) + 1;
}

/** Whether `count` distinct nodes are more than half of `total`. */
export function isMajority(count: number, total: number): boolean {
  return count >= majority(total);
}

/**
 * Whether `nodes` include a majority of `members`. Duplicates and nodes that are not members do not
 * count.
 */
export function includesMajority(nodes: readonly NodeId[], members: readonly NodeId[]): boolean {
  return isMajority(members.filter((member) => nodes.includes(member)).length, members.length);
}

/**
 * The highest log index that a quorum has reached, given one index for each node: the commit rule
 * of Raft and its relatives. The default quorum is a majority. The result is 0 if there are fewer
 * indexes than the quorum needs.
 */
export function quorumIndex(indexes: readonly number[], size = majority(indexes.length)): number {
  return indexes.toSorted((one, other) => other - one)[size - 1] ?? 0;
}

/**
 * Checks the sizes of two kinds of quorum, such as `{ readQuorum, writeQuorum }`. Throws a
 * RangeError that names the option unless each is from 1 to `total` and every quorum of one kind
 * intersects every quorum of the other. `totalName` is the option that sets `total`, if there is
 * one.
 */
export function checkQuorums(sizes: NamedValues<number>, total: number, totalName?: string): void {
  const limit = totalName === undefined ? total : `${total} (${totalName})`;
  for (const [name, size] of Object.entries(sizes))
    if (!Number.isInteger(size) || size < 1 || size > total)
      throw new RangeError(`${name} must be 1 to ${limit}`);
  if (Object.values(sizes).reduce((sum, size) => sum + size, 0) <= total)
    throw new RangeError(
      `quorums must overlap: ${Object.keys(sizes).join(' + ')} must be more than ${limit}`,
    );
}
