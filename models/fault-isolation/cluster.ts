/**
 * The clusters of the model. Cell `a` has the store `a` and the workers `a1`, `a2` and so on. The
 * first tenant may be poison.
 */
import { nodeNames, type Protocol, setupOf, withSetup } from 'lockstep/model';
import { faultIsolation } from '../../impl/fault-isolation/fault-isolation.ts';
import type { Message } from '../../impl/fault-isolation/message.ts';
import type { Limits } from '../../impl/fault-isolation/options.ts';
import { messageReaders } from '../lib/step-io.ts';

export interface Cluster extends Limits {
  readonly cellCount: number;
  readonly poolSize: number;
  readonly spareCount: number;
  readonly routerCount: number;
  readonly clients: readonly string[];
  readonly tenants: readonly string[];
  readonly keys: readonly string[];
}

export const fixed: Cluster = {
  shardSize: 2,
  overlapMax: 1,
  retryTicks: 10,
  resendTicks: 15,
  cellCount: 2,
  poolSize: 3,
  spareCount: 1,
  routerCount: 2,
  clients: ['alice', 'bob'],
  tenants: ['evil', 'shop', 'blog'],
  keys: ['x', 'alice'],
  capacity: 2,
  batchMax: 1,
  attemptsMax: 4,
};

export const isStore = (node: string): boolean => node.length === 1;
export const isWorker = (node: string): boolean => /^[a-c]\d$/.test(node);
export const isRouter = (node: string): boolean => /^r\d$/.test(node);
export const cellOf = (node: string): string => node.charAt(0);

export const cellsOf = ({ cellCount }: Cluster): readonly string[] =>
  ['a', 'b', 'c'].slice(0, cellCount);
export const routersOf = ({ routerCount }: Cluster): readonly string[] =>
  nodeNames('r', routerCount);
export const workersOf = ({ poolSize, spareCount }: Cluster, cell: string): readonly string[] =>
  nodeNames(cell, poolSize + spareCount);

/** Workers have no state, so one of each cell is enough. The others go down only by poison. */
export function crashableIn(cluster: Cluster): readonly string[] {
  return [
    'controller',
    'alice',
    ...routersOf(cluster),
    ...cellsOf(cluster).flatMap((cell) => [cell, `${cell}1`]),
  ];
}

export const { sent, received } = messageReaders<Message>();

export function protocolFor(cluster: Cluster): Protocol {
  const { cellCount, poolSize, spareCount, routerCount, clients, tenants, keys, ...limits } =
    cluster;
  const cells = cellsOf(cluster).map((store) => {
    const nodes = workersOf(cluster, store);
    return { store, workers: nodes.slice(0, poolSize), spares: nodes.slice(poolSize) };
  });
  const nodes = { clients, controller: 'controller', routers: routersOf(cluster), cells };
  return withSetup(faultIsolation({ ...limits, ...nodes }), cluster);
}

export const clusterOf = setupOf<Cluster>;
