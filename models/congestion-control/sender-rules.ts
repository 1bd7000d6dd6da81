/**
 * Requirements on every sender. The specification follows only one with NewReno, and has no clock.
 */
import { type NodeStep, type StepProperty, stepProperty, timeOf } from 'lockstep/model';
import type { Client } from '../../impl/congestion-control/client.ts';
import type { Setting } from '../../impl/congestion-control/congestion-control.ts';
import { cubic } from '../../impl/congestion-control/cubic.ts';
import type { Message } from '../../impl/congestion-control/message.ts';
import { type Flow, inflight } from '../../impl/congestion-control/sender.ts';
import { isTimer, messageReaders, outcomeIn } from '../lib/step-io.ts';

const { received } = messageReaders<Message>();

type Step = NodeStep<Client>;

export const isClient = (state: object): boolean => 'flow' in state;

/** A step of a client that stays in its connection. */
const continues = ({ before, after }: Step): boolean =>
  isClient(before) && after.flow.written > 0 && before.connection === after.connection;

const isReacting = ({ phase }: Flow) => phase === 'reduced' || phase === 'recovery';

/** The name of the specification's property that this change of a flow violates. */
function violatedProperty(from: Flow, to: Flow): string | undefined {
  const before = from.window;
  const after = to.window;
  const isSending = to.sent > Math.max(from.sent, to.acked);
  if (after.cwnd < 1) return 'CwndAtLeastOneInv';
  if (isSending && inflight(to) > after.cwnd) return 'InflightLeCwndProp';
  if (after.ssthresh < before.ssthresh && to.acked < from.recover) return 'HalveOncePerWindowProp';
  if (after.cwnd <= before.cwnd) return undefined;
  if (isReacting(from)) return 'NoGrowthInRecoveryProp';
  const isEarned = to.acked > from.acked && inflight(from) + 1 > before.cwnd;
  return isEarned ? undefined : 'GrowthIsEarnedProp';
}

/** RFC 6298. The estimator itself is that of impl/lib. */
function rtoRules(step: Step, { timeout, clockTicks, tickMillis }: Setting): true | string {
  const { time } = step.before.flow;
  const { flow: to, now } = step.after;
  if (isTimer(step, 'retry'))
    return to.time.timeout === Math.min(2 * time.timeout, timeout.most) || 'no backoff';
  if (time.measured === undefined || to.acked < time.measured.end)
    return to.time.timeout === time.timeout || 'the RTO changes without a sample';
  const least = Math.min((to.time.smoothed?.trip ?? 0) + clockTicks * tickMillis, timeout.most);
  if (to.time.timeout < least) return 'the RTO ignores the resolution of the clock';
  const sample = now - time.measured.since;
  const before = Math.abs((time.smoothed?.trip ?? sample) - sample);
  const after = Math.abs((to.time.smoothed?.trip ?? Infinity) - sample);
  return after < Math.max(before, 1e-6) || 'SRTT does not approach the sample';
}

/** RFC 9438, sections 4.2 to 4.8. A unit test compares the resulting rates with its tables. */
function cubicRules({ before: { flow: from }, after: { flow: to, now } }: Step): true | string {
  const { cwnd, curve } = from.window;
  const { peak = 0, stage } = to.window.curve ?? {};
  if (isReacting(to) && !isReacting(from)) {
    const kept = 0.7 * Math.min(cwnd, from.sent - from.acked);
    if (to.window.cwnd < kept || to.window.cwnd > Math.max(2, kept))
      return 'the decrease is not 0.7';
    const least = cwnd < (curve?.peak ?? 0) ? 0.7 * cwnd : cwnd;
    return (peak >= least && peak <= cwnd && !stage) || 'no new curve aims at the lost window';
  }
  if (to.window.cwnd < cwnd) return stage === undefined || 'a restart keeps the old curve';
  if (stage === undefined || to.window.cwnd === cwnd) return true;
  const wCubic = (seconds: number): number => 0.4 * (seconds - stage.k) ** 3 + peak;
  if (curve?.stage === undefined)
    return Math.abs(wCubic(0) - cwnd) < 1e-6 || 'the curve does not begin at the window';
  const trip = from.time.smoothed?.trip ?? 0;
  if (1000 * (stage.age - curve.stage.age) > Math.min(trip, now - curve.stage.at) + 1e-6)
    return 'the curve advances by more than the time of sending';
  const target = Math.min(wCubic(stage.age + trip / 1000), cwnd + 0.5);
  return to.window.cwnd <= Math.max(target, stage.reno) + 1e-6 || 'it outgrows the curve and Reno';
}

/** The specification refuses a wrong reaction of alice. These rules also notice a missing one. */
function reactionRules(step: Step, setting: Setting): true | string {
  const from = step.before.flow;
  const to = step.after.flow;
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

export function senderRules(setting: Setting): readonly StepProperty[] {
  return [
    stepProperty<Client>(
      'every controller keeps the properties of the specification',
      continues,
      ({ before, after }) => violatedProperty(before.flow, after.flow) ?? true,
    ),
    stepProperty<Client>(
      'CUBIC follows RFC 9438',
      (step) => continues(step) && setting.clients.get(step.node) === cubic,
      cubicRules,
    ),
    stepProperty<Client>('the RTO follows RFC 6298', continues, (step) => rtoRules(step, setting)),
    stepProperty<Client>('a sender takes every ACK, and fills its windows', continues, (step) =>
      reactionRules(step, setting),
    ),
    stepProperty<Client>(
      "a sender's clock follows the monotonic clock",
      (step) => continues(step) && step.before.flow !== step.after.flow,
      ({ world, node, after }) =>
        Math.abs(timeOf(world, node).monotonic - after.now / setting.tickMillis) <
        setting.clockTicks,
    ),
    stepProperty<Client>(
      'an abandoned transfer may have arrived',
      ({ event }) => event.type === 'input',
      (step) => (outcomeIn(step)?.type ?? 'info') === 'info',
    ),
  ];
}
