/**
 * The settings of random histories: the numbers of cells, workers and routers, the names, and every
 * limit.
 */
import { defineSettings, similarNames } from 'lockstep/model';
import { cellsOf, crashableIn, fixed, protocolFor, routersOf } from './cluster.ts';

const upTo = (count: number): ReadonlySet<number> =>
  new Set(Array.from({ length: count }, (_, index) => index + 1));

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      cellCount: fc.constantFrom(2, 3),
      routerCount: fc.constantFrom(1, 2, 3),
      sharding: fc.constantFrom(
        { poolSize: 1, shardSize: 1, overlapMax: 1 },
        { poolSize: 2, shardSize: 1, overlapMax: 0 },
        { poolSize: 3, shardSize: 2, overlapMax: 1 },
        { poolSize: 4, shardSize: 2, overlapMax: 0 },
        { poolSize: 4, shardSize: 3, overlapMax: 2 },
        { poolSize: 5, shardSize: 3, overlapMax: 1 },
      ),
      spareCount: fc.constantFrom(1, 0),
      capacity: fc.constantFrom(100, 2, 100, 1),
      batchMax: fc.constantFrom(1, 2, 8),
      attemptsMax: fc.constantFrom(7, 3, 1),
      retryTicks: fc.constantFrom(9, 17),
      resendTicks: fc.constantFrom(13, 6),
      tenants: similarNames(fc, 3, { separators: ' ' }),
      keys: similarNames(fc, 3, { separators: ' ' }),
    }),
  scope({ sharding, ...drawn }) {
    const cluster = { ...fixed, ...drawn, ...sharding };
    return {
      protocol: protocolFor(cluster),
      crashable: crashableIn(cluster),
      constants: {
        Cell: new Set(cellsOf(cluster)),
        Router: new Set(routersOf(cluster)),
        Capacity: cluster.capacity,
        Worker: upTo(cluster.poolSize + cluster.spareCount),
        InitialPool: upTo(cluster.poolSize),
        ShardSize: cluster.shardSize,
        MaxOverlap: cluster.overlapMax,
      },
    };
  },
});
