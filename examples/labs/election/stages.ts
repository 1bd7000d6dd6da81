/** The stages of the election. */
import {
  clusterInvariant,
  minoritiesOf,
  type Protocol,
  type Step,
  stepProperty,
} from 'lockstep/model';
import { longRuns, silentRuns } from '../directed-runs.ts';
import { codeStages, comparedWith, crashes, protocolOf } from '../lab.ts';
import { hasWinner, servers, suspect, suspicions } from '../terms.ts';
import { Server } from './election.ts';

const roles = { s1: Server, s2: Server, s3: Server };
const rivals = [suspect('s1'), suspect('s2')];
const alone = silentRuns(['s3'], [suspect('s3')], true).map((run) => ({
  ...run,
  name: `alone, ${run.name}`,
}));

/**
 * Two leaders of a term need not lead at the same time. So each win leaves its term on the disk,
 * hidden from the server.
 */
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

export const stages = codeStages(
  {
    name: 'lab-election',
    replay: {
      protocol: withWins(protocolOf(roles)),
      workload: suspicions(1),
      faults: [],
      settled: (_, run) => hasWinner(run),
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
    { runs: silentRuns(servers, rivals, false) },
    {
      workload: suspicions(3),
      faults: ['reordering'],
      runs: longRuns((turn) => [suspect(servers[turn % 3]!)]),
    },
    { faults: ['loss'], runs: [...silentRuns(servers, rivals, true), ...alone] },
    { faults: crashes, survives: minoritiesOf(servers) },
  ],
);

export const comparisons = comparedWith(stages, { config: 'Election.cfg' });
