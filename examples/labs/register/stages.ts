/** The stages of the register. */
import {
  call,
  callsOf,
  type Event,
  freeClients,
  minoritiesOf,
  openOperations,
  register,
  type World,
} from 'lockstep/model';
import { actionStage, codeStages, crashes, protocolOf } from '../lab.ts';
import { Client, Server } from './register.ts';
import { Server as Solved } from './solution.ts';

const servers = ['s1', 's2', 's3'];
const clients = ['alice', 'bob'];
const roles = { alice: Client, bob: Client, s1: Server, s2: Server, s3: Server };

/** Values differ, and their order says nothing about their age. */
function calls(world: World, writers: readonly string[]): readonly Event[] {
  return freeClients(world, 4).flatMap((client) => {
    const value = (client === 'alice' ? 'xayb' : 'pzcq')[callsOf(world, client)];
    const writes = writers.includes(client) ? [call(client, { type: 'write', value })] : [];
    return [...writes, call(client, { type: 'read' })];
  });
}

const oneAtATime = (world: World): readonly Event[] =>
  openOperations(world).length > 0 ? [] : calls(world, ['alice']);

/** While clients ask all servers, only a crash of all can lose a value. So that happens after the first call. */
function withPowerFailure(world: World): readonly Event[] {
  const node = servers.find((name) => world.nodes.get(name)?.crashes === 0);
  const isDue = node !== undefined && world.history[0]?.outcome !== undefined;
  return isDue ? [{ type: 'crash', node }] : oneAtATime(world);
}

const copies = [1, 2].flatMap((version) =>
  [1, 2].flatMap((writer) => ['x', 'y'].map((value) => ({ version, writer, value }))),
);

export const stages = [
  ...codeStages(
    {
      name: 'lab-register',
      replay: {
        protocol: protocolOf(roles, clients),
        workload: oneAtATime,
        faults: ['reordering'],
        eventsMax: 50,
      },
      object: register(null),
    },
    [
      { faults: ['duplication'] },
      { faults: ['loss'] },
      { faults: crashes, crashable: servers, crashesMax: 6, workload: withPowerFailure },
      { survives: minoritiesOf(servers), crashesMax: 3, workload: oneAtATime },
      { workload: (world) => calls(world, ['alice']), eventsMax: 80 },
      { workload: (world) => calls(world, clients), eventsMax: 120 },
    ],
  ),
  actionStage({
    module: 'Register',
    node: 's1',
    Role: Solved,
    messages: () => copies.map((copy) => ({ type: 'Store', source: 'alice', id: 1, copy })),
    variables: ({ copy }: Solved) => ({ copy: { ...copy, value: copy.value ?? 'none' } }),
    action: ({ copy }) => ['Store', copy],
  }),
];
