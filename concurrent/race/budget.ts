/**
 * Divides the time for racing so that breadth comes before depth. A request can be raced only while
 * the suite waits for its answer, and nobody knows how many routes are still to come. So the less
 * urgent work stops early, and leaves the rest of the time to the routes that have had no race.
 */

/** Every pair gets this many schedules. Most races show in the first. */
export const shallowSchedules = 3;
/** The parts of the time that must be left for further schedules, and for further pairs. */
const reservedFromDepth = 2 / 3;
const reservedFromPairs = 1 / 3;
/** One pair's part of the time that is left for further schedules. */
const depthShare = 1 / 4;

export class Budget {
  readonly #millis: number;
  /** The user has chosen the pairs, so no time is kept for others. */
  readonly #isFocused: boolean;
  readonly #now: () => number;
  #spent = 0;
  #runningSince: number | undefined;

  constructor(seconds: number, isFocused: boolean, now = (): number => performance.now()) {
    this.#millis = 1000 * seconds;
    this.#isFocused = isFocused;
    this.#now = now;
  }

  get millisLeft(): number {
    const running = this.#runningSince === undefined ? 0 : this.#now() - this.#runningSince;
    return this.#millis - this.#spent - running;
  }

  /** Only the time within this counts. The calls must not overlap. */
  async spend(action: () => Promise<void>): Promise<void> {
    const began = this.#now();
    this.#runningSince = began;
    await action().finally(() => {
      this.#spent += this.#now() - began;
      this.#runningSince = undefined;
    });
  }

  /** `isFirst` is set for the first race of a route against itself. */
  admitsPair(isFirst: boolean): boolean {
    return this.millisLeft > (isFirst || this.#isFocused ? 0 : reservedFromPairs * this.#millis);
  }

  /** For a pair that begins now: returns whether it may have a further schedule. */
  depthAllowance(): () => boolean {
    const spare = this.millisLeft - reservedFromDepth * this.#millis;
    const deadline = this.#now() + depthShare * spare;
    return () => this.#isFocused || this.#now() < deadline;
  }
}
