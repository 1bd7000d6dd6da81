/**
 * The controller's decisions. Each returns the updates of one record, or undefined if it does not
 * apply.
 */
import type { NodeId } from '../protocol.ts';
import { type Change, valueAt } from './change-feed.ts';
import { type Directory, poolOf, type Update } from './directory.ts';
import type { Placement, Route } from './message.ts';
import type { Config } from './options.ts';
import { drawShard, type Shard } from './shuffle-shard.ts';

/**
 * Onboards a tenant, or migrates it. Without `cell` it goes to the emptiest other cell that has
 * room. A secret `seed` keeps a tenant from choosing its neighbours by its name.
 */
export interface Place {
  readonly type: 'place';
  readonly tenant: string;
  readonly cell?: NodeId;
  readonly seed?: number;
  /**
   * The epoch that the tenant is to get, 1 for a new one. With it, a repeated or late command moves
   * no tenant.
   */
  readonly epoch?: number;
}

/**
 * Takes a worker out of service, and puts another one of its cell that is not in service in its
 * place.
 */
export interface Replace {
  readonly type: 'replace';
  readonly worker: NodeId;
  readonly spare: NodeId;
}

type Decision = readonly Update[] | undefined;

function routeChange({ routes }: Directory, entries: Change<Route>['entries']): readonly Update[] {
  return entries.length > 0
    ? [{ type: 'routes', change: { version: routes.version + 1, entries } }]
    : [];
}

/** The shard is also the tenant's share of the cell's capacity.
 *  @spec ShuffleSharding!Assign */
function assign(
  directory: Directory,
  { cell, tenant, seed = 0 }: Place & { cell: NodeId },
  config: Config,
): Update | undefined {
  const pool = poolOf(directory, cell);
  if (pool.shards.size >= config.capacity) return undefined;
  const shard = drawShard(pool, `${seed} ${tenant}`, config);
  return shard && { type: 'shard', cell, tenant, shard };
}

/** @spec Cells!Place */
export function place(directory: Directory, input: Place, config: Config): Decision {
  const { tenant } = input;
  if (directory.moves.has(tenant)) return undefined;
  const { cell: from, epoch } = valueAt(directory.routes, tenant) ?? { cell: null, epoch: 0 };
  if (input.epoch !== undefined && input.epoch !== epoch + 1) return undefined;
  const load = (cell: NodeId): number => poolOf(directory, cell).shards.size;
  const cells = input.cell === undefined ? [...directory.pools.keys()] : [input.cell];
  for (const to of cells
    .filter((cell) => cell !== from)
    .sort((one, other) => load(one) - load(other))) {
    const shard = assign(directory, { ...input, cell: to }, config);
    if (shard !== undefined)
      return [shard, { type: 'move', tenant, move: { from, to, epoch: epoch + 1 } }];
  }
  return undefined;
}

export function isSwitched({ routes }: Directory, { tenant, epoch }: Placement): boolean {
  return valueAt(routes, tenant)?.epoch === epoch;
}

/** @spec Cells!SwitchRoute */
export function switchRoute(directory: Directory, imported: Placement): Decision {
  const { tenant, epoch } = imported;
  const move = directory.moves.get(tenant);
  if (move?.epoch !== epoch || isSwitched(directory, imported)) return undefined;
  const shard = poolOf(directory, move.to).shards.get(tenant) as Shard;
  const change = routeChange(directory, [[tenant, { cell: move.to, epoch, shard }]]);
  return move.from === null ? [...change, { type: 'move', tenant, move: null }] : change;
}

/** @spec ShuffleSharding!Release */
function release(cell: NodeId, tenant: string): Update {
  return { type: 'shard', cell, tenant, shard: null };
}

/** @spec Cells!Finish */
export function finish(directory: Directory, { tenant, epoch }: Placement): Decision {
  const move = directory.moves.get(tenant);
  if (move?.epoch !== epoch) return undefined;
  return [release(move.from as NodeId, tenant), { type: 'move', tenant, move: null }];
}

/** No shard is drawn again, so tenants keep their other workers and their overlaps.
 *  @spec ShuffleSharding!Replace */
export function replace(
  directory: Directory,
  { worker, spare }: Replace,
  config: Config,
): Decision {
  const cell = config.cells.find(({ workers, spares }) => [...workers, ...spares].includes(spare))
    ?.store as NodeId;
  const pool = poolOf(directory, cell);
  if (!pool.workers.includes(worker) || pool.workers.includes(spare)) return undefined;
  const substituted = (nodes: readonly NodeId[]): Shard =>
    nodes.map((node) => (node === worker ? spare : node));
  const shards = [...pool.shards]
    .filter(([, shard]) => shard.includes(worker))
    .map(
      ([tenant, shard]) => ({ type: 'shard', cell, tenant, shard: substituted(shard) }) as const,
    );
  // A migrating tenant has shards in two cells, and a route to one of them.
  const routes = shards.flatMap(({ tenant, shard }) => {
    const route = valueAt(directory.routes, tenant);
    return route?.cell === cell ? [[tenant, { ...route, shard }] as const] : [];
  });
  return [
    { type: 'workers', cell, workers: substituted(pool.workers) },
    ...shards,
    ...routeChange(directory, routes),
  ];
}
