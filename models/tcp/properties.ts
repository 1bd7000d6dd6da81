/**
 * What the RFCs and the user interface require of a step, on every connection. The specifications
 * refuse a wrong reaction of the watched connection, but not a missing one.
 */
import {
  durableBeforeSent,
  type NodeStep,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Connection } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import { defaultFirstIsn } from '../../impl/tcp/options.ts';
import type { Segment } from '../../impl/tcp/segment.ts';
import type { Operation } from '../../impl/tcp/user.ts';
import { outcomeIn } from '../lib/step-io.ts';
import {
  allOf,
  arrivedIn,
  find,
  gap,
  isOpening,
  isRto,
  isZeroWindow,
  nameIn,
  sentIn,
  sizeOf,
  verdictOn,
} from './steps.ts';

const always = (): boolean => true;

/** A property of the steps that keep a connection, with its control block before and after. */
function ofKept(
  name: string,
  holds: (from: Connection, to: Connection, step: NodeStep<Host>) => true | string,
): StepProperty {
  return stepProperty<Host>(name, always, (step) => {
    const at = nameIn(step.event, step.before);
    const [from, to] = at ? [find(step.before, at), find(step.after, at)] : [];
    const isKept = from && to && from.state !== 'CLOSED' && to.state !== 'LISTEN' && !to.wasReset;
    return isKept && to.state !== 'CLOSED' && from.state !== 'LISTEN'
      ? holds(from, to, step)
      : true;
  });
}

/** RFC 9293, section 3.10.7, and RFC 5961. */
function arrivalRules({ event, before, after, effects }: NodeStep<Host>): true | string {
  const arrived = arrivedIn(event) as Segment;
  const name = { peer: arrived.source, port: arrived.port };
  const from = find(before, name);
  const to = find(after, name);
  const verdict = verdictOn(arrived, from, before);
  const [answer] = sentIn(effects);
  if (verdict === 'accept') return !from || !to || acceptanceRules(arrived, from, to, before);
  if (verdict === 'synchronize')
    return allOf({
      'the SYN is acknowledged': answer !== undefined && gap(arrived.seq, answer.ack) === 1,
      'its window is taken': to !== undefined && gap(to.next, to.edge) === arrived.window,
    });
  if (verdict === 'abort')
    return allOf({
      'a reset is not answered': answer === undefined,
      'a reset ends the connection, or a passive open listens again':
        from?.state === 'SYN-RECEIVED' && from.isPassive
          ? to?.state === 'LISTEN' && to.congestionControl === from.congestionControl
          : (to?.wasReset ?? after.openCall !== before.openCall),
    });
  const wanted = { ignore: undefined, reset: 'Reset', challenge: 'Ack' }[verdict];
  return allOf({
    'an unacceptable segment changes nothing': sameData(from, to),
    [`the answer is ${wanted ?? 'silence'}`]: answer?.type === wanted,
    'a reset has the numbers that its receiver expects':
      answer?.type !== 'Reset' ||
      (answer.seq === arrived.ack && gap(arrived.seq, answer.ack) === sizeOf(arrived)),
  });
}

function acceptanceRules(
  arrived: Segment,
  from: Connection,
  to: Connection,
  host: Host,
): true | string {
  const room = from.hasEnded
    ? 0
    : host.context.setting.bufferBytes - gap(from.unread, from.expected);
  const offset = gap(from.expected, arrived.seq);
  const offered = Array.from(
    { length: Math.min(sizeOf(arrived), room - offset) },
    (_, at) => (arrived.seq + at) | 0,
  );
  return allOf({
    'the acknowledgement is taken': gap(arrived.ack, to.acked) >= 0,
    'the send window ends where the peer last said':
      gap(from.edge, to.edge) === Math.max(0, gap(from.edge, arrived.ack) + arrived.window),
    'bytes within the receive window are kept':
      to.hasEnded ||
      [...offered, ...from.outOfOrder.keys()].every(
        (n) => gap(to.expected, n) < 0 || to.outOfOrder.has(n),
      ),
  });
}

