/** What holds for every connection and every step of a host. The mapping to TcpStream follows only one stream. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Connection, Setting } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import { arrivalRules } from './arrival-rules.ts';
import { callRules } from './call-rules.ts';
import {
  allOf,
  arrivedIn,
  find,
  gap,
  isOpening,
  isPending,
  nameIn,
  sentIn,
  sizeOf,
} from './steps.ts';

const always = (): boolean => true;

function ofConnections(
  name: string,
  claims: (connection: Connection, setting: Setting) => Readonly<Record<string, boolean>>,
): NodeInvariant {
  return nodeInvariant<Host>(name, always, ({ connections, place }) => {
    for (const [key, connection] of connections) {
      const result = allOf(claims(connection, place.setting));
      if (result !== true) return `connection ${key}: ${result}`;
    }
    return true;
  });
}

export const invariants: readonly NodeInvariant[] = [
  ofConnections('a sender fills the window, and exceeds it by at most a probe', (one, setting) => {
    const [flight, window] = [gap(one.acked, one.next), gap(one.acked, one.edge)];
    const pending = one.queue.length + (one.isEnding ? 1 : 0);
    return {
      'the queue is within its limit': one.queue.length <= setting.queueBytes,
      'all that the window admits is sent': flight >= Math.max(0, Math.min(pending, window)),
      'the window is respected': flight <= Math.max(1, window),
      'only written bytes are sent': flight <= (isOpening(one) ? 1 : pending),
      'a FIN is pending in the closing states only':
        one.isEnding === ['FIN-WAIT-1', 'CLOSING', 'LAST-ACK'].includes(one.state),
      'numbers have 32 bits': [one.acked, one.next, one.edge, one.expected].every(
        (n) => n === (n | 0),
      ),
    };
  }),
  ofConnections('a receiver keeps only what fits its buffer', (one, { bufferBytes }) => {
    const held = gap(one.unread, one.expected);
    return {
      'the buffer has the unread bytes':
        one.buffer.length === held - (one.hasEnded && held > 0 ? 1 : 0),
      'the buffer is within its limit': held <= bufferBytes,
      'out-of-order bytes are in the window': [...one.ahead.keys()].every(
        (number) => gap(one.expected, number) > 0 && gap(one.unread, number) < bufferBytes,
      ),
      'a closed connection is kept only for its user':
        one.state !== 'CLOSED' || one.isBroken || held > 0,
    };
  }),
  nodeInvariant<Host>(
    'a host has at most connectionsMax connections',
    always,
    ({ connections, place }) => connections.size <= place.setting.connectionsMax,
  ),
];

/** A property of the steps that keep a connection, with its control block before and after. */
function ofKept(
  name: string,
  holds: (from: Connection, to: Connection, step: NodeStep<Host>) => true | string,
): StepProperty {
  return stepProperty<Host>(name, always, (step) => {
    const at = nameIn(step.event, step.before);
    const [from, to] = at ? [find(step.before, at), find(step.after, at)] : [];
    const isKept = from && to && from.state !== 'CLOSED' && to.state !== 'LISTEN' && !to.isBroken;
    return isKept && to.state !== 'CLOSED' && from.state !== 'LISTEN'
      ? holds(from, to, step)
      : true;
  });
}

/** RFC 6298, sections 2, 3 and 5. */
function rtoRules(from: Connection, to: Connection, { event, before, effects }: NodeStep<Host>) {
  const { now, setting } = before.place;
  const { least, most } = setting.timeout;
  const { measured, smoothed } = from.time;
  const isSample = measured !== undefined && now !== undefined && gap(measured.end, to.acked) >= 0;
  let { timeout } = from.time;
  let trip = smoothed?.trip;
  if (event.type === 'timer') timeout *= 2;
  else if (isSample) {
    const sample = now - measured.since;
    const error = Math.abs((trip ?? 0) - sample);
    const variation = smoothed ? (3 * smoothed.variation + error) / 4 : sample / 2;
    trip = (7 * (trip ?? sample) + sample) / 8;
    timeout = Math.max(least, trip + 4 * variation);
  } else if (isOpening(from) && !isOpening(to) && timeout > least) timeout = 3 * least;
  const isResent = sentIn(effects).some((one) => sizeOf(one) > 0 && gap(one.seq, from.next) > 0);
  const kept = isSample || isResent || event.type === 'timer' ? undefined : measured;
  const isStarted = to.next !== from.next && event.type !== 'timer' && now !== undefined;
  const wanted = kept ?? (isStarted ? { end: to.next, since: now } : undefined);
  const isNear = (a = -1, b = -1): boolean => Math.abs(a - b) < 1e-6;
  return allOf({
    [`the RTO is ${Math.min(most, timeout)}`]: isNear(to.time.timeout, Math.min(most, timeout)),
    'SRTT follows the samples': isNear(to.time.smoothed?.trip, trip),
    'only new data is timed, and a retransmission ends the measurement (Karn)':
      to.time.measured?.end === wanted?.end && to.time.measured?.since === wanted?.since,
  });
}

