/** Scenarios of the options and of the operator's assignments: defaults, and what is refused. */
import { createWorld, played, type Scenario, scenario } from 'lockstep/model';
import type { Replica } from '../../impl/primary-backup/replica.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { clusterWith, type Options } from './scripted-node.ts';
import { get } from './workload.ts';

const zones = new Map(Object.entries({ n1: 'a', n2: 'b', n3: 'c', n4: 'a' }));

const askedFirst = (options: Options) => (): string => {
  const run = played(createWorld(clusterWith(options)), [get('alice')]);
  if (typeof run === 'string') return run;
  return run.world.network.inFlight
    .flatMap(({ type, dest }) => (type === 'Request' ? [dest] : []))
    .join(' ');
};

export const optionScenarios: readonly Scenario[] = [
  documentedDefaults(
    (clusterWith({}).program('n2').start('n2', [], new Map()).state as Replica).setting,
    {
      mode: 'semi-synchronous',
      logMax: 1_000,
      checksQuorum: true,
      registersDisks: true,
    },
  ),
  refusedOptions(
    clusterWith,
    [
      [{ replicas: ['n1', 'n2', 'n2'] }, 'must not name a replica twice'],
      [{ mode: 'synchronous', minInSync: 4 }, 'must have at least 4 replicas'],
      [
        { zones, replicas: ['n1', 'n2', 'n3', 'n4'], standbys: [] },
        'fewer than half of the replicas in each zone',
      ],
    ],
    [{ zones }, { mode: 'synchronous', minInSync: 3 }],
  ),
  scenario('an assignment without replicas is refused')
    .from('the README: adding and replacing replicas')
    .check(() => {
      const problem = clusterWith({}).validateInput?.(
        { type: 'assign', replicas: [] },
        'coordinator',
      );
      return problem?.includes('at least 1') ? undefined : `the answer is ${problem}`;
    }),
  scenario('a client asks one server, or with the option asks all at once')
    .from('the documentation of the options')
    .expect(askedFirst({}), 'n1')
    .expect(askedFirst({ asks: 'everybody' }), 'n1 n2 n3 n4'),
];
