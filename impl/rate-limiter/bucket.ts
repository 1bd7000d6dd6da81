/**
 * The arithmetic of token buckets. A bucket is one number, the time at which it will be full again
 * (GCRA, ITU-T I.371), and a full one need not be stored. Integers prevent drift: a tick has
 * `rate.tokens` parts, and a token costs `rate.ticks` parts.
 */

/** `tokens` in every `ticks`, and at most `burst` at once. */
export interface Rate {
  readonly tokens: number;
  readonly ticks: number;
  readonly burst: number;
}

/** A bucket that was never used, or is not stored. */
export const full = 0;

export function isFull(fullAt: number, now: number, { tokens }: Rate): boolean {
  return fullAt <= now * tokens;
}

/** The whole tokens in the bucket. */
export function tokensIn(fullAt: number, now: number, { tokens, ticks, burst }: Rate): number {
  const missing = Math.max(0, fullAt - now * tokens);
  return burst - Math.ceil(missing / ticks);
}

/** When the bucket will be full after `taken` tokens are removed now. */
export function fullAfter(
  fullAt: number,
  now: number,
  taken: number,
  { tokens, ticks }: Rate,
): number {
  return Math.max(fullAt, now * tokens) + taken * ticks;
}
