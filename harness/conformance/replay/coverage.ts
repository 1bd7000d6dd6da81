/**
 * Counts how often each feature (features.ts) has occurred in one search. The table has a fixed
 * size.
 */
import type { Feature } from './features.ts';

const slots = 1 << 16;
const countMax = 255;
/** The cube lets one new feature outweigh many that were seen a few times. */
const rarities = Float64Array.from({ length: countMax + 1 }, (_, count) => 1 / (count + 1) ** 3);

/**
 * Called before each history. Returns the coverage that the history starts from, or undefined to
 * skip it.
 */
export type BeforeHistory = (coverage: Coverage) => Coverage | undefined;

export class Coverage {
  readonly #counts: Uint8ClampedArray;

  /** Copies `other`, or starts empty. */
  constructor(other?: Coverage) {
    this.#counts = other === undefined ? new Uint8ClampedArray(slots) : other.#counts.slice();
  }

  /** The sum of the rarities: 1 for an unseen feature, and almost 0 for a common one. */
  rarity(features: readonly Feature[]): number {
    let sum = 0;
    for (const feature of features)
      sum += rarities[this.#counts[feature % slots] as number] as number;
    return sum;
  }

  add(features: readonly Feature[]): void {
    for (const feature of features) (this.#counts[feature % slots] as number)++;
  }
}
