/** How often the histories of one search have taken each trait (traits.ts). It has a fixed size, however long the search. */
import type { Trait } from './traits.ts';

const slots = 1 << 16;
const countMax = 255;
/** The cube lets one new trait outweigh many that were taken a few times. */
const rarities = Float64Array.from({ length: countMax + 1 }, (_, count) => 1 / (count + 1) ** 3);

export class Coverage {
  readonly #counts: Uint8ClampedArray;

  /** A copy of another, or an empty one. */
  constructor(other?: Coverage) {
    this.#counts = other === undefined ? new Uint8ClampedArray(slots) : other.#counts.slice();
  }

  /** A trait that was never taken adds 1, and a common one next to nothing. */
  rarity(traits: readonly Trait[]): number {
    let sum = 0;
    for (const trait of traits) sum += rarities[this.#counts[trait % slots] as number] as number;
    return sum;
  }

  add(traits: readonly Trait[]): void {
    for (const trait of traits) (this.#counts[trait % slots] as number)++;
  }
}
