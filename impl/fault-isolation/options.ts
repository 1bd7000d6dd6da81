/** The nodes, sizes and timeouts of a service in cells. */
import { checkPositive } from '../lib/validation/options.ts';
import type { NodeId } from '../protocol.ts';
import { combinations } from './blast-radius.ts';

/** A cell goes by the name of its store. */
export interface Cell {
  readonly store: NodeId;
  readonly workers: readonly NodeId[];
  /** Further workers, which get no requests until they replace one. */
  readonly spares: readonly NodeId[];
}

export interface Nodes {
  readonly controller: NodeId;
  readonly routers: readonly NodeId[];
  readonly cells: readonly Cell[];
  readonly clients: readonly NodeId[];
}

export interface Limits {
  /** The workers of a tenant; default 2. */
  readonly shardSize: number;
  /**
   * How many workers two tenants may share; default 1. With `shardSize`, shards are independent and
   * may coincide.
   */
  readonly overlapMax: number;
  /** The tenants that a cell may hold; default 100. */
  readonly capacity: number;
  /** The writes or route changes in one message; default 8. */
  readonly batchMax: number;
  /** How often a client sends a request, and how long it waits each time; default 12 and 10. */
  readonly attemptsMax: number;
  readonly retryTicks: number;
  /** How often the controller repeats what is not acknowledged; default 15. */
  readonly resendTicks: number;
}

export type Config = Nodes & Limits;

const defaults: Limits = {
  shardSize: 2,
  overlapMax: 1,
  capacity: 100,
  batchMax: 8,
  attemptsMax: 12,
  retryTicks: 10,
  resendTicks: 15,
};

/** The search for a shard may have to visit every combination. */
const combinationsMax = 1_000_000n;

/** Throws RangeError if the options describe no valid service. */
export function configOf(options: Nodes & Partial<Limits>): Config {
  const config = { ...defaults, ...options };
  const { controller, routers, cells, clients, overlapMax, ...limits } = config;
  checkPositive({
    ...limits,
    'the number of routers': routers.length,
    'the number of cells': cells.length,
  });
  const { shardSize, attemptsMax } = limits;
  if (!Number.isFinite(attemptsMax)) throw new RangeError('attemptsMax must be finite');
  if (!Number.isInteger(overlapMax) || overlapMax < 0 || overlapMax > shardSize)
    throw new RangeError('overlapMax must be a whole number from 0 to shardSize');
  for (const { store, workers } of cells) {
    if (workers.length < shardSize)
      throw new RangeError(`cell ${store} has fewer workers than a shard of shardSize`);
    if (combinations(workers.length, shardSize) > combinationsMax)
      throw new RangeError(
        `cell ${store} has more than ${combinationsMax} possible shards of shardSize`,
      );
  }
  const names = [
    controller,
    ...routers,
    ...clients,
    ...cells.flatMap(({ store, workers, spares }) => [store, ...workers, ...spares]),
  ];
  if (new Set(names).size < names.length) throw new RangeError('two nodes have the same name');
  return config;
}
