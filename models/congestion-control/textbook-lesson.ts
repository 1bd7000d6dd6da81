/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  type Cell,
  call,
  type FinishedRun,
  type Lesson,
  loseAll,
  type Move,
  type Scenario,
  scenario,
  timer,
  type Widget,
  type World,
} from 'lockstep/model';
import {
  firstThreshold,
  firstWindow,
  type Sender,
} from '../../impl/congestion-control/textbook.ts';
import { recoveredState } from '../lib/recovered-state.ts';

const senderIn = (world: World): Sender => recoveredState<Sender>(world, 'alice');

function picture(world: World): readonly Widget[] {
  const { inFlight, cwnd, ssthresh } = senderIn(world);
  const cells = [...inFlight].map((id): Cell => ({ text: String(id), tone: 'pending' }));
  const rows = [{ label: 'alice', note: `window ${cwnd}`, cells }];
  return [
    { kind: 'nodes', title: 'Dashed: a packet in flight.', rows },
    { kind: 'series', title: 'Packets', values: { window: cwnd, threshold: ssthresh } },
  ];
}

export const lesson: Lesson = {
  picture,
  costs: {
    'Packets sent straight after the loss': ({ event, effects }) =>
      event.type === 'timer' && effects.filter(({ kind }) => kind === 'send').length,
  },
  operationText: () => 'transfer',
  messageText: ({ type, id }: { type: string; id: number }) => `${type} ${id}`,
};

const deliverInFlight: Move = ({ network }) =>
  network.inFlight.map((message) => ({ type: 'deliver', message }));

/** The packets in flight arrive, and then their ACKs. */
const roundTrip = [deliverInFlight, deliverInFlight];
const transfer = call('alice', { type: 'transfer' });

const timeOutAll: Move = (world) =>
  [...senderIn(world).inFlight].map((id) => timer('alice', String(id)));

/** The specification lets a sender forgo every increase, but a sender that does so is useless. */
function hasGrown({ world }: FinishedRun): true | string {
  const { cwnd } = senderIn(world);
  const expected = Math.min(4 * firstWindow, firstThreshold) + 1;
  return cwnd >= expected || `the window is ${cwnd} after three round trips without loss`;
}

export const lessonScenarios: readonly Scenario[] = [
  scenario('the window doubles up to the threshold, and then grows by one')
    .from('RFC 5681, section 3.1')
    .play(transfer, roundTrip, roundTrip, roundTrip)
    .check(hasGrown),
  scenario('a whole window is lost, and the window is halved once')
    .from('RFC 9002, section 7.3.2')
    .play(transfer, roundTrip, roundTrip, loseAll, timeOutAll)
    .settle()
    .expect(({ world }) => `${world.history[0]?.outcome?.type}`, 'ok'),
];
