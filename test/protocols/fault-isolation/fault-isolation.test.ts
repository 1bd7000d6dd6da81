/**
 * The exact blast radius against enumeration and against a running cell, the search for a shard,
 * and the options.
 */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { played, work } from '../../../harness/conformance/model/moves.ts';
import { nodeNames, timer, tryInput } from '../../../harness/model-api.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import {
  blastRadius,
  combinations,
  lossDistribution,
  type Sharding,
} from '../../../impl/fault-isolation/blast-radius.ts';
import { faultIsolation } from '../../../impl/fault-isolation/fault-isolation.ts';
import { drawShard } from '../../../impl/fault-isolation/shuffle-shard.ts';
import { fixed, protocolFor } from '../../../models/fault-isolation/cluster.ts';
import { get, place, poison } from '../../../models/fault-isolation/workload.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';

function subsets<T>(items: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]];
  return items.flatMap((item, index) =>
    subsets(items.slice(index + 1), size - 1).map((rest) => [item, ...rest]),
  );
}

const overlap = <T>(one: readonly T[], other: readonly T[]): number =>
  one.filter((item) => other.includes(item)).length;

/**
 * Over all shards of a tenant and all shards of each poison tenant: how often the tenant loses 0,
 * 1, 2, ... workers.
 */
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

test.each([
  [3, 3, 0],
  [5, 1, 3],
  [5, 2, 3],
  [6, 4, 1],
  [7, 3, 2],
])(
  'the formulas equal the enumeration of %d workers, shards of %d and %d poison tenants',
  (workers, shardSize, poisonTenants) => {
    const counts = lossCounts({ workers, shardSize }, poisonTenants);
    const total = BigInt(counts.reduce((sum, count) => sum + count));
    const fractions = lossDistribution({ workers, shardSize }, poisonTenants);
    expect(fractions.map((one) => Number((one.numerator * total) / one.denominator))).toEqual(
      counts,
    );
  },
);

test('the figures are exact beyond the range of a double', () => {
  expect(blastRadius({ workers: 8, shardSize: 2 }, 1)).toEqual({ numerator: 1n, denominator: 28n });
  expect(blastRadius({ workers: 2048, shardSize: 4 }, 1).denominator).toBe(730_862_190_080n);
  expect(combinations(100, 50)).toBe(100_891_344_545_564_193_334_812_497_256n);
  const total = combinations(100, 5) ** 20n;
  const parts = lossDistribution({ workers: 100, shardSize: 5 }, 20).map(
    ({ numerator, denominator }) => (numerator * total) / denominator,
  );
  expect(parts.reduce((sum, part) => sum + part)).toBe(total);
});

test.each([
  [4, 5, 1],
  [4, 0, 1],
  [4.5, 2, 1],
  [4, 2, -1],
])(
  '%d workers, shards of %d and %d poison tenants are refused',
  (workers, shardSize, poisonTenants) => {
    expect(() => blastRadius({ workers, shardSize }, poisonTenants)).toThrow('must be whole');
  },
);

test('the search finds a shard exactly if one fits', () => {
  const workers = nodeNames('w', 7);
  const cases = fc.integer({ min: 1, max: 4 }).chain((shardSize) =>
    fc.record({
      shardSize: fc.constant(shardSize),
      overlapMax: fc.nat(shardSize),
      existing: fc.array(fc.constantFrom(...subsets(workers, shardSize)), { maxLength: 8 }),
      key: fc.string(),
    }),
  );
  const property = fc.property(cases, ({ existing, key, ...limits }) => {
    const fitting = subsets(workers, limits.shardSize).filter((shard) =>
      existing.every((other) => overlap(shard, other) <= limits.overlapMax),
    );
    const found = drawShard(
      { workers, shards: new Map(existing.map((shard, index) => [`${index}`, shard])) },
      key,
      limits,
    );
    expect(fitting.length === 0 ? [undefined] : fitting).toContainEqual(found?.toSorted());
  });
  fc.assert(property, { seed: 1, numRuns: 200 });
});

test('without a limit on the overlap, shards are about uniform, as the formulas assume', () => {
  const pool = { workers: nodeNames('w', 5), shards: new Map() };
  const drawn = nodeNames('tenant', 3000).map((key) =>
    drawShard(pool, key, { shardSize: 2, overlapMax: 2 })?.toSorted().join(),
  );
  const counts = subsets(pool.workers, 2).map(
    (shard) => drawn.filter((one) => one === shard.join()).length,
  );
  // Each count is 300 on average, with a standard deviation of 16.
  expect(counts.filter((count) => Math.abs(count - 300) > 65)).toEqual([]);
});

/** Plays the event. An open call is retried until it ends, and no worker restarts. */
function after(world: World, event: Event): World {
  const now = (played(world, [event, work(...world.protocol.nodes)]) as { world: World }).world;
  return now.nodes.get('alice')?.timers.has('retry')
    ? after(now, { type: 'timer', node: 'alice', timer: 'retry' })
    : now;
}

test.each([1, 2])(
  'in a running cell with every possible shard, %d poison tenants take down the predicted share',
  (count) => {
    const sharding = { workers: 4, shardSize: 2 };
    const tenants = nodeNames('t', Number(combinations(4, 2)));
    const protocol = protocolFor({
      ...fixed,
      cellCount: 1,
      poolSize: 4,
      capacity: 100,
      routerCount: 1,
      attemptsMax: 2,
    });
    const full = tenants.reduce(
      (world, tenant) => after(world, place(tenant)),
      createWorld(protocol, {}),
    );
    const attacks = tenants.flatMap((one) =>
      count === 1 ? [[one]] : tenants.map((other) => [one, other]),
    );
    const outcomes = attacks.flatMap((attack) => {
      const poisoned = attack.reduce(
        (world, tenant) => after(world, poison('alice', tenant)),
        full,
      );
      return tenants.map(
        (tenant) => after(poisoned, get('alice', tenant)).history.at(-1)?.outcome?.type,
      );
    });
    const { numerator, denominator } = blastRadius(sharding, count);
    expect(BigInt(outcomes.filter((type) => type !== 'ok').length) * denominator).toBe(
      BigInt(outcomes.length) * numerator,
    );
  },
);

const cell = { store: 'a', workers: ['a1', 'a2'], spares: [] };

test.each([
  [{ shardSize: 3 }, 'fewer workers than a shard'],
  [{ overlapMax: 3 }, 'overlapMax must be'],
  [{ routers: [] }, 'the number of routers must be'],
  [{ attemptsMax: Infinity }, 'must be finite'],
  [{ clients: ['a1'] }, 'the same name'],
  [{ shardSize: 8, cells: [{ ...cell, workers: nodeNames('w', 40) }] }, 'possible shards'],
  [{ capacity: 0 }, 'capacity must be a whole number'],
])('the options %# are refused', (options, message) => {
  const nodes = { controller: 'controller', routers: ['r1'], cells: [cell], clients: ['alice'] };
  expect(() => faultIsolation({ ...nodes, ...options })).toThrow(message);
});

test('a repeated onboarding moves no tenant, and a client with one attempt changes its router', () => {
  const protocol = protocolFor({ ...fixed, attemptsMax: 1 });
  const onboard = tryInput('controller', { type: 'place', tenant: 'shop', epoch: 1 });
  const moves = [onboard, work(...protocol.nodes), get('alice', 'shop'), timer('alice', 'retry')];
  const { world } = playedOrThrow(createWorld(protocol), moves);
  expect(onboard(world)).toEqual([]);
  expect(world.nodes.get('alice')?.state).toMatchObject({ router: 'r2' });
});
