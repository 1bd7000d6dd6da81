/** Scenarios of the store's options: their defaults, and quorums that do not intersect. */

import { createWorld, type Scenario } from 'lockstep/model';
import type { Client } from '../../impl/paxos/client.ts';
import { type PaxosOptions, paxos } from '../../impl/paxos/paxos.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';

const nodes: PaxosOptions = { acceptors: ['a1', 'a2', 'a3'], clients: ['alice'] };

const alice = createWorld(paxos(nodes)).nodes.get('alice')?.state as Client;

export const optionScenarios: readonly Scenario[] = [
  refusedOptions(
    (options: Partial<PaxosOptions>) => paxos({ ...nodes, ...options }),
    [
      [{ prepareQuorum: 2, acceptQuorum: 1 }, 'quorums must overlap'],
      [{ prepareQuorum: 4 }, 'prepareQuorum must be 1 to 3'],
      [{ prepareQuorum: 3, acceptQuorum: 0 }, 'acceptQuorum must be 1 to 3'],
    ],
    [{ prepareQuorum: 3, acceptQuorum: 1 }],
  ),
  documentedDefaults(alice.setting, {
    remembered: 32,
    attemptsMax: 12,
    removalTicks: 20,
    collectTicks: 200,
  }),
];
