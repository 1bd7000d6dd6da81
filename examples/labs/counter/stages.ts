/** The stages of the counter. */
import { call, counter, freeClients } from 'lockstep/model';
import { actionStage, codeStages, crashes, protocolOf } from '../lab.ts';
import { Client, Server } from './counter.ts';
import { Server as Solved } from './solution.ts';

const clients = ['alice', 'bob'];
const addOne = { type: 'addAndGet', amount: 1 };

export const stages = [
  ...codeStages(
    {
      name: 'lab-counter',
      replay: {
        protocol: protocolOf({ alice: Client, bob: Client, server: Server }, clients),
        workload: (world) => freeClients(world, 4).map((client) => call(client, addOne)),
        faults: ['reordering'],
      },
      object: counter,
    },
    [
      { faults: ['duplication'] },
      { faults: ['loss'] },
      { faults: crashes, crashable: ['server'] },
      { crashable: ['server', ...clients] },
    ],
  ),
  actionStage({
    module: 'Counter',
    node: 'server',
    Role: Solved,
    messages: () =>
      clients.flatMap((source) => [1, 2, 3].map((id) => ({ type: 'Add', source, id }))),
    variables: ({ total, last, result }: Solved) => ({ total, last, result }),
    action: ({ source, id }) => ['Add', source, id],
  }),
];
