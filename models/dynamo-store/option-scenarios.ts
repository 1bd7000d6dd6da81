/** Scenarios of the options: their limits, their defaults, and unusual values. */
import { type Scenario, scenario, work } from 'lockstep/model';
import { dynamoStore } from '../../impl/dynamo-store/dynamo-store.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { settingOf } from './layout.ts';
import { hear, make, storeAt, summary } from './moves.ts';
import { runOf, type StoreOptions } from './other-store.ts';
import { get, put, runningTimer } from './workload.ts';

const three: StoreOptions = { replicas: ['n1', 'n2', 'n3'], clients: ['alice'] };

export const optionScenarios: readonly Scenario[] = [
  refusedOptions<Partial<StoreOptions>>(
    (options) => dynamoStore({ ...three, ...options }),
    [
      [{ replicationFactor: 1 }, 'replicationFactor'],
      [{ replicationFactor: 4 }, 'replicationFactor'],
      [{ virtualNodes: 0 }, 'virtualNodes'],
      [{ pageMax: 0 }, 'pageMax'],
      [{ smallLeafMax: -1 }, 'smallLeafMax'],
      [{ readQuorum: 1, writeQuorum: 2 }, 'quorums must overlap'],
    ],
    [{ replicas: ['n1'] }, { replicationFactor: 2, virtualNodes: 1, pageMax: 1, smallLeafMax: 0 }],
  ),
  documentedDefaults(settingOf(dynamoStore(three)), {
    virtualNodes: 16,
    pageMax: 100,
    smallLeafMax: 32,
  }),
  scenario('with a write quorum of one, a put ends as soon as its version is created')
    .from('DeCandia et al. 2007, section 4.5')
    .expect(() => {
      const writeOne = { ...three, readQuorum: 3, writeQuorum: 1 };
      const run = runOf(writeOne, put('alice', 'new'), hear('alice', 'n1'), make('alice', 'n1'));
      return `${summary(run)}; ${run.world.nodes.get('alice')?.timers.size} timers`;
    }, 'alice put ok; 0 timers'),
  scenario('with a read quorum of one, a strong get writes back without waiting for a retry')
    .from('Attiya, Bar-Noy and Dolev 1995: reads must write')
    .expect(() => {
      const readOne = { ...three, readQuorum: 1, writeQuorum: 3 };
      const read = [get('alice', { strong: true }), ...hear('alice', 'n1')];
      return summary(runOf(readOne, read, storeAt('alice', 'n2', 'n3')));
    }, 'alice get nothing'),
  scenario('without anti-entropy, a write starts no comparison')
    .from('the documentation of the options')
    .check(() => {
      const write = [put('alice', 'new'), work('alice', ...three.replicas)];
      return runningTimer(runOf({ ...three, compares: false }, write).world);
    }),
];
