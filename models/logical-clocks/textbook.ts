/** The model of the textbook version. It has no mapping, because the names agree. */
import {
  brokenSpec,
  call,
  defineModel,
  type Event,
  type FinishedRun,
  freeClients,
  type Mutant,
  patch,
  type World,
} from 'lockstep/model';
import { type Stamps, textbookClocks } from '../../impl/logical-clocks/textbook.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';

const processes = ['alice', 'bob', 'carol'];

function workload(world: World): readonly Event[] {
  return freeClients(world, 3).flatMap((self) =>
    processes.map((to) => call(self, to === self ? { type: 'local' } : { type: 'send', to })),
  );
}

const condition = {
  name: 'each process returns increasing times',
  judge({ world }: FinishedRun) {
    const latest = new Map<string, number>();
    for (const { process, outcome } of world.history) {
      if (outcome?.type !== 'ok') continue;
      const { time } = outcome.output as Stamps;
      if (time <= (latest.get(process) ?? 0)) return `the time of ${process} has not advanced`;
      latest.set(process, time);
    }
    return true;
  },
};

const file = 'impl/logical-clocks/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'a receiver ignores the time of the message',
    source: 'the naive design: each process counts its own events',
    harm: 'A message is received at an earlier time than it was sent.',
    code: [patch(file, 'receive', 'Math.max(state.time, note.time)', 'state.time')],
    spec: brokenSpec('MCTextbookClocksBrokenTime.cfg', 'ClockConditionInv'),
    demonstration: 'a message moves the clock of its receiver forward',
  },
  {
    name: 'a receiver adopts the time of the message',
    source: 'Lamport 1978, rule IR2: the new time is also no less than the present one',
    harm: 'A late message sets the clock back.',
    code: [patch(file, 'receive', 'Math.max(state.time, note.time)', 'note.time')],
  },
  {
    name: 'a receiver merges only the entry of the sender',
    source: 'Mattern 1989: the maximum is taken of every entry',
    harm: 'Two events that a chain of messages connects appear to be concurrent.',
    code: [
      patch(file, 'receive', 'note.vector[name]!', 'name === note.source ? note.vector[name]! : 0'),
    ],
    spec: brokenSpec('MCTextbookClocksBrokenVector.cfg', 'VectorIffInv'),
    demonstration: 'a vector follows a chain of messages',
  },
];

export const model = defineModel({
  name: 'logical-clocks/textbook',
  replay: {
    config: 'MCTextbookClocks.cfg',
    constants: { Increment: new Set([1, 2, 3, 5, 10]) },
    protocol: textbookClocks(processes),
    workload,
    faults: ['loss', 'duplication', 'reordering'],
    histories: 60,
    eventsMax: 16,
  },
  condition,
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
