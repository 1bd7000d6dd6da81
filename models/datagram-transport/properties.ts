/**
 * What the specifications leave out: calls, the congestion window, round trips, and the bounds on
 * memory.
 */
import {
  durableBeforeSent,
  type Keys,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  timeOf,
  within,
} from 'lockstep/model';
import type { Operation, Output } from '../../impl/datagram-transport/endpoint.ts';
import type { Settings } from '../../impl/datagram-transport/options.ts';
import { bytesOf, type Message, type Packet } from '../../impl/datagram-transport/packet.ts';
import type { Endpoint, InFlight } from '../../impl/datagram-transport/state.ts';
import { afterRoundTrip } from '../../impl/lib/retransmission-time.ts';
import { observing } from '../lib/observing.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { numbersIn, triggerOf } from './observations.ts';

const { received, sent } = messageReaders<Message>();

type Step = NodeStep<Endpoint>;

const always = (): boolean => true;
const isSamePath = ({ before, after }: Step): boolean =>
  before.connection === after.connection && before.path === after.path;

export function invariantsOf({ sendBufferBytes, windowMax }: Settings): readonly NodeInvariant[] {
  return [
    nodeInvariant<Endpoint>(
      'an endpoint holds a frame back only for the window or for credit',
      always,
      (endpoint) => {
        const { flight, pending, outgoing, totalLimit, congestion } = endpoint;
        const total = outgoing.reduce((sum, one) => sum + one.sent, 0);
        const isReady =
          total < totalLimit && outgoing.some((one) => one.unsent !== '' && one.sent < one.limit);
        return (
          flight.length >= Math.floor(congestion.window.cwnd) || (pending.length === 0 && !isReady)
        );
      },
    ),
    nodeInvariant<Endpoint>(
      'the send buffers, the window and the waiting pings are within their limits',
      always,
      ({ outgoing, congestion, pending }) =>
        outgoing.every(({ unsent }) => unsent.length <= sendBufferBytes) &&
        congestion.window.cwnd <= windowMax &&
        pending.filter(({ type }) => type === 'Ping').length <= 1,
    ),
  ];
}

/** The packets that an ACK frame took out of flight. */
function resolved(step: Step): {
  acked: readonly InFlight[];
  lost: readonly InFlight[];
  largest: number;
} {
  const frame = received(step, 'Packet')?.frame;
  if (frame?.type !== 'Ack' || !isSamePath(step)) return { acked: [], lost: [], largest: 0 };
  const numbers = numbersIn(frame.ranges);
  const gone = step.before.flight.filter((one) =>
    step.after.flight.every(({ number }) => number !== one.number),
  );
  return {
    acked: gone.filter(({ number }) => numbers.has(number)),
    lost: gone.filter(({ number }) => !numbers.has(number)),
    largest: Math.max(...numbers),
  };
}

function isAnswered(step: Step, { sendBufferBytes }: Settings): boolean {
  const { event, before, after } = step;
  const operation = ('operation' in event && event.operation) as Operation;
  const outcome = outcomeIn(step);
  const unsent =
    operation.type === 'write' ? before.outgoing[operation.stream]?.unsent + operation.data : '';
  if (unsent.length > sendBufferBytes) return outcome?.type === 'fail';
  if (outcome?.type !== 'ok') return false;
  const { connection, data } = outcome.output as Output;
  const rest = operation.type === 'read' ? after.incoming[operation.stream] : undefined;
  const isLatest = operation.type !== 'latest' || data === before.latest.value;
  return connection === before.connection && isLatest && rest?.buffered.has(rest.read) !== true;
}

function isAccepted(step: Step): boolean {
  const { node, before, after } = step;
  const { path, connection, number, frame } = received(step, 'Packet') as Packet;
  if (node === 'client' && path !== before.path) return sameData(before, after);
  if (connection < before.connection) return sent(step, 'StatelessReset')[0]?.path === path;
  const has = ({ arrived }: Endpoint): boolean =>
    number <= arrived.forgotten || numbersIn(arrived.ranges).has(number);
  const isEchoed = sent(step, 'Packet').some((one) => one.frame.type === 'PathResponse');
  return has(after) && (frame.type !== 'PathChallenge' || has(before) || isEchoed);
}

/** RFC 9002, section 7. How much the window changes is up to the controller. */
function reactsToAck(step: Step, { windowMax }: Settings): true | string {
  const { congestion: old, flight, next } = step.before;
  const { window, recoveryEnd, timeouts } = step.after.congestion;
  const { acked, lost } = resolved(step);
  const isRecent = ({ number }: InFlight): boolean => number >= old.recoveryEnd;
  const { cwnd, ssthresh } = old.window;
  if (timeouts > 0) return 'earlier probes still count towards persistent congestion';
  if (lost.some(isRecent))
    return (
      (window.cwnd <= Math.max(2, 0.7 * Math.max(cwnd, flight.length)) && recoveryEnd >= next) ||
      'a new loss does not begin a recovery with a smaller window'
    );
  const earned = flight.length < Math.floor(cwnd) ? 0 : acked.filter(isRecent).length;
  if (window.cwnd < cwnd || window.cwnd > cwnd + earned) return `it may grow by 0 to ${earned}`;
  return (
    window.cwnd > cwnd ||
    earned === 0 ||
    cwnd >= Math.min(ssthresh, windowMax) ||
    'slow start stalls'
  );
}

