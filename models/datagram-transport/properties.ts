/** What the specifications leave out: calls, the congestion window, round trips, and the bounds on memory. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
  timeOf,
} from 'lockstep/model';
import type { Operation, Output } from '../../impl/datagram-transport/endpoint.ts';
import type { Settings } from '../../impl/datagram-transport/options.ts';
import type { Message } from '../../impl/datagram-transport/packet.ts';
import type { Endpoint, InFlight } from '../../impl/datagram-transport/state.ts';
import { afterRoundTrip } from '../../impl/lib/retransmission-time.ts';
import { messageReaders, outcomeIn, persistsFirst } from '../lib/step-io.ts';
import { numbersIn, packetsIn, triggerOf } from './observations.ts';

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

function callProperties({ sendBufferBytes }: Settings): readonly StepProperty[] {
  return [
    stepProperty<Endpoint>(
      'a call returns at once with all that has arrived, and only a write beyond the buffer fails',
      ({ event }) => event.type === 'call',
      (step) => {
        const { event, before, after } = step;
        const operation = ('operation' in event && event.operation) as Operation;
        const outcome = outcomeIn(step);
        const unsent =
          operation.type === 'write'
            ? before.outgoing[operation.stream]?.unsent + operation.data
            : '';
        if (unsent.length > sendBufferBytes) return outcome?.type === 'fail';
        if (outcome?.type !== 'ok') return false;
        const { connection, data } = outcome.output as Output;
        const rest = operation.type === 'read' ? after.incoming[operation.stream] : undefined;
        const isLatest = operation.type !== 'latest' || data === before.latest.value;
        return (
          connection === before.connection && isLatest && rest?.buffered.has(rest.read) !== true
        );
      },
    ),
    stepProperty<Endpoint>(
      'a new connection or path is durable before it is used',
      (step) => !isSamePath(step),
      (step) => {
        const { connection, path } = step.after;
        return (
          persistsFirst(step) &&
          step.effects.some((one) => 'record' in one && sameData(one.record, { connection, path }))
        );
      },
    ),
  ];
}

export function acceptanceProperty(appliesTo: (step: Step) => boolean = always): StepProperty {
  return stepProperty<Endpoint>(
    'a packet for the right address is accepted once, or reset if its connection is over',
    (step) => received(step, 'Packet') !== undefined && appliesTo(step),
    (step) => {
      const { node, before, after } = step;
      const { path, connection, number, frame } = received(step, 'Packet') as Extract<
        Message,
        { type: 'Packet' }
      >;
      if (node === 'client' && path !== before.path)
        return step.effects.length === 0 && sameData(before, after);
      const [reset] = sent(step, 'StatelessReset');
      if (connection < before.connection)
        return reset?.path === path && reset.connection === before.connection;
      const has = ({ arrived }: Endpoint): boolean =>
        number <= arrived.forgotten || numbersIn(arrived.ranges).has(number);
      const isFresh = connection > before.connection || !has(before);
      const sends = (type: string): boolean =>
        packetsIn(step.effects).some((one) => one.frame.type === type);
      return (
        after.connection === connection &&
        has(after) &&
        sends('PathChallenge') === (isFresh && after.candidate?.path === path) &&
        sends('PathResponse') === (isFresh && frame.type === 'PathChallenge')
      );
    },
  );
}

function windowProperties(settings: Settings): readonly StepProperty[] {
  const { controller, initialWindow, windowMax, probeTicksMin, probeTicksMax } = settings;
  return [
    stepProperty<Endpoint>(
      'only a probe is sent beyond the congestion window',
      ({ event, after, before }) =>
        triggerOf(event) !== 'probe' &&
        after.flight.some((one) => !before.flight.includes(one) && one.number >= before.next),
      ({ after }) => after.flight.length <= after.congestion.window.cwnd,
    ),
    stepProperty<Endpoint>(
      'a new path starts with the initial window and timeout',
      (step) => !isSamePath(step),
      ({ before, after }) =>
        sameData(after.congestion, {
          window: { cwnd: initialWindow, ssthresh: windowMax, credit: 0 },
          time: { timeout: probeTicksMin },
          recoveryEnd: after.connection === before.connection ? before.next : 1,
          timeouts: 0,
        }),
    ),
    stepProperty<Endpoint>(
      'a probe doubles the timeout, and the third in a row collapses the window',
      ({ event }) => triggerOf(event) === 'probe',
      ({ before: { congestion: old }, after: { congestion } }) =>
        congestion.time.timeout >= Math.min(2 * old.time.timeout, probeTicksMax) &&
        congestion.time.timeout <= 2 * old.time.timeout &&
        congestion.timeouts === old.timeouts + 1 &&
        sameData(
          congestion.window,
          congestion.timeouts === 3 ? controller.restart(old.window) : old.window,
        ),
    ),
    stepProperty<Endpoint>(
      'the window shrinks once for each loss episode, and grows only if it was used up',
      (step) => resolved(step).acked.length > 0,
      (step) => {
        const { acked, lost } = resolved(step);
        const { congestion: old, flight, next } = step.before;
        const { window, recoveryEnd, timeouts } = step.after.congestion;
        const recent = (some: readonly InFlight[]): number =>
          some.filter(({ number }) => number >= old.recoveryEnd).length;
        // A new episode covers all packets so far. The same step may send further ones, before the reduction or after it.
        const coversSent = next <= recoveryEnd && recoveryEnd <= step.after.next;
        if (timeouts !== 0 || !(recent(lost) > 0 ? coversSent : recoveryEnd === old.recoveryEnd))
          return false;
        if (recent(lost) > 0) return sameData(window, controller.reduce(old.window, flight.length));
        if (flight.length < Math.floor(old.window.cwnd) || recent(acked) === 0)
          return sameData(window, old.window);
        const doubled = Math.min(old.window.cwnd + recent(acked), windowMax);
        if (doubled <= old.window.ssthresh) return window.cwnd === doubled;
        return window.cwnd >= old.window.cwnd && window.cwnd <= doubled;
      },
    ),
  ];
}

/** The soak has no simulated world, whose clock this property reads. */
export function roundTripProperty({
  probeTicksMin: least,
  probeTicksMax: most,
}: Settings): StepProperty {
  return stepProperty<Endpoint>(
    'a round trip is measured from the sending of the largest acknowledged packet',
    (step) => isSamePath(step) && triggerOf(step.event) !== 'probe',
    (step) => {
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
    },
  );
}

export function stepPropertiesOf(settings: Settings): readonly StepProperty[] {
  return [...callProperties(settings), ...windowProperties(settings)];
}
