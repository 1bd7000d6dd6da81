/** The stages of the election. */
import {
  clusterInvariant,
  type Event,
  type FinishedRun,
  input,
  minoritiesOf,
  type Protocol,
  type Step,
  stepProperty,
  type World,
} from 'lockstep/model';
import { actionStage, codeStages, crashes, protocolOf } from '../lab.ts';
import { Server } from './election.ts';
import { Server as Solved } from './solution.ts';

const servers = ['s1', 's2', 's3'];
const suspect = { type: 'Suspect' };

const stateOf = ({ nodes }: World, name: string) => nodes.get(name)?.state as Server | undefined;

const suspicions =
  (termsMax: number) =>
  (world: World): readonly Event[] =>
    servers
      .filter((name) => (stateOf(world, name)?.term ?? termsMax) < termsMax)
      .map((name) => input(name, suspect));

/** Votes may split, so only a candidate without a rival must win. */
function settled(world: World, { steps }: FinishedRun): true | string {
  const campaigns = steps
    .filter(({ event }) => event.type === 'input')
    .map(({ node, before }) => ({ node, before, term: stateOf(before, node)!.term + 1 }));
  const [last, rival] = campaigns.sort((a, b) => b.term - a.term);
  if (!last || last.term === rival?.term) return true;
  if (world.nodes.get(last.node)!.crashes > last.before.nodes.get(last.node)!.crashes) return true;
  const { role, term } = stateOf(world, last.node)!;
  return (
    (role === 'leader' && term === last.term) ||
    `${last.node} is the only candidate of term ${last.term}, and does not end as its leader`
  );
}

/** Two leaders of a term need not lead at the same time. So each win leaves its term on the disk, hidden from the server. */
function withWins(protocol: Protocol): Protocol {
  const { start, receive, timeout } = protocol.program('s1');
  const noted = (before: Server | undefined, step: Step<Server> | undefined): Step<Server> => {
    const { state, effects } = step!;
    const wins =
      state.role === 'leader' && (before?.role !== 'leader' || before.term !== state.term);
    return {
      state,
      effects: wins ? [{ kind: 'persist', record: state.term }, ...effects] : effects,
    };
  };
  const program: ReturnType<Protocol['program']> = {
    start: (name, records, files) =>
      noted(
        undefined,
        start(
          name,
          records.filter((each) => !Number.isFinite(each)),
          files,
        ),
      ),
    receive: (state, message) => noted(state, receive(state, message)),
    input: (state, message) => noted(state, receive(state, message)),
    timeout: (state, timer) => noted(state, timeout?.(state, timer)),
  };
  return { ...protocol, program: () => program };
}

const oneLeader = clusterInvariant('no two servers ever lead the same term', (_, { nodes }) => {
  const terms = [...nodes.values()].flatMap(({ records }) => [
    ...new Set(records.filter(Number.isFinite)),
  ]);
  return new Set(terms).size === terms.length;
});

export const stages = [
  ...codeStages(
    {
      name: 'lab-election',
      replay: {
        protocol: withWins(protocolOf({ s1: Server, s2: Server, s3: Server })),
        workload: suspicions(1),
        faults: [],
        settled,
      },
      invariants: [oneLeader],
      stepProperties: [
        stepProperty<Server>(
          'a suspicion raises the term by one',
          ({ event }) => event.type === 'input',
          ({ before, after }) => after.term === before.term + 1,
        ),
      ],
    },
    [
      {},
      { workload: suspicions(3), faults: ['reordering'] },
      { faults: ['loss'] },
      { faults: crashes, survives: minoritiesOf(servers) },
    ],
  ),
  actionStage({
    module: 'Election',
    node: 's1',
    Role: Solved,
    messages: (state: Solved) => [
      ...(state.term < 3 ? [suspect] : []),
      ...[1, 2, 3].flatMap((term) => [
        { type: 'Vote', term },
        ...['s2', 's3'].map((source) => ({ type: 'Request', source, term })),
      ]),
    ],
    variables: ({ term, role, votedFor }) => ({ term, role, votedFor }),
    action: ({ type, source, term }) =>
      type === 'Request' ? ['Grant', source, term] : [type === 'Vote' ? 'Win' : type],
  }),
];