/** RFC 9002, section 5.1. The estimator is that of impl/lib. */
function measuresRoundTrip(
  step: Step,
  { probeTicksMin: least, probeTicksMax: most }: Settings,
): boolean {
  const { world, node, before, after } = step;
  const now = timeOf(world, node).monotonic;
  const { acked, largest } = resolved(step);
  const sample = acked.find(({ number }) => number === largest);
  const { time } = before.congestion;
  const expected = sample ? afterRoundTrip(time, now - sample.sentAt, { least, most }) : time;
  return (
    after.flight.every(({ number, sentAt }) => number < before.next || sentAt === now) &&
    sameData(after.congestion.time.smoothed, expected.smoothed) &&
    after.congestion.time.timeout >= expected.timeout
  );
}

export function stepPropertiesOf(settings: Settings): readonly StepProperty[] {
  const { initialWindow, probeTicksMax } = settings;
  return [
    stepProperty<Endpoint>(
      'a call returns all that has arrived, and only a write beyond the buffer fails',
      ({ event }) => event.type === 'call',
      (step) => isAnswered(step, settings),
    ),
    stepProperty<Endpoint>(
      'only a probe is sent beyond the congestion window',
      ({ event, after, before }) =>
        triggerOf(event) !== 'probe' &&
        after.flight.some((one) => !before.flight.includes(one) && one.number >= before.next),
      ({ after }) => after.flight.length <= after.congestion.window.cwnd,
    ),
    stepProperty<Endpoint>(
      'a packet for the right address is accepted, or reset if its connection is over',
      // Refinement checks this by itself, and one of its scopes ignores packets.
      (step) => received(step, 'Packet') !== undefined && step.world.options.network !== 'set',
      isAccepted,
    ),
    stepProperty<Endpoint>(
      "a new path inherits neither the old one's window nor its round trip",
      (step) => !isSamePath(step),
      ({ after: { congestion } }) =>
        congestion.window.cwnd <= initialWindow && congestion.time.smoothed === undefined,
    ),
    stepProperty<Endpoint>(
      'probes back off, and the third in a row collapses the window',
      ({ event }) => triggerOf(event) === 'probe',
      ({ before: { congestion: old }, after: { congestion } }) =>
        congestion.time.timeout >= Math.min(2 * old.time.timeout, probeTicksMax) &&
        congestion.timeouts > old.timeouts &&
        (congestion.timeouts < 3
          ? congestion.window.cwnd === old.window.cwnd
          : congestion.window.cwnd <= 2),
    ),
    stepProperty<Endpoint>(
      'the window shrinks once for each loss episode, and grows only if it was used up',
      (step) => resolved(step).acked.length > 0,
      (step) => reactsToAck(step, settings),
    ),
    stepProperty<Endpoint>(
      'a round trip is measured from the sending of the largest acknowledged packet',
      (step) => isSamePath(step) && triggerOf(step.event) !== 'probe',
      (step) => measuresRoundTrip(step, settings),
    ),
    stepProperty<Endpoint>(
      'no probe is sent before the probe timeout',
      always,
      ({ effects, after }) =>
        effects.every(
          (one) =>
            one.kind !== 'setTimer' ||
            one.timer !== 'probe' ||
            one.ticks >= after.congestion.time.timeout,
        ),
    ),
    durableBeforeSent(),
  ];
}

/** The oldest packet in flight. New packets behind it do not postpone its probe. */
const oldest = ({ connection, path, flight: [first] }: Endpoint): Keys =>
  first && `${connection} ${path} ${first.number}`;

/** A wait ends only when the stream sends, so its offset identifies the wait. */
function starvesNoStream(bytesMax: number): TimedProperty {
  return observing('no stream sends more than two send buffers while another one waits', () => {
    const waits = new Map<string, Endpoint['outgoing']>();
    return ({ node, after }) => {
      const { connection, outgoing = [] } = (after ?? {}) as Partial<Endpoint>;
      const leads = outgoing.flatMap(({ sent, unsent, limit }, stream) => {
        if (unsent === '' || sent >= limit) return [];
        const wait = `${node} ${connection} ${stream} ${sent}`;
        const since = waits.get(wait) ?? outgoing;
        waits.set(wait, since);
        return outgoing.map((other, index) => other.sent - (since[index]?.sent ?? 0));
      });
      const lead = Math.max(0, ...leads);
      return lead === 0 ? undefined : lead <= bytesMax || `one has sent ${lead} bytes`;
    };
  });
}

export function timedOf({ challengeTicks, sendBufferBytes }: Settings): readonly TimedProperty[] {
  const challengeBytes = bytesOf({ type: 'PathChallenge', token: 1 });
  const ticks = ({ congestion }: Endpoint): number => Math.ceil(congestion.time.timeout);
  return [
    within<Endpoint>('a packet is acknowledged, or a probe is sent, within the probe timeout', {
      pending: oldest,
      closes: ({ before, after }) =>
        before?.flight.some(({ number }) => !after?.flight.some((one) => one.number === number)) &&
        oldest(before),
      ticks,
    }),

    within<Endpoint>('a challenge is repeated while the budget lasts', {
      pending: ({ candidate }) => (candidate?.budget ?? 0) >= challengeBytes,
      closes: (step) => sent(step, 'Packet').some(({ frame }) => frame.type === 'PathChallenge'),
      ticks: challengeTicks,
    }),
    starvesNoStream(2 * sendBufferBytes),
  ];
}