function segmentRules(
  from: Connection,
  to: Connection,
  { before, event, effects }: NodeStep<Host>,
): true | string {
  const { bufferBytes, segmentBytes, timeout } = before.context.setting;
  const arrived = arrivedIn(event);
  const sent = sentIn(effects);
  const room = bufferBytes - gap(to.unread, to.expected);
  const isAccepted = arrived !== undefined && verdictOn(arrived, from, before) === 'accept';
  // An ACK may be delayed by 0.5 s, which is half of the minimum RTO (RFC 9293, section 3.8.6.3).
  const isDelayed = effects.some(
    (one) => one.kind === 'setTimer' && 2 * one.ticks <= timeout.least,
  );
  const isReopened = isZeroWindow(from) && !isZeroWindow(to) && to.acked !== from.next;
  return allOf({
    'a segment has at most MSS bytes': sent.every(({ bytes }) => bytes.length <= segmentBytes),
    'data and FIN are acknowledged, and at once if they are out of order':
      !isAccepted ||
      sizeOf(arrived) === 0 ||
      (isDelayed && sizeOf(arrived) === gap(from.expected, to.expected)) ||
      sent.some(({ ack }) => ack === to.expected),
    'an acknowledgement is not acknowledged':
      !isAccepted || sizeOf(arrived) > 0 || sent.every(({ type }) => type !== 'Ack'),
    'an acknowledgement has a number that the peer accepts': sent.every(
      ({ type, seq }) => type !== 'Ack' || gap(seq, to.edge) >= 0,
    ),
    // RFC 9293, section 3.8.6.2.2, lets a receiver withhold a smaller update.
    'a read that frees a segment, or half of the buffer, updates the window':
      gap(from.unread, to.unread) < Math.min(segmentBytes, bufferBytes / 2) ||
      to.hasEnded ||
      isOpening(from) ||
      sent.some(({ window }) => window === room),
    'a discarded probe is repeated when the window opens':
      !isReopened || sent.some(({ seq }) => seq === to.acked),
  });
}

/** RFC 6298. The estimator itself is that of impl/lib. */
function rtoRules(
  { time }: Connection,
  to: Connection,
  { event, before }: NodeStep<Host>,
): true | string {
  const { now = 0, setting } = before.context;
  if (isRto(event))
    return to.time.timeout === Math.min(2 * time.timeout, setting.timeout.most) || 'no backoff';
  if (time.measured === undefined || gap(time.measured.end, to.acked) < 0)
    return sameData(to.time.smoothed, time.smoothed) || 'SRTT changes without a sample';
  const sample = now - time.measured.since;
  const error = (trip = Infinity): number => Math.abs(trip - sample);
  const { trip = Infinity, variation = 0 } = to.time.smoothed ?? {};
  return allOf({
    'SRTT approaches the sample':
      error(trip) < 1e-6 || error(trip) < error(time.smoothed?.trip ?? sample),
    'the RTO covers SRTT and its variation':
      to.time.timeout + 1e-6 >= Math.min(trip + 4 * variation, setting.timeout.most),
  });
}

/** The definition of RFC 5681, section 2. */
function isDuplicateAck(from: Connection, { event, before }: NodeStep<Host>): boolean {
  const arrived = arrivedIn(event);
  if (arrived?.type !== 'Ack' || verdictOn(arrived, from, before) !== 'accept') return false;
  const isSame = arrived.ack === from.acked && arrived.window === gap(from.acked, from.edge);
  return isSame && from.acked !== from.next && !isZeroWindow(from);
}

/** RFC 5681. How much the window changes is up to the controller. */
function congestionRules(from: Connection, to: Connection, step: NodeStep<Host>): true | string {
  const { setting, now = 0 } = step.before.context;
  const { initialWindow = 10, segmentBytes } = setting;
  const was = from.congestion;
  const is = to.congestion;
  if (is === undefined) return true;
  const { cwnd, ssthresh } = is.window;
  if (was === undefined)
    return allOf({
      'a connection begins in slow start': cwnd < ssthresh,
      'the window is one segment only after a lost SYN':
        cwnd === (from.recover === undefined ? initialWindow : 1),
    });
  const flight = gap(from.acked, from.next);
  const acked = gap(from.acked, to.acked);
  const isTimeout = isRto(step.event) && !isZeroWindow(from);
  const isFull = flight - was.lost >= was.window.cwnd * segmentBytes;
  const isSlowStart = was.phase !== 'recovery' && was.window.cwnd < was.window.ssthresh;
  const isIdle = flight === 0 && now - (was.lastAck ?? now) > from.time.timeout;
  return allOf({
    'duplicate ACKs are counted, and no other segments':
      was.phase !== 'open' || isDuplicateAck(from, step) === is.duplicates > was.duplicates,
    'slow start grows a full window':
      !isSlowStart || !isFull || acked < segmentBytes || cwnd > was.window.cwnd,
    'the window grows by at most what is acknowledged':
      acked === 0 || cwnd - was.window.cwnd <= Math.ceil(acked / segmentBytes) + 1e-6,
    'a timeout lowers the threshold, unless an earlier one of this window has':
      !isTimeout ||
      (from.recover === undefined || was.phase === 'recovery'
        ? ssthresh <= Math.max(2, 0.7 * was.window.cwnd)
        : ssthresh === was.window.ssthresh),
    'the initial window applies again after an idle RTO':
      !isIdle || to.next === from.next || isZeroWindow(to) || cwnd <= initialWindow,
    'only a loss or an idle RTO shrinks the window':
      cwnd >= was.window.cwnd || isIdle || isTimeout || is.phase === 'recovery',
    'idle time counts from the last acknowledgement': acked === 0 || (is.lastAck ?? 0) === now,
  });
}

