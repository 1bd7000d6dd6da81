/** What holds for every connection and every step of a host. The mapping to TcpStream follows only one stream. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import type { Connection } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import type { Setting } from '../../impl/tcp/options.ts';
import { arrivalRules, verdictOn } from './arrival-rules.ts';
import { callRules } from './call-rules.ts';
import { congestionRules } from './congestion-rules.ts';
import { segmentRules } from './segment-rules.ts';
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
  return nodeInvariant<Host>(name, always, ({ connections, context }) => {
    for (const [key, connection] of connections) {
      const result = allOf(claims(connection, context.setting));
      if (result !== true) return `connection ${key}: ${result}`;
    }
    return true;
  });
}

export const invariants: readonly NodeInvariant[] = [
  ofConnections(
    'a sender fills its windows, and exceeds them by at most a probe',
    (one, setting) => {
      const [flight, window] = [gap(one.acked, one.next), gap(one.acked, one.edge)];
      const pending = one.queue.length + (one.isFinPending ? 1 : 0);
      const { lost = 0, duplicates = 0, window: { cwnd = Infinity } = {} } = one.congestion ?? {};
      const admitted = (Math.floor(cwnd) + duplicates) * setting.segmentBytes;
      const isEstablished = !isOpening(one) && one.state !== 'CLOSED';
      return {
        'an established connection has the congestion control that it names':
          !isEstablished ||
          (one.congestion === undefined) === (one.congestionControl === undefined),
        'the queue is within its limit': one.queue.length <= setting.queueBytes,
        'all that both windows admit is sent':
          flight - lost >= Math.max(0, Math.min(pending, window, admitted)),
        'the window is respected': flight <= Math.max(1, window),
        'only written bytes are sent': flight <= (isOpening(one) ? 1 : pending),
        'a FIN is pending in the closing states only':
          one.isFinPending === ['FIN-WAIT-1', 'CLOSING', 'LAST-ACK'].includes(one.state),
        'numbers have 32 bits': [one.acked, one.next, one.edge, one.expected].every(
          (n) => n === (n | 0),
        ),
      };
    },
  ),
  ofConnections('a connection starts with the initial RTO', (one, { timeout }) => ({
    'the RTO is within its bounds':
      one.time.timeout >= timeout.least && one.time.timeout <= timeout.most,
    'it is the initial one until the SYN times out':
      !isOpening(one) || one.recover !== undefined || one.time.timeout === timeout.least,
  })),
  ofConnections('a receiver keeps only what fits its buffer', (one, { bufferBytes }) => {
    const held = gap(one.unread, one.expected);
    return {
      'the buffer has the unread bytes':
        one.buffer.length === held - (one.hasEnded && held > 0 ? 1 : 0),
      'the buffer is within its limit': held <= bufferBytes,
      'out-of-order bytes are in the window': [...one.outOfOrder.keys()].every(
        (number) => gap(one.expected, number) > 0 && gap(one.unread, number) < bufferBytes,
      ),
      'a closed connection is kept only for its user':
        one.state !== 'CLOSED' || one.wasReset || held > 0,
    };
  }),
  nodeInvariant<Host>(
    'a host has at most connectionsMax connections',
    always,
    ({ connections, context }) => connections.size <= context.setting.connectionsMax,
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
    const isKept = from && to && from.state !== 'CLOSED' && to.state !== 'LISTEN' && !to.wasReset;
    return isKept && to.state !== 'CLOSED' && from.state !== 'LISTEN'
      ? holds(from, to, step)
      : true;
  });
}

/** RFC 6298, sections 2, 3 and 5. */
function rtoRules(from: Connection, to: Connection, { event, before, effects }: NodeStep<Host>) {
  const { now, setting } = before.context;
  const { least, most } = setting.timeout;
  const { measured, smoothed } = from.time;
  const isSample = measured !== undefined && now !== undefined && gap(measured.end, to.acked) >= 0;
  let { timeout } = from.time;
  let trip = smoothed?.trip;
  let variation = smoothed?.variation;
  if (event.type === 'timer') timeout *= 2;
  else if (isSample) {
    const sample = now - measured.since;
    const error = Math.abs((trip ?? 0) - sample);
    variation = smoothed ? (3 * smoothed.variation + error) / 4 : sample / 2;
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
    'SRTT and RTTVAR follow the samples':
      isNear(to.time.smoothed?.trip, trip) && isNear(to.time.smoothed?.variation, variation),
    'only new data is timed, and a retransmission ends the measurement (Karn)':
      to.time.measured?.end === wanted?.end && to.time.measured?.since === wanted?.since,
  });
}

