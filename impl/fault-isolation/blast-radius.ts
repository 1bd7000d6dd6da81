/**
 * The exact blast radius of shuffle sharding, for shards that are drawn uniformly and
 * independently. All arithmetic is on big integers. Arguments are whole numbers, with `shardSize`
 * from 1 to `workers`; others throw RangeError.
 */

export interface Sharding {
  readonly workers: number;
  readonly shardSize: number;
}

/** In lowest terms. */
export interface Fraction {
  readonly numerator: bigint;
  readonly denominator: bigint;
}

/** The number of ways to choose `chosen` of `total` items; 0 if there are too few. */
export function combinations(total: number, chosen: number): bigint {
  if (chosen > total) return 0n;
  let count = 1n;
  for (let taken = 0; taken < chosen; taken++)
    count = (count * BigInt(total - taken)) / BigInt(taken + 1);
  return count;
}

function fraction(numerator: bigint, denominator: bigint): Fraction {
  let divisor = denominator;
  let rest = numerator;
  while (rest > 0n) [divisor, rest] = [rest, divisor % rest];
  return { numerator: numerator / divisor, denominator: denominator / divisor };
}

/**
 * For each number from 0 to `shardSize`, the probability that a tenant loses exactly that many
 * workers to the poison tenants.
 *
 * A poison shard avoids `m` given workers with probability C(workers - m, shardSize) / C(workers,
 * shardSize). Inclusion-exclusion over the lost workers turns that into the probability that
 * exactly the others are avoided by all poison shards.
 */
export function lossDistribution(
  { workers, shardSize }: Sharding,
  poisonTenants: number,
): readonly Fraction[] {
  if (
    ![workers, shardSize, poisonTenants].every(Number.isSafeInteger) ||
    shardSize < 1 ||
    shardSize > workers ||
    poisonTenants < 0
  )
    throw new RangeError(
      'the numbers must be whole, with a shard size from 1 to the number of workers',
    );
  const avoiding = (count: number): bigint =>
    combinations(workers - count, shardSize) ** BigInt(poisonTenants);
  return Array.from({ length: shardSize + 1 }, (_, lost) => {
    let ways = 0n;
    for (let spared = 0; spared <= lost; spared++)
      ways +=
        (-1n) ** BigInt(spared) * combinations(lost, spared) * avoiding(shardSize - lost + spared);
    return fraction(combinations(shardSize, lost) * ways, avoiding(0));
  });
}

/**
 * The expected share of the other tenants that lose every worker. For one poison tenant it is 1 /
 * C(workers, shardSize).
 */
export function blastRadius(sharding: Sharding, poisonTenants: number): Fraction {
  return lossDistribution(sharding, poisonTenants)[sharding.shardSize] as Fraction;
}
