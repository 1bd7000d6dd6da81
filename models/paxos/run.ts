/** The scope of `lockstep run`: five acceptors, and clients with an endless workload. */

import {
  callsOf,
  type Event,
  type NodeId,
  nodeNames,
  openOperation,
  type RunScopeDefinition,
  type World,
} from 'lockstep/model';
import type { Operation } from '../../impl/lib/key-value.ts';
import type { Acceptor } from '../../impl/paxos/acceptor.ts';
import { isSame, noBallot } from '../../impl/paxos/ballot.ts';
import type { Client } from '../../impl/paxos/client.ts';
import { paxos } from '../../impl/paxos/paxos.ts';
import { acceptorsOf } from './mapping.ts';
import { registersOf } from './moves.ts';
import { call, format } from './workload.ts';

const isUnused = (state: Acceptor): boolean =>
  registersOf(state) === 0 && isSame(state.removed, noBallot);

/** The cluster is new while no acceptor holds anything. Only then are disks formatted. */
function formatAll(world: World): readonly Event[] {
  const acceptors = acceptorsOf(world);
  const states = acceptors.map((node) => world.nodes.get(node)?.state as Acceptor | undefined);
  if (!states.every((state) => state !== undefined && isUnused(state))) return [];
  return acceptors.filter((_, index) => states[index]?.formatted === false).map(format);
}

/**
 * With acceptors on other machines, only the operator knows that the cluster is new, and gives the
 * command `format`. The time is 0 for `lockstep call`, and before the first call of a test drive.
 * So no test drive formats a lost disk.
 */
function formatCommands(world: World): readonly Event[] {
  const stateOf = (node: NodeId) => world.nodes.get(node)?.state as Acceptor | undefined;
  const acceptors = acceptorsOf(world);
  if (world.time > 0 || acceptors.every((node) => stateOf(node) !== undefined)) return [];
  return acceptors.filter((node) => stateOf(node)?.formatted === false).map(format);
}

/** Every value is written once, and each key is used for a while. */
function operations(client: NodeId, calls: number): readonly Operation[] {
  const key = `${calls % 3 === 2 ? 'y' : 'x'}${Math.floor(calls / 40)}`;
  const value = (number: number): string => `${client}.${number}`;
  return [
    { type: 'get', key },
    { type: 'put', key, value: value(calls) },
    { type: 'cas', key, from: calls === 0 ? null : value(calls - 1), to: value(calls) },
  ];
}

export const run: RunScopeDefinition = {
  protocol: (count?: number) =>
    paxos({ acceptors: nodeNames('a', count ?? 5), clients: ['alice', 'bob', 'carol'] }),
  operator: formatAll,
  workload(world) {
    if (formatAll(world).length > 0) return [];
    const calls = world.protocol.clients
      .filter((client) => openOperation(world, client) === undefined)
      .flatMap((client) =>
        operations(client, callsOf(world, client)).map((operation) => call(client, operation)),
      );
    return [...calls, ...formatCommands(world)];
  },
  status(state: Acceptor | Client) {
    if (!('cells' in state)) return 'is a client';
    return state.formatted ? `holds ${registersOf(state)} registers` : 'has no format on its disk';
  },
};
