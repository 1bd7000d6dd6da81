/**
 * The drawn settings of random histories: other quorums, rings, tables with sort keys, and time for
 * tombstone collection.
 */
import {
  callsOf,
  defineSettings,
  type Event,
  freeClients,
  giveUpAfter,
  keyOf,
  lastOperation,
  type NodeId,
  nodeNames,
  openOperations,
  similarNames,
  type World,
} from 'lockstep/model';
import { dynamoStore } from '../../impl/dynamo-store/dynamo-store.ts';
import type { Listing, Operation } from '../../impl/dynamo-store/message.ts';
import { type NodeState, ownersOf, replicaIn } from './layout.ts';
import { replicasOf, watched } from './operations.ts';
import { queried } from './query-mapping.ts';
import { kindMax, usual } from './scopes.ts';
import { anything, get, giveUpEvents, put } from './workload.ts';

export const settings = defineSettings({
  histories: 24,
  draw: (fc) =>
    fc.record({
      cluster: fc.constantFrom(
        { nodes: 2, replicationFactor: 2, readQuorum: 1, writeQuorum: 2 },
        { nodes: 2, replicationFactor: 2, readQuorum: 2, writeQuorum: 1 },
        { nodes: 3, replicationFactor: 3, readQuorum: 1, writeQuorum: 3 },
        { nodes: 4, replicationFactor: 4, readQuorum: 3, writeQuorum: 2 },
        { nodes: 3, replicationFactor: 2, readQuorum: 1, writeQuorum: 2 },
        { nodes: 4, replicationFactor: 3, readQuorum: 2, writeQuorum: 2 },
        { nodes: 4, replicationFactor: 3, readQuorum: 2, writeQuorum: 2 },
        { nodes: 5, replicationFactor: 3, readQuorum: 2, writeQuorum: 3 },
      ),
      load: fc.constantFrom('sparse', 'sparse', 'dense', 'table', 'table', 'table'),
      virtualNodes: fc.constantFrom(1, 16),
      pageMax: fc.constantFrom(1, 2, 100),
      numbersAtOnce: fc.constantFrom(1, 3),
      sorts: similarNames(fc, 3),
    }),
  scope({ cluster: { nodes: count, ...quorums }, load, sorts, ...options }) {
    const { replicationFactor, readQuorum, writeQuorum } = quorums;
    const replicas = nodeNames('n', count);
    const spares = count === replicationFactor ? usual.spares : [];
    // Leaves are large from 1, 2 or 100 entries on.
    const smallLeafMax = options.pageMax - 1;
    // In half of the settings, one item fills a page.
    const pageBytes = options.virtualNodes === 1 ? 1 : 2 ** 22;
    const setting = { ...usual, replicas, spares, smallLeafMax, pageBytes, ...quorums, ...options };
    const loads = { sparse, dense: anything({ callsMax: 8, kindMax }), table: table(sorts) };
    // The specification has one fallback node for its key.
    const workload = count > replicationFactor + 1 ? loads.table : loads[load];
    const toleratesOne = Math.max(readQuorum, writeQuorum) < replicationFactor;
    return {
      protocol: dynamoStore(setting),
      workload,
      eventsMax: workload === loads.table ? 320 : 220,
      crashable: [...replicas, ...spares],
      survives: toleratesOne ? replicas.map((replica) => [replica]) : [],
      constants: {
        Replica: new Set(ownersOf(setting, watched)),
        'RangeQuery!Replica': new Set(ownersOf(setting, queried)),
        ReadQuorum: readQuorum,
        WriteQuorum: writeQuorum,
      },
    };
  },
});

/**
 * One call at a time, and only while the replicas are at rest or their floors differ. A dense load
 * keeps the Merkle roots apart, so that no floor rises before the history ends.
 */
function sparse(world: World): readonly Event[] {
  const { history, nodes } = world;
  if (history.length >= kindMax || openOperations(world).length > 0) return [];
  const owners = replicasOf(world);
  const replicas = owners.flatMap(
    (name) => replicaIn(nodes.get(name)?.state as NodeState | undefined, owners) ?? [],
  );
  const floors = new Set(replicas.map(({ floor }) => keyOf(floor)));
  if (floors.size === 1 && replicas.some(({ behind }) => behind.length > 0)) return [];
  const value = `alice ${history.length + 1}`;
  return [
    put('alice', null),
    put('alice', null, { strong: true }),
    put('alice', value),
    put('alice', value),
    get('alice'),
  ];
}

/**
 * Items of two partitions. The key and the sort keys of the second concatenate to those of the
 * first.
 */
export function table(sorts: readonly string[], callsMax = 8) {
  return (world: World): readonly Event[] => {
    const free = freeClients(world, callsMax);
    const node = free[world.history.length % Math.max(1, free.length)];
    const operations = node === undefined ? [] : tableOperations(world, node, sorts);
    const calls = operations.map((operation) => ({ type: 'call', node, operation }) as Event);
    return [...calls, ...giveUpAfter(world, giveUpEvents)];
  };
}

function tableOperations(
  world: World,
  client: NodeId,
  sorts: readonly string[],
): readonly Operation[] {
  const key = queried;
  const turn = world.history.length;
  const sortAt = (offset: number) => sorts[(turn + offset) % sorts.length] as string;
  const sort = sortAt(0);
  const value = `${client} ${callsOf(world, client) + 1}`;
  const writes: readonly Operation[] = [
    { type: 'put', key, sort, value },
    { type: 'put', key, sort, value, strong: true },
    { type: 'put', key, sort, value: null, strong: true },
  ];
  if (turn < sorts.length) return writes;
  const last = lastOperation(world.history, client)?.outcome;
  const listing = (last?.type === 'ok' ? last.output : null) as Partial<Listing> | null;
  const { sort: read = sort, context = {} } = listing?.items?.[0] ?? {};
  const strong = turn % 3 > 0;
  return [
    ...writes,
    { type: 'put', key, sort: read, value, context },
    { type: 'put', key: `${key}${sort.slice(0, 1)}`, sort: sort.slice(1), value, strong },
    { type: 'get', key, sort, strong },
    { type: 'query', key },
    { type: 'query', key, strong: true },
    { type: 'query', key, limit: 1, strong },
    { type: 'query', key, from: listing?.next ?? sort, limit: 2, strong },
    { type: 'query', key, to: sortAt(1), strong },
  ];
}
