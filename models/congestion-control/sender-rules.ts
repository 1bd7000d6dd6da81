/** Step properties of every sender, for what the specification omits: payloads, RTT samples, the clock and the timers. */
import { keyOf, type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Client } from '../../impl/congestion-control/client.ts';
import type { Setting } from '../../impl/congestion-control/congestion-control.ts';
import { cubic } from '../../impl/congestion-control/cubic.ts';
import type { Message } from '../../impl/congestion-control/message.ts';
import type { Flow } from '../../impl/congestion-control/sender.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { violatedProperty } from './condition.ts';
import { cubicRules } from './cubic-rules.ts';

const { received, sent } = messageReaders<Message>();

type Step = NodeStep<Client>;

export const isClient = (state: object): boolean => 'flow' in state;
const ofClient = ({ before }: Step): boolean => isClient(before);

/** A step of a client that stays in its connection. */
const continues = ({ before, after }: Step): boolean =>
  isClient(before) && after.flow.written > 0 && before.connection === after.connection;

const timerOf = ({ event }: Step): string | undefined =>
  event.type === 'timer' ? event.timer : undefined;
const highest = (flow: Flow): number => Math.max(flow.sent, flow.recover);

/** RFC 6298, sections 2, 3 and 5. */
function rtoRules(step: Step, { timeout: { least, most } }: Setting): true | string {
  const { flow: from, now } = step.before;
  const to = step.after.flow;
  const { measured, smoothed } = from.time;
  let wanted = { timeout: from.time.timeout, trip: smoothed?.trip, variation: smoothed?.variation };
  const isSample = measured !== undefined && to.acked >= measured.end;
  const isTimeout = timerOf(step) === 'retry';
  if (isTimeout) wanted = { ...wanted, timeout: 2 * wanted.timeout };
  if (isSample) {
    const sample = now - measured.since;
    const variation = smoothed
      ? (3 * smoothed.variation + Math.abs(smoothed.trip - sample)) / 4
      : sample / 2;
    const trip = (7 * (smoothed?.trip ?? sample) + sample) / 8;
    wanted = { timeout: Math.max(least, trip + 4 * variation), trip, variation };
  }
  const isNear = (a = -1, b = -1): boolean => Math.abs(a - b) < 1e-6;
  const { trip, variation } = to.time.smoothed ?? {};
  if (
    !isNear(to.time.timeout, Math.min(most, wanted.timeout)) ||
    !isNear(trip, wanted.trip) ||
    !isNear(variation, wanted.variation)
  )
    return `the estimate must be ${JSON.stringify(wanted)}, with an RTO of at most ${most}`;
  const isFast = to.phase === 'recovery' && from.phase !== 'recovery';
  const kept = isSample || isTimeout || isFast ? undefined : measured;
  const timed = kept ?? (to.sent > highest(from) ? { end: to.sent, since: now } : undefined);
  return (
    sameData(to.time.measured, timed) ||
    'only a packet that is sent once is timed, one at a time (Karn)'
  );
}

/** The specification refuses a wrong reaction of alice. These rules also notice a missing one. */
function reactionRules(step: Step, setting: Setting): true | string {
  const [from, to] = [step.before.flow, step.after.flow];
  const admitted = Math.min(
    to.written,
    to.acked + setting.windowMax,
    to.acked + to.dups + Math.floor(to.window.cwnd),
  );
  if (to.sent < admitted) return 'the windows admit more packets than were sent';
  const ack = received(step, 'Ack');
  if (ack?.connection !== step.before.connection) return true;
  if (to.acked !== Math.max(from.acked, ack.acked)) return 'the acknowledgement is not taken';
  if (from.phase === 'timeout' && to.phase === 'recovery')
    return 'duplicate ACKs after a timeout trigger a fast retransmit';
  const isNewMark = ack.marked && ack.acked > Math.max(from.acked, from.recover);
  const mayReduce = from.phase === 'open' || from.phase === 'timeout';
  if (isNewMark && mayReduce && to.window.cwnd > Math.max(1, 0.7 * from.window.cwnd))
    return 'a mark must shrink every window of more than one packet';
  const isCounted = ack.acked === from.acked && from.dups < from.sent - from.acked - 1;
  const isLoss = isCounted && from.dups + 1 === setting.duplicateThreshold;
  if (isLoss && from.phase !== 'timeout' && to.phase !== 'recovery')
    return 'the duplicate ACK at the threshold must start fast recovery';
  return !isCounted || to.dups === from.dups + 1 || 'the duplicate ACK is not counted';
}

