/** Pseudorandom numbers that a seed determines. */

/**
 * A generator of numbers from 0 to below 1 (mulberry32). It is good enough to choose elements, and
 * the same on every machine. It starts after the first `skipped` numbers.
 */
export function seededRandom(seed: number, skipped = 0): () => number {
  let state = ((seed | 0) + Math.imul(skipped, 0x6d2b79f5)) | 0;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 4294967296;
  };
}