/** RFC 6298, section 5, and RFC 9293, section 3.10.7.4. The timed properties check the same in the histories on a clock. */
function restartRules(
  from: Connection,
  to: Connection,
  { event, before, effects }: NodeStep<Host>,
) {
  const isSet = (kind: string): boolean =>
    effects.some((effect) => effect.kind === 'setTimer' && effect.timer.startsWith(kind));
  const arrived = arrivedIn(event);
  const isFin = arrived?.type === 'Fin' && verdictOn(arrived, from, before) === 'accept';
  return allOf({
    'the retransmission timer is started exactly when it is due':
      isSet('again') ===
      (isPending(to) && (!isPending(from) || from.acked !== to.acked || event.type === 'timer')),
    'TIME-WAIT starts on entry, and with each copy of the FIN':
      isSet('wait') === (to.state === 'TIME-WAIT' && (from.state !== 'TIME-WAIT' || isFin)),
  });
}

/** An ISN is used once, also across crashes: its block is reserved before the SYN leaves. */
function isnRules({ before, after, event, effects }: NodeStep<Host>): true | string {
  const { firstIsn = -2, isnStep, isnBlock } = before.context.setting;
  const at = nameIn(event, before);
  const state = (at && find(before, at)?.state) ?? 'CLOSED';
  const isFresh = state === 'CLOSED' || state === 'LISTEN';
  const syn = sentIn(effects).find(({ type }) => isFresh && type.startsWith('Syn'));
  if (syn === undefined)
    return allOf({ 'the count is unchanged': after.isnCount === before.isnCount });
  return allOf({
    'the count grows by one': after.isnCount === before.isnCount + 1,
    'the SYN has the next number': syn.seq === ((firstIsn + before.isnCount * isnStep) | 0),
    'a new block is reserved first':
      (before.isnCount % isnBlock === 0) === (effects[0]?.kind === 'persist'),
  });
}

export const stepProperties: readonly StepProperty[] = [
  ofKept('the RTO follows RFC 6298', rtoRules),
  ofKept('only an acknowledgement of new data or a timeout restarts a running timer', restartRules),
  ofKept('the right segments are sent and retransmitted', segmentRules),
  ofKept('the congestion window follows RFC 5681', congestionRules),
  stepProperty<Host>('initial sequence numbers are not reused', always, isnRules),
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
  stepProperty<Host>(
    'a host has the time of its last clock input',
    always,
    ({ before, after, event }) => {
      const given = event.type === 'input' ? (event.input as { readonly now?: number }) : {};
      return after.context.now === (given.now ?? before.context.now);
    },
  ),
  stepProperty<Host>('a call is answered as soon as its result is known', always, callRules),
];

/** This property reads the world, which is too slow for the soak. There the timed properties check the timers. */
export const timersMatch = stepProperty<Host>(
  'a timer runs for pending data and for TIME-WAIT, and reserved numbers are durable',
  always,
  ({ node, after, world, effects }) => {
    const wanted = [...after.connections].flatMap(([key, one]) => [
      ...(isPending(one) ? [`again ${key}`] : []),
      ...(one.state === 'TIME-WAIT' ? [`wait ${key}`] : []),
    ]);
    const { timers = new Map(), records = [] } = world.nodes.get(node) ?? {};
    const restarted = world.protocol.program(node).start(node, records, new Map()).state as Host;
    return allOf({
      [`the timers are [${wanted.join(', ')}]`]:
        timers.size === wanted.length && wanted.every((timer) => timers.has(timer)),
      'a new timer has the length of the RTO or of TIME-WAIT': effects.every((effect) => {
        if (effect.kind !== 'setTimer') return true;
        const [kind, key] = timerParts(effect.timer);
        const rto = after.connections.get(key)?.time.timeout;
        return effect.ticks === (kind === 'wait' ? after.context.setting.timeWait : rto);
      }),
      'a restart would skip the used numbers': restarted.isnCount >= after.isnCount,
    });
  },
);
