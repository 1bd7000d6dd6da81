/**
 * Rare evidence, such as one action or the kill of one mutant, must not depend on the seed. So a
 * random check that has found too little goes on in further rounds, each as long as the first,
 * before it is called `vacuous`.
 */

/**
 * The most rounds, the first included. Evidence that half of all rounds miss is then missed by one
 * seed in 256.
 */
export const roundsMax = 8;

/**
 * The seed of a round, counted from 0. The step is large, so that users' seeds 1, 2, 3 share no
 * round.
 */
export function seedOfRound(seed: number, round: number): number {
  return seed + round * 1_000_003;
}

/** The value is arbitrary. A fixed seed keeps passing runs reproducible. */
export const defaultSeed = 2020;

/** A thorough run has this many times the model's histories. */
export const thoroughFactor = 10;
