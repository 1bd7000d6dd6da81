/**
 * A model without a specification: the clients' history must be linearizable, and every call must
 * be answered in the end.
 */
import { call, callsOf, defineModel, freeClients, kv, usualFaults } from 'lockstep/model';
import { viewstampedReplication } from './protocol.ts';
import type { Bug, Replica } from './replica.ts';

const replicas = ['r0', 'r1', 'r2'];

export const modelWith = (bug?: Bug) =>
  defineModel({
    name: 'viewstamped-replication',
    replay: {
      protocol: viewstampedReplication({ replicas, bug }, ['a', 'b']),
      workload: (world) =>
        freeClients(world, 6).flatMap((client) => [
          call(client, { type: 'get', key: 'x' }),
          call(client, { type: 'append', key: 'x', value: `${client}${callsOf(world, client)}` }),
        ]),
      faults: usualFaults,
      crashable: replicas,
      downMax: 1,
      isRecovering: ({ status }: Replica) => status === 'recovering',
    },
    object: kv,
  });

export const model = modelWith();
