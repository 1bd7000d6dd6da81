/** A cluster under test: its options, the keys of its workload, and how to read its nodes. */
import {
  type NodeId,
  nodeNames,
  type Protocol,
  setupOf,
  type World,
  withSetup,
} from 'lockstep/model';
import type { Leader } from '../../impl/newsql/leader.ts';
import { type NewSqlOptions, newsql, type Replicate } from '../../impl/newsql/newsql.ts';
import type { Shard } from '../../impl/newsql/options.ts';
import type { ShardState } from '../../impl/newsql/shard-state.ts';
import { type Hosted, replicaOf } from '../../impl/raft/embedded-server.ts';
import { observedClient, observedHost } from './history-variables.ts';
import { quiescingRaft } from './quiescence.ts';

export interface Layout {
  readonly options: NewSqlOptions & { readonly [Name in Duration]: number };
  /** In order. Every shard but the first begins at one of them. */
  readonly keys: readonly string[];
  /** A history has either appends or writes, as its checker needs. */
  readonly kind: 'append' | 'write';
}

type Duration = 'retryTicks' | 'resendTicks' | 'timeoutTicks';

/** Shards `a`, `b` and so on, with these first keys and numbers of replicas. */
export function shardsOf(firstKeys: readonly string[], replicas: readonly number[]): Shard[] {
  return ['', ...firstKeys].map((from, index) => ({
    from,
    servers: nodeNames('abc'[index] as string, replicas[index] as number),
  }));
}

export const replayed: Layout = {
  keys: ['w', 'x', 'y', 'z'],
  kind: 'append',
  options: {
    shards: shardsOf(['y'], [3, 3]),
    clients: ['alice', 'bob', 'carol'],
    clock: { timeServers: ['t1'], errorTicks: 3, driftOneIn: 50, pollTicks: 90, pollRetryTicks: 9 },
    raft: {
      segmentFrames: 12,
      frameBytes: 512,
      snapshotEntries: 5,
      keptEntries: 2,
      heartbeatTicks: 10,
    },
    retryTicks: 31,
    resendTicks: 17,
    timeoutTicks: 70,
    versionsMax: 3,
  },
};

export const layoutOf = setupOf<Layout>;

/** The protocol with the history variables that the mapping reads. */
export function observed(layout: Layout, replicate: Replicate = quiescingRaft): Protocol {
  const protocol = newsql(layout.options, (machine, host, options) =>
    replicate(machine, observedHost(host), options),
  );
  const client = observedClient(protocol.program(protocol.clients[0] as NodeId));
  const program = (node: NodeId) =>
    protocol.clients.includes(node) ? client : protocol.program(node);
  return withSetup({ ...protocol, program }, layout);
}

/** A server of a shard, on Raft or on the ideal log of refinement. */
export type Server = Hosted<Leader | null> | { readonly host: Leader | null; state: ShardState };

export const isServer = (state: unknown): state is Server =>
  typeof state === 'object' && state !== null && 'host' in state;

export function shardStateOf(server: Server): ShardState {
  return 'raft' in server ? replicaOf<ShardState>(server.raft).state : server.state;
}

export interface Leading {
  readonly node: NodeId;
  readonly leader: Leader;
  readonly state: ShardState;
}

/** The servers that take themselves for leaders. */
export function leadersOf(nodes: readonly NodeId[], stateOf: (node: NodeId) => unknown): Leading[] {
  return nodes.flatMap((node) => {
    const server = stateOf(node);
    if (!isServer(server) || server.host === null) return [];
    return [{ node, leader: server.host, state: shardStateOf(server) }];
  });
}

export function leadersIn({ protocol, nodes }: World): readonly Leading[] {
  return leadersOf(protocol.nodes, (node) => nodes.get(node)?.state);
}
