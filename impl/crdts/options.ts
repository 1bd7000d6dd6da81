/**
 * The options of a replica. They change cost and delay, and the last one which concurrent write
 * wins, but never convergence.
 */

export interface Options {
  /** The period of synchronization and of garbage collection. Default: 3. */
  readonly periodTicks: number;
  /**
   * Garbage collection evicts the oldest deltas beyond this number. A peer that lacks them gets the
   * whole state. Default: 1024.
   */
  readonly bufferMax: number;
  /**
   * After this many unanswered synchronizations, a peer gets only pings and the periodic whole
   * state. Default: 4.
   */
  readonly unansweredMax: number;
  /**
   * Whether a write to an LWW register that has no `clock` gets the node's wall clock, instead
   * of 0. Default: false.
   */
  readonly usesWallClock: boolean;
}

const defaults = {
  periodTicks: 3,
  bufferMax: 1024,
  unansweredMax: 4,
  usesWallClock: false,
} satisfies Options;

export function optionsOf(given: Partial<Options>): Options {
  const options = { ...defaults, ...given };
  if (!(Math.min(options.periodTicks, options.bufferMax, options.unansweredMax) >= 1))
    throw new RangeError('periodTicks, bufferMax and unansweredMax must be at least 1');
  return options;
}
