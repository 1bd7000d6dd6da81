/** Shards and their blast radius by enumeration. This is the definition that the search and the formulas are compared with. */
import { sameData } from 'lockstep/model';
import {
  blastRadius,
  type Fraction,
  lossDistribution,
  type Sharding,
} from '../../impl/fault-isolation/blast-radius.ts';

export function subsets<T>(items: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]];
  return items.flatMap((item, index) =>
    subsets(items.slice(index + 1), size - 1).map((rest) => [item, ...rest]),
  );
}

export const overlap = <T>(one: readonly T[], other: readonly T[]): number =>
  one.filter((item) => other.includes(item)).length;

/** Over all shards of a tenant and all shards of each poison tenant: how often the tenant loses 0, 1, 2, ... workers. */
function lossCounts({ workers, shardSize }: Sharding, poisonTenants: number): readonly number[] {
  const shards = subsets([...Array(workers).keys()], shardSize);
  let outages: readonly (readonly number[])[] = [[]];
  for (let added = 0; added < poisonTenants; added++)
    outages = outages.flatMap((dead) => shards.map((shard) => [...dead, ...shard]));
  const counts: number[] = Array(shardSize + 1).fill(0);
  for (const dead of outages)
    for (const shard of shards)
      counts[overlap(shard, dead)] = (counts[overlap(shard, dead)] ?? 0) + 1;
  return counts;
}

function inLowestTerms(count: number, total: number): Fraction {
  let divisor = total;
  while (count % divisor !== 0 || total % divisor !== 0) divisor--;
  return { numerator: BigInt(count / divisor), denominator: BigInt(total / divisor) };
}

const show = (fractions: readonly Fraction[]): readonly string[] =>
  fractions.map(({ numerator, denominator }) => `${numerator}/${denominator}`);

/** The first case within these bounds in which the formulas differ from the enumeration. */
export function wrongBlastRadius(workersMax: number, poisonMax: number): string | undefined {
  for (let workers = 1; workers <= workersMax; workers++)
    for (let shardSize = 1; shardSize <= workers; shardSize++)
      for (let poisonTenants = 0; poisonTenants <= poisonMax; poisonTenants++) {
        const sharding = { workers, shardSize };
        const counts = lossCounts(sharding, poisonTenants);
        const total = counts.reduce((sum, count) => sum + count);
        const expected = show(
          [...counts, counts[shardSize] as number].map((count) => inLowestTerms(count, total)),
        );
        const found = show([
          ...lossDistribution(sharding, poisonTenants),
          blastRadius(sharding, poisonTenants),
        ]);
        if (!sameData(found, expected))
          return `${workers} workers, shards of ${shardSize}, ${poisonTenants} poison tenants: ${found} instead of ${expected}`;
      }
  return undefined;
}
