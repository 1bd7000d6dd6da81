/**
 * The workload: the operator formats the disks of new acceptors, and clients use all operations.
 */

import {
  callsOf,
  type Event,
  type FinishedRun,
  idleTimer,
  type NodeId,
  openOperation,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Operation } from '../../impl/lib/key-value.ts';
import type { Acceptor } from '../../impl/paxos/acceptor.ts';
import type { CollectingAcceptor } from '../../impl/paxos/collector.ts';
import { acceptorsOf, key } from './mapping.ts';

export function call(node: NodeId, operation: Operation): Event {
  return { type: 'call', node, operation };
}

export const format = (node: NodeId): Event => ({ type: 'input', node, input: { type: 'format' } });

/** A new acceptor has never sent a message. One that has, and finds its disk empty, has lost it. */
function formatNew(world: World): readonly Event[] {
  const isNew = (node: NodeId) => {
    const state = world.nodes.get(node)?.state as Acceptor | undefined;
    return state?.formatted === false && !hasSent(world, node);
  };
  return acceptorsOf(world).filter(isNew).map(format);
}

function hasSent({ network }: World, node: NodeId): boolean {
  return network.everSent.some(({ source }) => source === node);
}

/** A client without its disk no longer knows which numbers it has used, and needs a new name. */
function hasLostDisk(world: World, node: NodeId): boolean {
  return world.nodes.get(node)?.records.length === 0 && hasSent(world, node);
}

/** Any text is a key. */
export const otherKey = 'constructor';

/**
 * As many requests for the register of the specification as it remembers: its whole state can then
 * be seen.
 */
export function allOperations(remembered: number, moreKeys: readonly string[] = [], callsMax = 12) {
  return (world: World): readonly Event[] => {
    const first = formatNew(world);
    if (first.length > 0) return first;
    const calls = world.history.filter(({ operation }) => (operation as Operation).key === key);
    const keys = [...(calls.length < remembered ? [key] : []), otherKey, ...moreKeys];
    return world.protocol.clients.flatMap((client) => {
      if (openOperation(world, client) !== undefined || callsOf(world, client) >= callsMax)
        return [];
      if (hasLostDisk(world, client)) return [];
      return keys.flatMap((one) => choices(world, one).map((operation) => call(client, operation)));
    });
  };
}

/** Every value is written once. A compare-and-set expects what was written last, or nothing. */
function choices({ history }: World, register: string): readonly Operation[] {
  const value = `v${history.length + 1}`;
  const written = history.flatMap(({ operation }) => {
    const one = operation as Operation;
    if (one.key !== register || one.type === 'get') return [];
    return one.type === 'put' ? one.value : one.to;
  });
  return [
    { type: 'get', key: register },
    { type: 'put', key: register, value },
    { type: 'put', key: register, value: null },
    { type: 'cas', key: register, from: written.at(-1) ?? null, to: value },
    { type: 'cas', key: register, from: null, to: value },
  ];
}

/** The keys for which an acceptor holds a cell without a value. */
export function emptyCells({ cells }: Acceptor): readonly string[] {
  const names: string[] = [];
  for (const piece of cells.values())
    for (const [name, { accepted }] of piece)
      if (accepted.register.value === null) names.push(name);
  return names;
}

/** With collectors, and all acceptors up, no empty register remains. */
function leak(world: World): string | undefined {
  const states = acceptorsOf(world).map((node) => world.nodes.get(node)?.state);
  const collects = (state: unknown): state is CollectingAcceptor =>
    Number.isFinite((state as Partial<CollectingAcceptor>)?.collector?.setting.collectTicks);
  const [left] = states.every(collects) ? states.flatMap(emptyCells) : [];
  return left === undefined ? undefined : `the empty register "${left}" is never removed`;
}

/** When the faults have stopped: every call is answered, no node waits, and nothing has leaked. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  return open === undefined
    ? (leak(world) ?? idleTimer(run))
    : `${open.process} waits for an answer`;
}

/** In the refinement scopes each client calls once. One of two deletes. */
export function oneWriteEach(world: World): readonly Event[] {
  const first = formatNew(world);
  if (first.length > 0) return first;
  return world.protocol.clients
    .filter((client) => callsOf(world, client) === 0)
    .map((client) => call(client, { type: 'put', key, value: client === 'bob' ? null : client }));
}
