/**
 * The workload: tenants read and write, while the operator onboards and migrates them and replaces
 * workers.
 */
import {
  call,
  checkLinearizable,
  type Event,
  freeClients,
  input,
  openOperations,
  played,
  sameData,
  toHistory,
  type World,
  work,
} from 'lockstep/model';
import type { Operation } from '../../impl/fault-isolation/message.ts';
import { cellsOf, clusterOf, routersOf, workersOf } from './cluster.ts';
import { tenantStores } from './tenant-stores.ts';
import { contentOf, directoryIn, replicasIn, routesIn } from './views.ts';

export const place = (tenant: string, cell?: string, seed?: number): Event =>
  input('controller', {
    type: 'place',
    tenant,
    ...(cell === undefined ? {} : { cell }),
    ...(seed === undefined ? {} : { seed }),
  });
export const replace = (worker: string, spare: string): Event =>
  input('controller', { type: 'replace', worker, spare });
export const put = (client: string, tenant: string, value: string | null, key = 'x'): Event =>
  call(client, { type: 'put', tenant, key, value });
export const get = (client: string, tenant: string, key = 'x'): Event =>
  call(client, { type: 'get', tenant, key });
export const poison = (client: string, tenant: string): Event =>
  call(client, { type: 'get', tenant, key: 'x', isPoison: true });

/**
 * Most operations go to one tenant, so that they meet its migrations. Every written value is
 * distinct.
 */
export function calls(
  world: World,
  tenants: readonly string[],
  callsMax: number,
): readonly Event[] {
  const turn = world.history.length;
  const { keys } = clusterOf(world);
  const tenant = tenants[turn % 3 === 2 ? turn % tenants.length : 0];
  const key = keys[(turn >> 1) % keys.length] as string;
  const clients = freeClients(world, callsMax);
  if (tenant === undefined || clients.length === 0) return [];
  const last = world.history
    .map(({ operation }) => operation as Operation)
    .findLast(
      (operation) =>
        operation.type === 'put' && operation.tenant === tenant && operation.key === key,
    );
  const operations: readonly Operation[] = [
    { type: 'put', tenant, key, value: [`v${turn}`, turn, `v${turn}`, null][turn % 4] ?? null },
    {
      type: 'cas',
      tenant,
      key,
      from: last?.type === 'put' ? last.value : null,
      to: turn % 5 === 4 ? null : `c${turn}`,
    },
    { type: 'get', tenant, key },
  ];
  return clients.flatMap((client) => operations.map((operation) => call(client, operation)));
}

/** Migrations and replacements keep pace with the calls. Some of the inputs must be refused. */
function operator(world: World): readonly Event[] {
  const cluster = clusterOf(world);
  const directory = directoryIn(world);
  const routes = contentOf(directory.routes);
  const turn = world.history.length;
  const cell = cellsOf(cluster)[turn % cluster.cellCount] as string;
  const placements = cluster.tenants
    .filter((tenant, index) => (routes.get(tenant)?.epoch ?? 0) * (index === 1 ? 2 : 5) <= turn)
    .flatMap((tenant) => [place(tenant), place(tenant, cell, turn)]);
  const epochs = [...routes.values()].reduce((sum, { epoch }) => sum + epoch, 0);
  const workers = workersOf(cluster, cell);
  const worker = workers[(turn >> 1) % workers.length] as string;
  const mayReplace = turn % 3 === 1 && directory.routes.version - epochs < 2;
  return [
    ...placements,
    ...(mayReplace ? [...workers, 'b1'].map((spare) => replace(worker, spare)) : []),
  ];
}

export function anything(world: World): readonly Event[] {
  const [evil = '', ...others] = clusterOf(world).tenants;
  const routes = contentOf(directoryIn(world).routes);
  const placed = [...others, evil].filter((tenant) => routes.has(tenant));
  const isPoisonDue = routes.has(evil) && world.history.length % 5 === 3;
  const pills = isPoisonDue ? freeClients(world, 7).map((client) => poison(client, evil)) : [];
  return [...calls(world, placed, 7), ...pills, ...operator(world)];
}

/**
 * Describes what differs from the route table: a move, a router's copy, a shard or a stored tenant.
 */
export function unfinishedWork(world: World): string | undefined {
  const cluster = clusterOf(world);
  const { routes, moves, pools } = directoryIn(world);
  if (moves.size > 0) return 'a migration does not end';
  const table = contentOf(routes);
  const stale = routersOf(cluster).find(
    (router) => !sameData(contentOf(routesIn(world, router)), table),
  );
  if (stale !== undefined) return `${stale} has stale routes`;
  for (const [cell, { shards }] of pools) {
    const expected = new Map(
      [...table]
        .filter(([, route]) => route.cell === cell)
        .map(([tenant, { shard }]) => [tenant, shard]),
    );
    if (!sameData(new Map(shards), expected))
      return `the shards of cell ${cell} differ from the routes`;
    for (const [tenant, { status, rows }] of replicasIn(world, cell))
      if (
        expected.has(tenant) ? status !== 'active' : status !== 'absent' || rows.versions.size > 0
      )
        return `tenant ${tenant} is ${status} in cell ${cell}`;
  }
  return undefined;
}

function readBack(world: World): string | undefined {
  let now = world;
  for (const tenant of contentOf(directoryIn(world).routes).keys())
    for (const key of clusterOf(world).keys) {
      const run = played(now, [get('bob', tenant, key), work(...world.protocol.nodes)]);
      if (typeof run === 'string' || run.world.history.at(-1)?.outcome?.type !== 'ok')
        return `tenant ${tenant} is not served`;
      now = run.world;
    }
  const { verdict } = checkLinearizable(toHistory(now.history) as never, tenantStores);
  return verdict === 'violation' ? 'the final reads do not match the history' : undefined;
}

export function settled(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  if ([...world.nodes.values()].some(({ up }) => !up)) return undefined;
  return unfinishedWork(world) ?? readBack(world);
}
