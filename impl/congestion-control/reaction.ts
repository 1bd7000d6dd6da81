/**
 * A sender's reaction to ACKs, ECN marks and timeouts: RFC 5681 and RFC 6582. Fast recovery does
 * not inflate the window. Each duplicate ACK counts as a packet that has left the network instead,
 * which admits the same packets.
 */
import { afterRetransmission, afterRoundTrip, afterTimeout } from '../lib/retransmission-time.ts';
import type { Ack } from './message.ts';
import { type Context, type Flow, highestSent, inflight, type Transition } from './sender.ts';

type Feedback = Pick<Ack, 'acked' | 'marked'>;

export function receiveAck(flow: Flow, feedback: Feedback, context: Context): Transition {
  if (feedback.acked <= flow.acked)
    return isLoss(flow, feedback, context) ? threeDup(flow, context) : dupAck(flow, feedback);
  const isMarked = feedback.marked && feedback.acked > flow.recover && !isReacting(flow);
  return (isMarked ? ecnMark : ack)(flow, feedback, context);
}

/** The window was reduced, and neither grows nor shrinks until `recover` is acknowledged. */
function isReacting({ phase }: Flow): boolean {
  return phase === 'reduced' || phase === 'recovery';
}

/**
 * Advances the cumulative acknowledgement, and takes an RTT sample if it covers the timed packet.
 */
function acknowledged(flow: Flow, { acked }: Feedback, context: Context): Flow {
  const { now, timeout, granularity } = context;
  const { measured } = flow.time;
  const isMeasured = measured !== undefined && acked >= measured.end;
  return {
    ...flow,
    acked,
    sent: Math.max(flow.sent, acked),
    dups: 0,
    time: isMeasured
      ? afterRoundTrip(flow.time, now - measured.since, timeout, granularity)
      : flow.time,
  };
}

/**
 * In fast recovery, a partial ACK shows that the next packet is lost too.
 *
 * @spec CongestionControl!Ack
 */
export function ack(flow: Flow, feedback: Feedback, context: Context): Transition {
  const { phase, recover, dups } = flow;
  const after = acknowledged(flow, feedback, context);
  const isOver = phase === 'timeout' ? feedback.acked > recover : feedback.acked >= recover;
  if (phase === 'recovery' && !isOver) {
    const left = Math.max(0, dups + 1 - (feedback.acked - flow.acked));
    // The ACK of a timed packet would have to wait for this retransmission.
    const time = afterRetransmission(after.time);
    return { flow: { ...after, time, dups: departed(left, after) }, sends: [feedback.acked + 1] };
  }
  const window = isReacting(flow) ? flow.window : grown(flow, feedback, context);
  return { flow: { ...after, window, phase: isOver ? 'open' : phase }, sends: [] };
}

/**
 * The window of an application-limited sender does not grow, because the network has not been
 * tested with it.
 */
function grown(flow: Flow, { acked }: Feedback, { controller, windowMax, now }: Context) {
  const { window, time } = flow;
  if (inflight(flow) + 1 <= window.cwnd) return window;
  const trip = time.smoothed?.trip ?? 0;
  const next = controller.grow(window, { count: acked - flow.acked, now, trip });
  return { ...next, cwnd: Math.min(next.cwnd, windowMax) };
}

/** Packets that duplicate ACKs admitted beyond the window do not count: RFC 5681, section 3.2. */
function reduced({ window, sent, acked }: Flow, { controller }: Context, cwndMin?: number) {
  return controller.reduce(window, Math.min(window.cwnd, sent - acked), cwndMin);
}

/**
 * A reduction without a loss. Marks shrink a window down to one packet: RFC 9438, section 4.6.
 *
 * @spec CongestionControl!EcnMark
 */
export function ecnMark(flow: Flow, feedback: Feedback, context: Context): Transition {
  const after = acknowledged(flow, feedback, context);
  const window = reduced(flow, context, 1);
  return { flow: { ...after, window, phase: 'reduced', recover: after.sent }, sends: [] };
}

/** Limits a count of duplicate ACKs to the outstanding packets, less the missing one. */
function departed(count: number, { sent, acked }: Flow): number {
  return Math.max(0, Math.min(count, sent - acked - 1));
}

/**
 * After a timeout, needless retransmissions cause duplicate ACKs that show no loss (RFC 6582,
 * section 4).
 */
function isLoss(flow: Flow, { acked }: Feedback, { duplicateThreshold }: Context): boolean {
  const { phase, dups } = flow;
  const isAtThreshold = departed(dups + 1, flow) === duplicateThreshold;
  return acked === flow.acked && isAtThreshold && (phase === 'open' || phase === 'reduced');
}

/**
 * An ACK below the cumulative acknowledgement was reordered, and does not count.
 *
 * @spec CongestionControl!DupAck
 */
export function dupAck(flow: Flow, { acked }: Feedback): Transition {
  const dups = acked === flow.acked ? departed(flow.dups + 1, flow) : flow.dups;
  return { flow: { ...flow, dups }, sends: [] };
}

/**
 * Fast retransmit, and the start of fast recovery.
 *
 * @spec CongestionControl!ThreeDup
 */
export function threeDup(flow: Flow, context: Context): Transition {
  const time = afterRetransmission(flow.time);
  const window = flow.phase === 'open' ? reduced(flow, context) : flow.window;
  return {
    flow: {
      ...flow,
      window,
      time,
      dups: context.duplicateThreshold,
      phase: 'recovery',
      recover: highestSent(flow),
    },
    sends: [flow.acked + 1],
  };
}

/**
 * The retransmission timeout. All packets in flight count as lost, and slow start begins again with
 * one packet.
 *
 * @spec CongestionControl!Rto
 */
export function rto(flow: Flow, context: Context): Transition {
  const { acked, recover } = flow;
  const window = acked >= recover ? reduced(flow, context) : flow.window;
  const first = acked + 1;
  return {
    flow: {
      ...flow,
      sent: first,
      dups: 0,
      phase: 'timeout',
      recover: highestSent(flow),
      window: context.controller.restart(window),
      time: afterTimeout(flow.time, context.timeout),
    },
    sends: [first],
  };
}
