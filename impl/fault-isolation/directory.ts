/**
 * The controller's durable state: the workers and shards of each cell, the route table, and the
 * placements in progress.
 */
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import type { NodeId } from '../protocol.ts';
import { type Change, changesAfter, emptyFeed, type Feed, withChange } from './change-feed.ts';
import type { Route } from './message.ts';
import type { Cell } from './options.ts';
import type { Pool, Shard } from './shuffle-shard.ts';

export interface Move {
  /** Null for a new tenant. */
  readonly from: NodeId | null;
  readonly to: NodeId;
  readonly epoch: number;
}

export interface Directory {
  readonly pools: ReadonlyMap<NodeId, Pool>;
  readonly routes: Feed<Route>;
  readonly moves: ReadonlyMap<string, Move>;
}

/** Null removes a shard or a move. A record is a list of updates, which take effect together. */
export type Update =
  | { readonly type: 'workers'; readonly cell: NodeId; readonly workers: readonly NodeId[] }
  | {
      readonly type: 'shard';
      readonly cell: NodeId;
      readonly tenant: string;
      readonly shard: Shard | null;
    }
  | { readonly type: 'move'; readonly tenant: string; readonly move: Move | null }
  | { readonly type: 'routes'; readonly change: Change<Route> };

export const poolOf = ({ pools }: Directory, cell: NodeId): Pool => pools.get(cell) as Pool;

function assigned<T>(
  map: ReadonlyMap<string, T>,
  key: string,
  value: T | null,
): ReadonlyMap<string, T> {
  return value === null ? without(map, key) : withEntry(map, key, value);
}

export function withUpdate(directory: Directory, update: Update): Directory {
  if (update.type === 'routes')
    return { ...directory, routes: withChange(directory.routes, update.change) };
  if (update.type === 'move')
    return { ...directory, moves: assigned(directory.moves, update.tenant, update.move) };
  const pool = poolOf(directory, update.cell);
  const next =
    update.type === 'workers'
      ? { ...pool, workers: update.workers }
      : { ...pool, shards: assigned(pool.shards, update.tenant, update.shard) };
  return { ...directory, pools: new Map(directory.pools).set(update.cell, next) };
}

export function restore(
  cells: readonly Cell[],
  records: readonly (readonly Update[])[],
): Directory {
  const pools = new Map<NodeId, Pool>(
    cells.map(({ store, workers }) => [store, { workers, shards: new Map() }]),
  );
  return records.flat().reduce(withUpdate, { pools, routes: emptyFeed, moves: new Map() });
}

/** The updates that rebuild the directory. */
export function updatesOf({ pools, routes, moves }: Directory): readonly Update[] {
  return [
    ...[...pools].flatMap(([cell, { workers, shards }]): Update[] => [
      { type: 'workers', cell, workers },
      ...[...shards].map(([tenant, shard]): Update => ({ type: 'shard', cell, tenant, shard })),
    ]),
    ...[...moves].map(([tenant, move]): Update => ({ type: 'move', tenant, move })),
    ...changesAfter(routes, 0).map((change): Update => ({ type: 'routes', change })),
  ];
}
