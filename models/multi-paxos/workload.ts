/**
 * The clients' operations: reads, writes, deletions and compare-and-sets, with a distinct value in
 * every write.
 */
import {
  call,
  callsOf,
  type Event,
  freeClients,
  giveUpAfter,
  type NodeId,
  nodeNames,
  type RunScopeDefinition,
  type World,
} from 'lockstep/model';
import type { Operation } from '../../impl/lib/key-value.ts';
import type { Client } from '../../impl/multi-paxos/client.ts';
import { multiPaxos } from '../../impl/multi-paxos/multi-paxos.ts';
import type { Server } from '../../impl/multi-paxos/server.ts';

function choices(key: string, value: string, previous: string | null): readonly Operation[] {
  return [
    { type: 'get', key },
    { type: 'put', key, value },
    { type: 'put', key, value: null },
    { type: 'cas', key, from: previous, to: value },
    { type: 'cas', key, from: null, to: value },
  ];
}

/** Clients wait until some server has led, because a history without a leader checks little. */
export function allOperations(keys: readonly string[]): (world: World) => readonly Event[] {
  return (world) => {
    const hasLed = world.network.everSent.some(({ type }) => type === 'Heartbeat');
    const { length } = world.history;
    const operations = keys.flatMap((key) => choices(key, `v${length + 1}`, `v${length}`));
    const calls = (hasLed ? freeClients(world, 8) : []).flatMap((client) =>
      operations.map((operation) => call(client, operation)),
    );
    return [...calls, ...giveUpAfter(world, 60)];
  };
}

/** The clients begin in turn, because the mapping numbers commands by their first request. */
export function oneWrite(world: World): readonly Event[] {
  return freeClients(world, 1)
    .slice(0, 1)
    .map((client) => call(client, { type: 'put', key: 'x', value: client }));
}

function endless(world: World, client: NodeId): readonly Event[] {
  const calls = callsOf(world, client);
  const key = `${calls % 3 === 2 ? 'y' : 'x'}${Math.floor(calls / 40)}`;
  const operations = choices(key, `${client}.${calls}`, `${client}.${calls - 1}`);
  return operations.map((operation) => call(client, operation));
}

export const run: RunScopeDefinition = {
  protocol: (count?: number) =>
    multiPaxos({ servers: nodeNames('s', count ?? 3), clients: ['alice', 'bob', 'carol'] }),
  workload: (world) => freeClients(world).flatMap((client) => endless(world, client)),
  status: (state: Server | Client) =>
    'role' in state
      ? `is a ${state.role.type} in ballot ${state.promised}, and has applied ${state.applied} slots`
      : 'is a client',
};
