/**
 * An index of the moments at which a register was seen to hold some value. stale.ts uses it to
 * prove that a value had been overwritten before a read began.
 */
import { countUpTo } from './sums.ts';

/** An operation that shows that the register held a value at some moment from `from` to `to`. */
export interface Sighting {
  readonly operation: number;
  /** The `mapKey` of the value. */
  readonly key: unknown;
  readonly from: number;
  readonly to: number;
}

/**
 * The sightings are sorted by `from`, so those that begin after a given time are a suffix. Only the
 * sighting that ends first in that suffix matters. It may show the very value that the caller wants
 * to exclude, so each suffix also keeps a runner-up: the first to end that shows a different value.
 */
export class Sightings {
  readonly #starts: Float64Array;
  readonly #firstToEnd: (Sighting | undefined)[];
  readonly #runnerUp: (Sighting | undefined)[];

  constructor(sightings: Sighting[]) {
    sightings.sort((a, b) => a.from - b.from);
    this.#starts = Float64Array.from(sightings, ({ from }) => from);
    this.#firstToEnd = new Array(sightings.length);
    this.#runnerUp = new Array(sightings.length);
    let firstToEnd: Sighting | undefined;
    let runnerUp: Sighting | undefined;
    for (let suffix = sightings.length - 1; suffix >= 0; suffix--) {
      const sighting = sightings[suffix]!;
      if (firstToEnd === undefined || sighting.to < firstToEnd.to) {
        if (firstToEnd?.key !== sighting.key) runnerUp = firstToEnd;
        firstToEnd = sighting;
      } else if (sighting.key !== firstToEnd.key && sighting.to < (runnerUp?.to ?? Infinity)) {
        runnerUp = sighting;
      }
      this.#firstToEnd[suffix] = firstToEnd;
      this.#runnerUp[suffix] = runnerUp;
    }
  }

  /** An operation that shows a value other than `key` strictly between two positions. */
  otherValueBetween(after: number, before: number, key: unknown): number | undefined {
    const suffix = countUpTo(this.#starts, after, true);
    const firstToEnd = this.#firstToEnd[suffix];
    const sighting = firstToEnd?.key === key ? this.#runnerUp[suffix] : firstToEnd;
    return sighting !== undefined && sighting.to < before ? sighting.operation : undefined;
  }
}
