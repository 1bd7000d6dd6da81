/**
 * Credit-based flow control between a sender and the next stage. Each request costs a credit, and
 * the receiver grants as many as it has free capacity. Crashes and broken connections lose credits,
 * so a sender that has had none for a while starts a new epoch. Credits of older epochs are void,
 * and the receiver grants new ones.
 */

/**
 * The credits that a sender holds, or those that a receiver has granted and not yet got back with a
 * request.
 */
export interface Credits {
  /** The epoch. */
  readonly life: number;
  readonly count: number;
}

/** A receiver's credits before the first `Hello`. */
export const noCredits: Credits = { life: 0, count: 0 };

/** The sender starts a new epoch. This is safe even if no credit was lost.
 *  @spec Backpressure!Renew */
export function renew(life: number): Credits {
  return { life: life + 1, count: 0 };
}

/** The sender receives credits, and ignores those of another epoch.
 *  @spec Backpressure!Earn */
export function earn(held: Credits, { life, count }: Credits): Credits {
  return life === held.life ? { life, count: held.count + count } : held;
}

/** Returns undefined if the sender has no credit.
 *  @spec Backpressure!Spend */
export function spend({ life, count }: Credits): Credits | undefined {
  return count > 0 ? { life, count: count - 1 } : undefined;
}

/** The receiver learns of a new epoch, in which it has granted nothing yet.
 *  @spec Backpressure!Greet */
export function greet(life: number): Credits {
  return { life, count: 0 };
}

/**
 * The further credits that `capacity` allows. Returns undefined if there are none, or if no epoch
 * is known.
 *  @spec Backpressure!Grant
 */
export function grant({ life, count }: Credits, capacity: number): Credits | undefined {
  return life > 0 && capacity > count ? { life, count: capacity - count } : undefined;
}

/**
 * A request returns a credit. After a crash the receiver may not know that credit, but the crash
 * has freed its capacity.
 *  @spec Backpressure!Take
 */
export function take({ life, count }: Credits): Credits {
  return { life, count: Math.max(0, count - 1) };
}
