/**
 * Slewing: a clock is corrected by running it slightly fast or slow, and never by a step, so it
 * cannot go back. The correction is an offset on the monotonic clock, which moves towards its
 * target by one tick in every `slewOneIn`.
 */

export interface Slew {
  /** At this reading of the monotonic clock the correction was `offset`. */
  readonly since: number;
  readonly offset: number;
  readonly target: number;
}

/**
 * The correction moves at multiples of `slewOneIn`, so frequent changes of the target do not hold
 * it up.
 */
export function offsetAt(slew: Slew, monotonic: number, slewOneIn: number): number {
  const moves = Math.floor(monotonic / slewOneIn) - Math.floor(slew.since / slewOneIn);
  return Math.max(slew.offset - moves, Math.min(slew.offset + moves, slew.target));
}

/** The first target is reached at once, since the clock has not been read yet. */
export function steered(
  slew: Slew | null,
  { target, monotonic }: { readonly target: number; readonly monotonic: number },
  slewOneIn: number,
): Slew {
  const offset = slew === null ? target : offsetAt(slew, monotonic, slewOneIn);
  return { since: monotonic, offset, target };
}
