/** The model of the textbook version. It has no mapping, because the names agree. */
import {
  brokenSpec,
  call,
  defineModel,
  type Event,
  type FinishedRun,
  freeClients,
  input,
  type Mutant,
  patch,
  role,
  stepProperty,
  usualFaults,
  type World,
} from 'lockstep/model';
import { type Participant, textbookSaga } from '../../impl/saga/textbook.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';

const plan = ['airline', 'hotel', 'bank'];

const participants = role(textbookSaga, 'isSoldOut');

/** The caller may ask again. A participant that is up may sell out, or get an item back. */
function workload(callsMax: number): (world: World) => readonly Event[] {
  return (world) => [
    ...freeClients(world, callsMax).map((node) => call(node, { type: 'book' })),
    ...plan.flatMap((name) => {
      const participant = participants.state(world, name);
      if (participant === undefined || participant.status === 'done') return [];
      return [input(name, { isSoldOut: !participant.isSoldOut })];
    }),
  ];
}

const condition = {
  name: 'the caller is told committed if all steps are in effect, and aborted if none is',
  judge({ world }: FinishedRun): true | string {
    const booked = plan.filter((name) => world.nodes.get(name)?.records.at(-1) === 'done');
    const outcome = booked.length === plan.length ? 'committed' : 'aborted';
    const isWhole = booked.length === 0 || booked.length === plan.length;
    for (const entry of world.history) {
      if (entry.outcome?.type !== 'ok' || (isWhole && entry.outcome.output === outcome)) continue;
      return `the saga returned ${entry.outcome.output}, with bookings at: ${booked.join(', ')}`;
    }
    return true;
  },
};

/**
 * A record stands for a local transaction, such as a refund. The specification has only the status,
 * which a second refund would not change.
 */
const runsOnce = stepProperty<Participant>(
  'a participant runs its transaction and its compensation at most once each',
  ({ node, effects }) => plan.includes(node) && effects.some(({ kind }) => kind === 'persist'),
  ({ before, after }) => after.status !== before.status || `it is ${after.status} a second time`,
);

const file = 'impl/saga/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'the saga stops at a refusal, and compensates nothing',
    source: 'the naive design: call one service after the other, and stop at an error',
    harm: 'A seat stays taken for a trip that was refused.',
    code: [patch(file, 'retreat', 'saga.step === 1', 'saga.step > 0')],
    spec: brokenSpec('MCTextbookSagaBrokenNoCompensation.cfg', 'AllOrNothingInv'),
    demonstration: 'the card is declined, and the steps are compensated in reverse order',
  },
  {
    name: 'a participant is not idempotent',
    source: 'Richardson 2018, section 3.3.6: duplicate messages',
    harm: 'A late copy of a command books again what was compensated.',
    code: [patch(file, 'execute', `if (participant.status !== 'nothing') return undefined;`, '')],
    spec: brokenSpec('MCTextbookSagaBrokenAgain.cfg', 'AllOrNothingInv'),
  },
  {
    name: 'a late reply counts for the current step',
    source: 'Richardson 2018, section 3.3.6: duplicate messages',
    harm: 'A trip commits although one of its steps never ran.',
    code: [patch(file, 'hasReplied', 'reply.source === plan[step - 1]', 'step > 0')],
    spec: brokenSpec('MCTextbookSagaBrokenAnyReply.cfg', 'AllOrNothingInv'),
  },
  {
    name: 'the orchestrator keeps no log',
    source: 'Garcia-Molina and Salem 1987: recovery needs the saga log',
    harm: 'After a crash of the orchestrator, half a trip stays booked.',
    code: [patch(file, 'goTo', 'persist(checkpoint), ', '')],
  },
];

const protocol = textbookSaga(plan);
const config = 'MCTextbookSaga.cfg';

export const model = defineModel({
  name: 'saga/textbook',
  replay: {
    config,
    protocol,
    workload: workload(3),
    faults: usualFaults,
    histories: 80,
    eventsMax: 50,
  },
  requiredSteps: 'fair',
  refine: {
    config,
    protocol,
    options: { network: 'set' },
    workload: workload(1),
    faults: [],
    crashesMax: 0,
    worldsMax: 10_000,
  },
  condition,
  stepProperties: [runsOnce],
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