function sendsFirstSyn({ before, effects }: NodeStep<Host>): boolean {
  return sentIn(effects).some(
    ({ type, dest: peer, port }) =>
      type.startsWith('Syn') && !find(before, { peer, port })?.state.startsWith('SYN'),
  );
}

function isnRules({ before, after, effects, node, world }: NodeStep<Host>): true | string {
  const { firstIsn = defaultFirstIsn, isnStep } = before.context.setting;
  const records = world.nodes.get(node)?.records ?? [];
  const restarted = world.protocol.program(node).start(node, records, new Map()).state as Host;
  return allOf({
    'ISNs are isnStep apart':
      after.isnCount > before.isnCount &&
      gap(firstIsn + before.isnCount * isnStep, sentIn(effects)[0]?.seq ?? 0) === 0,
    'a restart would skip the used ones': restarted.isnCount >= after.isnCount,
  });
}

const opens = ({ type }: Operation): boolean => type === 'connect' || type === 'listen';

function isInvalid(operation: Operation, host: Host): boolean {
  const { self, setting } = host.context;
  const known = find(host, operation);
  if (opens(operation)) {
    if (operation.peer === self || !setting.hosts.includes(operation.peer)) return true;
    return known ? known.state !== 'CLOSED' : host.connections.size >= setting.connectionsMax;
  }
  if (known === undefined || operation.type !== 'write') return known === undefined;
  return (
    !['ESTABLISHED', 'CLOSE-WAIT'].includes(known.state) ||
    known.queue.length + operation.bytes.length > setting.queueBytes ||
    [...operation.bytes].some((byte) => byte > '\xff')
  );
}

function mustWait({ type }: Operation, connection: Connection | undefined): boolean {
  if (connection === undefined || connection.wasReset) return false;
  if (type === 'read') return connection.buffer === '' && !connection.hasEnded;
  if (type === 'write') return connection.queue !== '';
  return type === 'close' ? connection.isFinPending : isOpening(connection);
}

/** The table of calls in the README. */
function callRules(step: NodeStep<Host>): true | string {
  const { event, before, after, effects } = step;
  const operation = event.type === 'call' ? (event.operation as Operation) : before.openCall;
  if (operation === undefined) return true;
  const from = find(before, operation);
  const to = find(after, operation);
  const outcome = outcomeIn(step)?.type;
  if (event.type === 'call' && isInvalid(operation, before))
    return outcome === 'fail' || 'an invalid call is accepted';
  if (outcome === undefined) return mustWait(operation, to) || 'the call waits for nothing';
  if (operation.type === 'abort' || (event.type === 'input' && opens(operation)))
    return allOf({
      'the connection is dropped': to === undefined,
      'the peer is reset':
        !/SYN-RECEIVED|ESTABLISHED|FIN-WAIT|CLOSE-WAIT/.test(from?.state ?? '') ||
        sentIn(effects).some(({ type, seq }) => type === 'Reset' && seq === from?.next),
    });
  if (event.type === 'input' || arrivedIn(event)?.type === 'Reset' || from?.wasReset) {
    const mayHaveArrived = operation.type === 'write' || operation.type === 'close';
    return outcome === (mayHaveArrived ? 'info' : 'fail') || `an interrupted call is ${outcome}`;
  }
  return allOf({
    'a valid call succeeds': outcome === 'ok',
    'the call is complete': operation.type === 'read' || !mustWait(operation, to),
    'the connection has the controller that the call or the host names':
      !opens(operation) ||
      to?.congestionControl === { ...before.context.setting, ...operation }.congestionControl,
  });
}

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Host>(
    'an arriving segment is processed as RFC 9293 says',
    ({ event }) => arrivedIn(event) !== undefined,
    arrivalRules,
  ),
  ofKept('the peer gets the segments that it needs', segmentRules),
  ofKept('the RTO follows RFC 6298', rtoRules),
  ofKept('the congestion window follows RFC 5681', congestionRules),
  stepProperty<Host>('initial sequence numbers are not reused', sendsFirstSyn, isnRules),
  stepProperty<Host>('a call ends when its result is known', always, callRules),
  durableBeforeSent(),
];
