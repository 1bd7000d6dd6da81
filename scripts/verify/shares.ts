/** How many workers check the automatic mutants of one protocol. */
import type { Share } from '../../harness/conformance/api.ts';

/**
 * Each worker first runs the unmutated code through every check, which takes as long as a hundred
 * kills.
 */
const sharesMax = 8;

export function sharesFor(workers: number): readonly Share[] {
  const count = Math.min(workers, sharesMax);
  return Array.from({ length: count }, (_, index) => ({ index, count }));
}
