/**
 * A cache of the keywords of one EDN text. A history has a few keywords, and repeats them on every
 * line. Returning the same string each time makes property access and comparison cheap.
 *
 * A keyword is identified by its ASCII characters, packed into the two integers `low` and `high`.
 * So a look-up needs no string.
 */

/** Each of the two integers holds four characters of seven bits. */
export const packedLengthMax = 8;

/** There is a slot for each 8-bit hash. After a collision, the next few slots are tried. */
const probesMax = 4;
const slots = 256 + probesMax;

export class KeywordCache {
  readonly #keywords: string[] = Array(slots).fill('');
  /** `low` and `high` of each slot. `low` is 0 in a free slot. */
  readonly #packed = new Int32Array(2 * slots);

  find(low: number, high: number): string | undefined {
    const packed = this.#packed;
    const first = hashOf(low, high);
    for (let slot = first; slot < first + probesMax; slot++)
      if (packed[2 * slot] === low && packed[2 * slot + 1] === high) return this.#keywords[slot];
    return undefined;
  }

  /** Stores the keyword if one of its slots is free, and returns it. */
  add(low: number, high: number, keyword: string): string {
    const first = hashOf(low, high);
    for (let slot = first; slot < first + probesMax; slot++) {
      if (this.#packed[2 * slot] !== 0) continue;
      this.#packed.set([low, high], 2 * slot);
      // As the name of a property, the string is interned.
      this.#keywords[slot] = Object.keys({ [keyword]: 0 })[0]!;
      break;
    }
    return keyword;
  }
}

function hashOf(low: number, high: number): number {
  return Math.imul(low ^ high, 0x9e3779b1) >>> 24;
}