function segmentRules(
  from: Connection,
  to: Connection,
  { before, event, effects }: NodeStep<Host>,
) {
  const { bufferBytes, segmentBytes } = before.place.setting;
  const sent = sentIn(effects).filter(({ type }) => type !== 'Reset');
  const last = sent.at(-1);
  const room = bufferBytes - gap(to.unread, to.expected);
  const fresh = sent.filter((one) => gap(from.next, one.seq) >= 0);
  const resent = sent.filter((one) => sizeOf(one) > 0 && !fresh.includes(one));
  const acknowledged = gap(from.acked, to.acked);
  const isClosed = ({ acked, edge }: Connection): boolean => gap(acked, edge) <= 0;
  const isPartial =
    from.recover !== undefined && acknowledged > 0 && gap(to.acked, from.recover) > 0;
  const isReopened = isClosed(from) && !isClosed(to) && to.acked !== from.next;
  const isTimeout = event.type === 'timer' && from.acked !== from.next;
  const isSynAck = from.state === 'SYN-SENT' && to.state === 'SYN-RECEIVED';
  return allOf({
    'a segment has the queued bytes of its numbers, and at most MSS': sent.every(
      ({ type, seq, bytes }) => {
        const at = gap(to.acked, seq);
        if (type === 'Fin') return to.isEnding && at === to.queue.length;
        if (type !== 'Data') return bytes === '';
        return bytes !== '' && bytes.length <= segmentBytes && to.queue.startsWith(bytes, at);
      },
    ),
    'new segments cover the new numbers once':
      fresh.reduce((sum, one) => sum + sizeOf(one), 0) === gap(from.next, to.next),
    'only the last new segment is shorter than MSS': fresh
      .filter(({ type }) => type === 'Data')
      .every(({ bytes }, at, all) => at === all.length - 1 || bytes.length === segmentBytes),
    'an acknowledgement has a number that the peer accepts': sent.every(
      ({ type, seq }) => type !== 'Ack' || seq === (gap(to.next, to.edge) < 0 ? to.edge : to.next),
    ),
    'the last segment has the current acknowledgement and window':
      last === undefined ||
      (last.ack === to.expected && (last.window === room || resent.includes(last))),
    'a read that frees room updates the window':
      to.unread === from.unread || to.hasEnded || isOpening(from) || last?.window === room,
    'the oldest segment is retransmitted at a timeout, a partial acknowledgement or a reopened window':
      resent.length === (isTimeout || isPartial || isReopened || isSynAck ? 1 : 0) &&
      resent.every((one) => one.seq === to.acked && sizeOf(one) <= gap(to.acked, from.next)),
    'recovery lasts from a timeout until all that was sent by then is acknowledged':
      to.recover === recoverAfter(from, to, event.type === 'timer'),
  });
}

function recoverAfter(from: Connection, to: Connection, isTimeout: boolean): number | undefined {
  if (isTimeout) return to.next;
  return from.recover !== undefined && gap(to.acked, from.recover) > 0 ? from.recover : undefined;
}

/** A first number is used once, also across crashes: its block is reserved before the SYN leaves. */
function initialNumbers({ before, after, event, effects }: NodeStep<Host>): true | string {
  const { firstNumber = -2, firstNumberStep, firstNumbersAtOnce } = before.place.setting;
  const at = nameIn(event, before);
  const state = (at && find(before, at)?.state) ?? 'CLOSED';
  const isFresh = state === 'CLOSED' || state === 'LISTEN';
  const syn = sentIn(effects).find(({ type }) => isFresh && type.startsWith('Syn'));
  if (syn === undefined) return allOf({ 'the count is unchanged': after.count === before.count });
  return allOf({
    'the count grows by one': after.count === before.count + 1,
    'the SYN has the next number': syn.seq === ((firstNumber + before.count * firstNumberStep) | 0),
    'a new block is reserved first':
      (before.count % firstNumbersAtOnce === 0) === (effects[0]?.kind === 'persist'),
  });
}

export const stepProperties: readonly StepProperty[] = [
  ofKept('the RTO follows RFC 6298', rtoRules),
  ofKept('segments say what the control block says', segmentRules),
  stepProperty<Host>('initial sequence numbers are not reused', always, initialNumbers),
  stepProperty<Host>(
    'a step concerns one connection',
    always,
    ({ before, after, event, effects }) => {
      const at = nameIn(event, before);
      const others = ({ connections }: Host): readonly Connection[] =>
        [...connections.values()].filter(({ peer, port }) => peer !== at?.peer || port !== at.port);
      const [from, to] = [others(before), others(after)];
      return allOf({
        'the others are unchanged':
          from.length === to.length && from.every((one) => sameData(one, find(after, one))),
        'segments go to its peer and port': sentIn(effects).every(
          ({ dest, port }) => dest === at?.peer && port === at.port,
        ),
      });
    },
  ),
  stepProperty<Host>(
    'an arriving segment is processed as RFC 9293 says',
    ({ event }) => arrivedIn(event) !== undefined,
    arrivalRules,
  ),
  stepProperty<Host>('a call is answered as soon as its result is known', always, callRules),
];

/** It reads the world, which is too slow for the soak. There the timed properties check the timers. */
export const timersMatch = stepProperty<Host>(
  'a timer runs for pending data and for TIME-WAIT, and reserved numbers are durable',
  always,
  ({ node, after, world }) => {
    const wanted = [...after.connections].flatMap(([key, one]) => [
      ...(isPending(one) ? [`again ${key}`] : []),
      ...(one.state === 'TIME-WAIT' ? [`wait ${key}`] : []),
    ]);
    const { timers = new Map(), records = [] } = world.nodes.get(node) ?? {};
    const restarted = world.protocol.program(node).start(node, records, new Map()).state as Host;
    return allOf({
      [`the timers are [${wanted.join(', ')}]`]:
        timers.size === wanted.length && wanted.every((timer) => timers.has(timer)),
      'a restart would skip the used numbers': restarted.count >= after.count,
    });
  },
);
