/**
 * The workload: clients write, and read at all levels from all replicas. Now and then an operator
 * moves the leadership.
 */
import {
  callsOf,
  type Event,
  freeClients,
  type NodeId,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Level, Operation } from '../../impl/read-consistency/message.ts';
import type { Replica } from '../../impl/read-consistency/promises.ts';
import { replicasOf } from './scopes.ts';

type Call = Extract<Event, { type: 'call' }> & { readonly operation: Operation };

/** Any text is a key, also the name under which the store keeps its revision. */
export const keys = ['x', 'revision'] as const;

export function put(node: NodeId, value: string, key: string = keys[0], at?: NodeId): Call {
  const operation: Operation = { type: 'put', key, value, ...(at && { at }) };
  return { type: 'call', node, operation };
}

export function read(
  node: NodeId,
  level: Level,
  at?: NodeId,
  wanted: readonly string[] = ['x'],
): Call {
  const operation: Operation = { type: 'read', keys: wanted, level, ...(at && { at }) };
  return { type: 'call', node, operation };
}

export const elect = (node: NodeId): Event => ({ type: 'input', node, input: { type: 'elected' } });

/** Undefined while the replica is down. */
export function replicaIn({ nodes }: World, node: NodeId): Replica | undefined {
  return nodes.get(node)?.state as Replica | undefined;
}

export const levels: readonly Level[] = ['session', 'any', 'strong', 'lease', 'bounded'];

/**
 * Calls wait for the first term, since nothing is decided before it. Every write has a value of its
 * own.
 */
export function readsAndWrites(names: readonly string[], callsMax: number) {
  return (world: World): readonly Event[] => {
    const { time, history } = world;
    const replicas = replicasOf(world);
    const hasTerm = replicas.some((node) => replicaIn(world, node)?.raft.server.currentTerm);
    const ready = freeClients(world, hasTerm ? callsMax : 1);
    const client = ready[history.length % ready.length];
    if (client === undefined) return [];
    const at = replicas[time % replicas.length] as NodeId;
    const level = levels[(history.length + callsOf(world, client)) % levels.length] as Level;
    const key = names[time % names.length];
    const value = `${client} ${callsOf(world, client) + 1}`;
    return [
      put(client, value, key),
      put(client, value, names[0], at),
      read(client, level, undefined, names),
      read(client, level, at, names.slice(0, 1)),
      read(client, 'lease', undefined, names),
      read(client, 'bounded', replicas.at(-1), names),
      ...(time % 7 === 0 && world.nodes.get(at)?.up ? [elect(at)] : []),
    ];
  };
}

/** For `refine`: a write, and then one read at any of these levels from any replica. */
export function writeThenRead(offered: readonly Level[]) {
  return (world: World): readonly Event[] => {
    if (freeClients(world, 2).length === 0) return [];
    if (callsOf(world, 'alice') === 0) return [put('alice', 'a')];
    return replicasOf(world).flatMap((at) => offered.map((level) => read('alice', level, at)));
  };
}

/**
 * When the faults have stopped, every call has ended, a replica leads, and all have the same log.
 */
export function settled(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for a reply: ReadsEndProp`;
  const up = replicasOf(world).flatMap((node) => replicaIn(world, node) ?? []);
  if (!up.some(({ raft }) => raft.server.role === 'Leader')) return 'no replica leads';
  if (new Set(up.map(({ raft }) => raft.stable.applied)).size > 1)
    return 'the replicas have applied different logs: EventualConvergenceProp';
  return up.some(({ host }) => host.reads.some(({ level }) => level === 'session'))
    ? 'a session read waits forever'
    : undefined;
}
