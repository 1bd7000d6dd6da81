/**
 * The workload: puts, appends, compare-and-set and reads on two keys. Also the condition that must
 * hold once the faults have stopped.
 */
import {
  call,
  callsOf,
  type Event,
  type FinishedRun,
  type KvInput,
  type NodeId,
  openOperation,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { lastIndex, others, type Server } from '../../impl/raft/server.ts';
import { transfer } from './moves.ts';
import { settingOf } from './scopes.ts';

export function workload(
  operations: (client: NodeId, calls: number) => readonly KvInput[],
  callsMax: number,
): (world: World) => readonly Event[] {
  return (world) =>
    world.protocol.clients.flatMap((node): readonly Event[] => {
      const calls = callsOf(world, node);
      if (calls >= callsMax || openOperation(world, node) !== undefined) return [];
      return operations(node, calls).map((operation) => ({ type: 'call', node, operation }));
    });
}

/** Once every client has ended `callsMax` calls, the first one makes these reads in turn. */
export function readBack(world: World, callsMax: number, reads: readonly object[]): Event[] {
  const { clients } = world.protocol;
  const isOver = clients.every((client) => callsOf(world, client) >= callsMax);
  if (!isOver || openOperations(world).length > 0) return [];
  const reader = clients[0] as NodeId;
  const next = reads[callsOf(world, reader) - callsMax];
  return next === undefined ? [] : [call(reader, next)];
}

/**
 * Leadership transfers. By default a leader gets one only after it has logged a command in its
 * term.
 */
export function transfers(
  { nodes }: World,
  isDue: (leader: Server) => boolean = hasWritten,
): readonly Event[] {
  return [...nodes].flatMap(([node, { state }]) => {
    const server = (state as Node | undefined)?.server;
    if (server?.role !== 'Leader' || server.transferee !== null || !isDue(server)) return [];
    return others(server).map((target) => transfer(node, target));
  });
}

function hasWritten({ log, currentTerm }: Server): boolean {
  return log.some(({ term, command }) => term === currentTerm && command !== 'NoOp');
}

/** Each written value names its client and its call. */
export function anything(client: NodeId, calls: number): readonly KvInput[] {
  const mark = `${client.slice(1)}${'abcdefgh'[calls] ?? 'z'}`;
  const key = calls % 3 === 2 ? 'y' : 'x';
  return [
    { type: 'get', key },
    { type: 'append', key, value: mark },
    { type: 'put', key, value: mark },
    { type: 'cas', key, from: calls === 0 ? null : `1${'abcdefgh'[calls - 1] ?? 'z'}`, to: mark },
    { type: 'get', key: 'x' },
  ];
}

/** The same on two other keys, and deletes. */
export function withDeletes(keys: readonly string[]): typeof anything {
  return (client, calls) => {
    const all: readonly KvInput[] = [
      ...anything(client, calls),
      { type: 'put', key: 'x', value: null },
    ];
    return all.map((operation) => ({ ...operation, key: keys[operation.key === 'x' ? 0 : 1]! }));
  };
}

/**
 * A node that is kept down while the run settles. One that halts is restarted again and again
 * instead.
 */
function staysDown({ world, steps }: FinishedRun, name: NodeId): boolean {
  if (world.nodes.get(name)?.up !== false) return false;
  const { event, effects } = steps.findLast(({ node }) => node === name) ?? {};
  return event?.type !== 'restart' || !effects?.some(({ kind }) => kind === 'halt');
}

/** All servers follow one leader and have applied its whole log, and no client waits. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const servers = settingOf(world).servers.filter((name) => !staysDown(run, name));
  const nodes = servers.map((name) => world.nodes.get(name)?.state as Node | undefined);
  const down = servers.find((_, i) => nodes[i]?.mode !== 'running');
  if (down !== undefined) return `${down} does not run`;
  const all = nodes.map((node) => (node as Node).server);
  const leaders = all.filter(({ role }) => role === 'Leader');
  const [leader] = leaders;
  if (leader === undefined || leaders.length > 1) {
    return `${leaders.length} servers lead: EventuallyLeader`;
  }
  const waiting = world.protocol.clients.find((client) => openOperation(world, client));
  if (waiting !== undefined) return `${waiting} waits for an answer: RequestsCommit`;
  for (const server of all) {
    if (server.leader !== leader.self)
      return `${server.self} follows ${server.leader ?? 'no leader'}`;
    if (lastIndex(server) !== lastIndex(leader)) return `${server.self} lacks entries`;
    if (server.applied !== lastIndex(leader)) return `${server.self} has not applied everything`;
  }
  return undefined;
}
