/** Names for the nodes of a cluster. */
import type { NodeId } from '../../../impl/protocol.ts';

/**
 * Numbered node names.
 *
 * @param letter The prefix.
 * @example nodeNames('s', 3) // ['s1', 's2', 's3']
 */
export function nodeNames(letter: string, count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_, index) => `${letter}${index + 1}`);
}
