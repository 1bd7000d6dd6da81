/** The order in which a sample takes its mutants. */
import { hash } from './edit.ts';

/**
 * Sorts mutants by a seeded hash of their keys. A mutant's rank does not depend on the others, so
 * an edit elsewhere in the code leaves the sample as it was.
 */
export function inSampleOrder<T extends { readonly key: string }>(
  mutants: readonly T[],
  seed: number,
): readonly T[] {
  // Hashed twice, because FNV-1a gives close values to keys that differ only at the end.
  return mutants
    .map((mutant) => ({ mutant, rank: Number.parseInt(hash(hash(`${seed} ${mutant.key}`)), 16) }))
    .sort((one, other) => one.rank - other.rank)
    .map(({ mutant }) => mutant);
}
