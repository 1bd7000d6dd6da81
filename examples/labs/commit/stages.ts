/** The stages of two-phase commit. */
import {
  call,
  clusterInvariant,
  type Event,
  freeClients,
  openOperations,
  type World,
} from 'lockstep/model';
import { silentRuns } from '../directed-runs.ts';
import { codeStages, comparedWith, crashes, protocolOf } from '../lab.ts';
import { Coordinator, Participant } from './commit.ts';
import type { Database } from './database.ts';

const databases = ['db1', 'db2'];
const roles = { coordinator: Coordinator, db1: Participant, db2: Participant };
const isFinal = (status: unknown): boolean => status === 'committed' || status === 'aborted';

const statusesIn = ({ nodes }: World): readonly string[] =>
  databases.map((name) => (nodes.get(name)!.records.at(-1) as Database).status);

const answersIn = ({ history }: World): readonly unknown[] =>
  history.flatMap(({ outcome }) => (outcome?.type === 'ok' ? [outcome.output] : []));

const commit = call('coordinator', { type: 'commit' });

const calls = (world: World): readonly Event[] => freeClients(world, 1).map(() => commit);

/**
 * A run has few messages, and rarely loses one twice. So those to a prepared database are lost more
 * often.
 */
function withLosses(world: World): readonly Event[] {
  const statuses = statusesIn(world);
  const lost = world.network.inFlight.filter(
    ({ dest }) => statuses[databases.indexOf(dest)] === 'prepared',
  );
  return [...calls(world), ...lost.map((message): Event => ({ type: 'drop', message }))];
}

function settled(world: World): true | string {
  const statuses = statusesIn(world);
  if (world.history.length === 0) return true;
  if (openOperations(world).length > 0) return 'the call is never answered';
  if (statuses.includes('prepared'))
    return `${databases[statuses.indexOf('prepared')]} stays prepared for ever`;
  const behind = databases.find((_, index) => statuses[index] !== 'committed');
  if (behind === undefined) return true;
  if ([...statuses, ...answersIn(world)].includes('committed')) return `${behind} never commits`;
  const hasCrashed = [...world.nodes.values()].some((node) => node.crashes > 0);
  return hasCrashed || 'the transaction has not committed, although no node has crashed';
}

const invariants = [
  clusterInvariant('a commit or an abort is final', (_, { nodes }) =>
    databases.every((name) => {
      const { records, state } = nodes.get(name)!;
      const statuses = [...records, state ?? records.at(-1)].map(
        (each) => (each as Database).status,
      );
      return statuses.every((status) => !isFinal(status) || status === statuses.at(-1));
    }),
  ),
  clusterInvariant(
    'the databases and the answer agree on commit or abort',
    (_, world) => new Set([...statusesIn(world), ...answersIn(world)].filter(isFinal)).size <= 1,
  ),
  clusterInvariant(
    'no database prepares or commits before the call',
    (_, world) =>
      world.history.length > 0 || statusesIn(world).every((each) => /working|aborted/.test(each)),
  ),
];

export const stages = codeStages(
  {
    name: 'lab-commit',
    replay: {
      protocol: protocolOf(roles, ['coordinator']),
      workload: calls,
      faults: [],
      eventsMax: 25,
      settled,
    },
    invariants,
    condition: {
      name: "the answer is 'committed' or 'aborted'",
      judge: ({ world }) => answersIn(world).every(isFinal),
    },
  },
  [
    {
      faults: ['crash'],
      crashable: databases,
      runs: silentRuns(Object.keys(roles), [commit], false),
    },
    { faults: ['duplication', 'reordering'] },
    {
      faults: ['loss'],
      workload: withLosses,
      histories: 300,
      runs: silentRuns(Object.keys(roles), [commit], true),
    },
    { faults: crashes.slice(1), crashable: Object.keys(roles) },
  ],
);

export const comparisons = comparedWith(stages, {
  config: 'Commit.cfg',
  variables: { answer: (world) => answersIn(world)[0] ?? 'none' },
});
