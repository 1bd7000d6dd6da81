/**
 * The mapping of one cell to specs/fault-isolation/ShuffleSharding.tla. Tenants and workers are
 * numbered from 1.
 */
import {
  type ActionOf,
  defineSignature,
  type Mapping,
  type MappingContext,
  type World,
} from 'lockstep/model';
import { cached } from '../lib/cached.ts';
import { cellOf, clusterOf, isWorker, workersOf } from './cluster.ts';
import { directoryIn, trafficIn } from './views.ts';

const spec = defineSignature({
  module: 'ShuffleSharding',
  variables: ['pool', 'shard', 'announced', 'reached', 'down', 'served'],
  actions: {
    Assign: ['t', 'S'],
    Release: ['t'],
    Replace: ['w', 'v'],
    Announce: ['t'],
    Forward: ['t', 'w'],
    Serve: ['t', 'w'],
    Kill: ['w'],
    Crash: ['w'],
    Recover: ['w'],
  },
});
type Action = ActionOf<typeof spec>;

const numberOf = (worker: string): number => Number(worker.slice(1));

function stateOf(world: World, cell: string) {
  const cluster = clusterOf(world);
  const { tenants } = cluster;
  const pool = directoryIn(world).pools.get(cell);
  const { routes, forwarded, executed } = trafficIn(world);
  const own = (workers: readonly string[] = []) =>
    new Set(workers.filter((worker) => cellOf(worker) === cell).map(numberOf));
  const workersIn = (list: typeof forwarded, tenant: string) =>
    own(list.filter((one) => one.tenant === tenant).map(({ worker }) => worker));
  return {
    pool: own(pool?.workers),
    shard: tenants.map((tenant) => own(pool?.shards.get(tenant))),
    announced: tenants.map((tenant) =>
      own(routes.flatMap((route) => (route.tenant === tenant ? route.shard : []))),
    ),
    reached: tenants.map((tenant) => workersIn(forwarded, tenant)),
    down: own(workersOf(cluster, cell).filter((worker) => !world.nodes.get(worker)?.up)),
    served: new Set(
      tenants.flatMap((tenant, index) =>
        index > 0 && workersIn(executed, tenant).size > 0 ? [index + 1] : [],
      ),
    ),
  };
}
type State = ReturnType<typeof stateOf>;

const added = (
  old: ReadonlySet<number> = new Set(),
  now: ReadonlySet<number> = new Set(),
): readonly number[] => [...now].filter((item) => !old.has(item));

function routingActions(old: State, now: State): readonly Action[] {
  const [worker] = added(now.pool, old.pool);
  const [spare] = added(old.pool, now.pool);
  const actions: Action[] = worker === undefined ? [] : [['Replace', worker, spare ?? worker]];
  for (const [index, shard] of now.shard.entries()) {
    const t = index + 1;
    if (shard.size !== old.shard[index]?.size)
      actions.push(shard.size === 0 ? ['Release', t] : ['Assign', t, shard]);
    if (added(old.announced[index], now.announced[index]).length > 0) actions.push(['Announce', t]);
    for (const target of added(old.reached[index], now.reached[index]))
      actions.push(['Forward', t, target]);
  }
  return actions;
}

export function shardingMapping(cell: string): Mapping {
  const abstraction = cached((world: World) => stateOf(world, cell));
  const isOwn = (node: string): boolean => isWorker(node) && cellOf(node) === cell;
  const rule = ({ node, event, effects, before, after }: MappingContext): readonly Action[] => {
    const old = abstraction(before);
    const now = abstraction(after);
    if (!isOwn(node)) return routingActions(old, now);
    if (event.type === 'restart') return [['Recover', numberOf(node)]];
    if (effects.some(({ kind }) => kind === 'halt')) return [['Kill', numberOf(node)]];
    return added(old.served, now.served).map((t) => ['Serve', t, numberOf(node)]);
  };
  return spec.mapping({
    strict: true,
    abstraction,
    actions: {
      deliver: rule,
      input: rule,
      timer: rule,
      restart: rule,
      crash: ({ node }) => (isOwn(node) ? [['Crash', numberOf(node)]] : []),
    },
  });
}
