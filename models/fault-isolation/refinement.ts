/**
 * The scopes of exhaustive refinement. Every message may arrive at any time, any number of times,
 * so nothing is resent.
 */
import {
  callsOf,
  type Effect,
  type Event,
  isFree,
  type Protocol,
  type World,
  withoutEffects,
} from 'lockstep/model';
import { byRendezvous } from '../../impl/lib/hash/placements.ts';
import { withStoppedClocks } from '../lib/clocks.ts';
import { oneCrash, reliable } from '../lib/refine-faults.ts';
import { type Cluster, cellsOf, clusterOf, fixed, isWorker, protocolFor } from './cluster.ts';
import { shardingMapping } from './sharding-mapping.ts';
import { contentOf, directoryIn, routesIn } from './views.ts';
import { get, place, poison, put, replace } from './workload.ts';

const small: Cluster = {
  ...fixed,
  poolSize: 1,
  spareCount: 0,
  routerCount: 1,
  clients: ['alice'],
  tenants: ['shop'],
  shardSize: 1,
  capacity: 1,
  retryTicks: Infinity,
  resendTicks: Infinity,
};

type AnyProgram = ReturnType<Protocol['program']>;

/**
 * A world counts its crashes, so a pill that arrives again and again would make the search endless.
 */
function dyingOnce(worker: AnyProgram): AnyProgram {
  return {
    start(self, records, files) {
      const { state } = worker.start(self, [], files);
      return { state: { ...state, hasDied: records.length > 0 }, effects: [] };
    },
    receive(state, message) {
      const step = worker.receive(state, message);
      if (step?.effects[0]?.kind !== 'halt') return step;
      return state.hasDied
        ? undefined
        : { state, effects: [{ kind: 'persist', record: 'died' }, ...step.effects] };
    },
  };
}

interface Reduction {
  /** The types of messages that are never sent, and of those that are never received. */
  readonly lost: readonly string[];
  readonly ignored?: readonly string[];
}

/**
 * The reduction removes what decides nothing in the scope, and would only multiply its states. So
 * does a client's last timeout.
 */
function scope(config: string, cluster: Cluster, { lost, ignored = [] }: Reduction) {
  const whole = protocolFor(cluster);
  const isDropped = (effect: Effect, { retries }: { retries?: number }): boolean =>
    effect.kind === 'send'
      ? lost.includes(effect.message.type)
      : effect.kind === 'setTimer' && retries === 1;
  const program: Protocol['program'] = (node) => {
    const own = withoutEffects(
      isWorker(node) ? dyingOnce(whole.program(node)) : whole.program(node),
      isDropped,
    );
    return {
      ...own,
      receive: (state, message, now) =>
        ignored.includes(message.type) ? undefined : own.receive(state, message, now),
    };
  };
  return {
    config,
    protocol: withStoppedClocks({ ...whole, program }),
    ...reliable,
    worldsMax: 8_000,
  };
}

const isRouted = (world: World, tenant: string): boolean =>
  contentOf(routesIn(world, 'r1')).has(tenant);

/** The second write overwrites the first, or is to another key. */
function migrations(epochMax: number, writesMax: number): (world: World) => readonly Event[] {
  return (world) => {
    const cluster = clusterOf(world);
    const routes = contentOf(directoryIn(world).routes);
    const placements = cluster.tenants
      .filter((tenant) => (routes.get(tenant)?.epoch ?? 0) < epochMax)
      .flatMap((tenant) => cellsOf(cluster).map((cell) => place(tenant, cell)));
    const count = callsOf(world, 'alice');
    const keys =
      count < writesMax && isFree(world, 'alice') && isRouted(world, 'shop')
        ? ['x', 'y'].slice(0, count + 1)
        : [];
    return [...placements, ...keys.map((key) => put('alice', 'shop', `v${count}`, key))];
  };
}

export const migrationScope = {
  ...scope('MCCellsRefine.cfg', small, { lost: ['Learned'] }),
  workload: migrations(2, 2),
};

const returnScope = {
  ...scope('MCCellsRefineReturn.cfg', small, { lost: ['Learned', 'Reply'] }),
  workload: migrations(3, 1),
};

const crashScope = {
  ...scope('MCCellsRefineCrash.cfg', small, { lost: [] }),
  workload: migrations(2, 0),
  ...oneCrash,
  crashable: ['a', 'b', 'r1'],
};

const capacityScope = {
  ...scope(
    'MCCellsRefineCapacity.cfg',
    { ...small, tenants: ['shop', 'blog'] },
    { lost: ['Routes'] },
  ),
  workload: migrations(2, 0),
};

const threeTenantsScope = {
  ...scope(
    'MCCellsRefineCapacityTwo.cfg',
    { ...small, tenants: ['shop', 'blog', 'wiki'], capacity: 2 },
    { lost: ['Routes'] },
  ),
  workload: migrations(1, 0),
};

const oneCell: Cluster = {
  ...small,
  cellCount: 1,
  poolSize: 3,
  shardSize: 2,
  capacity: 2,
  batchMax: 8,
  clients: ['alice', 'bob'],
  tenants: ['evil', 'shop'],
};

/** For each shard of `size` workers, a seed with which the tenant prefers that shard. */
function seedsByShard(
  workers: readonly string[],
  tenant: string,
  size: number,
): ReadonlyMap<string, number> {
  const seeds = [...Array(24).keys()];
  return new Map(
    seeds.map((seed) => [
      byRendezvous(workers, `${seed} ${tenant}`).slice(0, size).toSorted().join(' '),
      seed,
    ]),
  );
}

const assignmentScope = (config: string, cluster: Cluster) => ({
  ...scope(config, cluster, { lost: [], ignored: ['Routes'] }),
  mapping: shardingMapping('a'),
  workload(world: World): readonly Event[] {
    const { workers = [], shards } = directoryIn(world).pools.get('a') ?? {};
    const placements = cluster.tenants
      .filter((tenant) => !shards?.has(tenant))
      .flatMap((tenant) =>
        [...seedsByShard(workers, tenant, cluster.shardSize).values()].map((seed) =>
          place(tenant, 'a', seed),
        ),
      );
    const replaced = cluster.spareCount > 0 ? workers : [];
    return [...placements, ...replaced.map((worker) => replace(worker, 'a4'))];
  },
});

export const placeOn = (tenant: string, pair: string): Event =>
  place(tenant, 'a', seedsByShard(['a1', 'a2', 'a3'], tenant, 2).get(pair));

const neighbours = [placeOn('evil', 'a1 a2'), placeOn('shop', 'a2 a3')];

const poisonScope = {
  ...scope(
    'MCShuffleShardingRefinePoison.cfg',
    { ...oneCell, attemptsMax: 2, retryTicks: 10 },
    { lost: ['Learned', 'Reply'] },
  ),
  mapping: shardingMapping('a'),
  workload: (world: World): readonly Event[] => [
    ...neighbours,
    ...(callsOf(world, 'alice') === 0 && isRouted(world, 'evil') ? [poison('alice', 'evil')] : []),
    ...(callsOf(world, 'bob') === 0 && isRouted(world, 'shop') ? [get('bob', 'shop')] : []),
  ],
};

export const furtherScopes = [
  returnScope,
  crashScope,
  capacityScope,
  threeTenantsScope,
  assignmentScope('MCShuffleShardingRefine.cfg', { ...oneCell, spareCount: 1 }),
  assignmentScope('MCShuffleShardingRefineOverlap.cfg', {
    ...oneCell,
    poolSize: 4,
    shardSize: 3,
    overlapMax: 2,
  }),
  poisonScope,
];