function payloadRules(step: Step, { packetBytes }: Setting): boolean {
  const { open, flow, connection } = step.after;
  const text = open?.bytes ?? '';
  const first = flow.written - Math.max(1, Math.ceil(text.length / packetBytes)) + 1;
  return sent(step, 'Packet').every((packet) => {
    const offset = (packet.number - first) * packetBytes;
    const isOwn = packet.connection === connection && packet.sender === step.node;
    return isOwn && offset >= 0 && packet.bytes === text.slice(offset, offset + packetBytes);
  });
}

/** The ticks of each timer that the step must set, or 0 if it must cancel it. */
function timersAfter(step: Step, setting: Setting): Readonly<Record<string, number>> {
  const { before, after, event } = step;
  const rto = Math.ceil(after.flow.time.timeout / setting.tickMillis);
  const hasGrown = ({ flow }: Client): boolean => flow.window.cwnd > setting.initialWindow;
  if (event.type === 'call')
    return { retry: rto, beat: setting.clockTicks, ...(hasGrown(before) && { idle: 0 }) };
  if (outcomeIn(step)) return { retry: 0, beat: 0, ...(hasGrown(after) && { idle: rto }) };
  if (timerOf(step) === 'beat') return { beat: setting.clockTicks };
  return timerOf(step) === 'retry' || after.flow.acked > before.flow.acked ? { retry: rto } : {};
}

function timerRules(step: Step, setting: Setting): true | string {
  const changes = step.effects.flatMap((effect) => {
    if (effect.kind === 'cancelTimer') return [[effect.timer, 0]];
    return effect.kind === 'setTimer' ? [[effect.timer, effect.ticks]] : [];
  });
  const wanted = timersAfter(step, setting);
  if (!sameData(Object.fromEntries(changes), wanted))
    return `the timers must change to ${keyOf(wanted)}`;
  const elapsed = timerOf(step) === 'beat' ? setting.clockTicks * setting.tickMillis : 0;
  return step.after.now === step.before.now + elapsed || 'the clock is wrong';
}

function connectionRules(step: Step, { initialWindow, timeout }: Setting): true | string {
  const { before, after, event } = step;
  const { written, acked, window, time } = after.flow;
  const opens = event.type === 'call' && before.flow.written === 0;
  if (after.connection !== before.connection + (opens ? 1 : 0))
    return 'the connection number is wrong';
  if (opens && (window.cwnd !== initialWindow || time.timeout !== timeout.least))
    return 'a connection starts with the initial window and RTO';
  const isStale = (received(step, 'Ack')?.connection ?? before.connection) !== before.connection;
  if (isStale && !sameData(before, after)) return 'an ACK of an earlier connection has an effect';
  if ((after.open === undefined) !== (acked === written))
    return 'a transfer is open exactly while it is unacknowledged';
  const outcome = outcomeIn(step)?.type;
  return (
    outcome === undefined ||
    outcome === (event.type === 'input' ? 'info' : 'ok') ||
    'the outcome is wrong'
  );
}

export function senderRules(setting: Setting): readonly StepProperty[] {
  const { initialWindow, windowMax } = setting;
  return [
    stepProperty<Client>(
      'every controller keeps the properties of the specification',
      continues,
      ({ before, after }) => violatedProperty(before.flow, after.flow) ?? true,
    ),
    stepProperty<Client>(
      'CUBIC follows RFC 9438',
      (step) => continues(step) && setting.clients.get(step.node) === cubic,
      (step) =>
        cubicRules(step.before.flow, step.after.flow, {
          timer: timerOf(step),
          now: step.before.now,
          initialWindow,
          windowMax,
        }),
    ),
    stepProperty<Client>('the RTO follows RFC 6298', continues, (step) => rtoRules(step, setting)),
    stepProperty<Client>('a sender takes every ACK, and fills its windows', continues, (step) =>
      reactionRules(step, setting),
    ),
    stepProperty<Client>('a packet carries its part of the text', ofClient, (step) =>
      payloadRules(step, setting),
    ),
    stepProperty<Client>(
      'a sender sets and cancels its timers when they are due',
      ofClient,
      (step) => timerRules(step, setting),
    ),
    stepProperty<Client>('transfers share a connection until one is abandoned', ofClient, (step) =>
      connectionRules(step, setting),
    ),
  ];
}
