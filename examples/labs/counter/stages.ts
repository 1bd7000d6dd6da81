/** The stages of the counter. */
import { call, counter, freeClients } from 'lockstep/model';
import { longRuns, silentRuns, tryCall } from '../directed-runs.ts';
import { callsIn, codeStages, comparedWith, crashes, protocolOf } from '../lab.ts';
import { Client, Server } from './counter.ts';

const clients = ['alice', 'bob'];
const roles = { alice: Client, bob: Client, server: Server };
const addOne = { type: 'addAndGet', amount: 1 };
const both = clients.map((client) => call(client, addOne));
const long = longRuns(() => clients.map((client) => tryCall(client, addOne)), 50);

export const stages = codeStages(
  {
    name: 'lab-counter',
    replay: {
      protocol: protocolOf(roles, clients),
      workload: (world) => freeClients(world, 4).map((client) => call(client, addOne)),
      faults: ['reordering'],
    },
    object: counter,
  },
  [
    { faults: ['duplication'], runs: [...silentRuns(Object.keys(roles), both, false), ...long] },
    { faults: ['loss'], runs: silentRuns(Object.keys(roles), both, true) },
    { faults: crashes, crashable: ['server'] },
    { crashable: ['server', ...clients] },
  ],
);

export const comparisons = comparedWith(stages, {
  config: 'Counter.cfg',
  variables: { calls: (world) => callsIn(world).map((each) => ({ ...each, operation: 'add' })) },
});
