/** The model of the textbook version. It has no mapping, because the names agree. */
import {
  brokenSpec,
  call,
  defineModel,
  type FinishedRun,
  freeClients,
  type Mutant,
  patch,
  stepProperty,
} from 'lockstep/model';
import {
  firstThreshold,
  firstWindow,
  type Sender,
  textbookCongestionControl,
} from '../../impl/congestion-control/textbook.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';

const packetCount = 24;

const condition = {
  name: 'a transfer succeeds only after the server has received every packet',
  judge({ world }: FinishedRun): true | string {
    if (!world.history.some(({ outcome }) => outcome?.type === 'ok')) return true;
    const acks = world.network.everSent.filter(({ type }) => type === 'Ack').length;
    return acks === packetCount || `the server has ${acks} of ${packetCount} packets`;
  },
};

/**
 * A timeout that only sends its packet again changes no variable, so it would not be compared with
 * the specification.
 */
const lossesCount = stepProperty<Sender>(
  'the timeout of a packet that was sent with the present window decreases the window',
  ({ event, before }) => event.type === 'timer' && !before.old.has(Number(event.timer)),
  ({ before, after }) => after.cwnd === 1 || after.cwnd < before.cwnd,
);

const file = 'impl/congestion-control/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'a loss does not decrease the window',
    source: 'the naive design, which led to the congestion collapse of 1986: Jacobson 1988',
    harm: 'A network that has just dropped packets gets the same load again.',
    code: [patch(file, 'decrease', 'Math.floor(sender.cwnd / 2)', 'sender.cwnd')],
    spec: brokenSpec('MCTextbookCongestionControlBrokenNoDecrease.cfg', 'HalveOnceProp'),
    demonstration: 'a whole window is lost, and the window is halved once',
  },
  {
    name: 'slow start never ends',
    source: 'Chiu and Jain 1989: multiplicative increase does not converge to equal shares',
    harm: 'The window overshoots in every round trip, and the queue keeps overflowing.',
    code: [patch(file, 'increase', 'cwnd < ssthresh', 'true')],
    spec: brokenSpec('MCTextbookCongestionControlBrokenSlowStart.cfg', 'AdditiveIncreaseProp'),
  },
  {
    name: 'every loss halves the window',
    source: 'RFC 6582, section 1: Reno with several losses in one window',
    harm: 'One full queue shrinks the window to a single packet.',
    code: [patch(file, 'detectLoss', 'sender.old.has(id)', 'false')],
    spec: brokenSpec('MCTextbookCongestionControlBrokenEveryLoss.cfg', 'HalveOnceProp'),
  },
];

export const model = defineModel({
  name: 'congestion-control/textbook',
  replay: {
    config: 'MCTextbookCongestionControl.cfg',
    constants: {
      PacketCount: packetCount,
      FirstWindow: firstWindow,
      FirstThreshold: firstThreshold,
    },
    protocol: textbookCongestionControl(packetCount),
    workload: (world) => freeClients(world, 1).map((node) => call(node, { type: 'transfer' })),
    faults: ['loss', 'duplication', 'reordering'],
    isRare: () => true,
    histories: 50,
    eventsMax: 100,
  },
  condition,
  stepProperties: [lossesCount],
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
