/**
 * What a sender makes of an acknowledgement, or of none: RFC 5681 and RFC 6582. The window is not inflated during recovery, as
 * it is there. Each duplicate counts as a packet that has left the network instead, which admits the same packets.
 */
import { afterRoundTrip, afterTimeout } from '../lib/retransmission-time.ts';
import type { Ack } from './message.ts';
import { type Flow, inflight, type Place, type Turn } from './sender.ts';

type Heard = Pick<Ack, 'acked' | 'marked'>;

export function hear(flow: Flow, heard: Heard, place: Place): Turn {
  if (heard.acked <= flow.acked)
    return isLoss(flow, heard, place) ? threeDup(flow, place) : dupAck(flow, heard);
  const isMarked = heard.marked && heard.acked > flow.recover && !isReacting(flow);
  return (isMarked ? ecnMark : ack)(flow, heard, place);
}

/** The window has been reduced, and is not to grow or to be reduced again. */
function isReacting({ phase }: Flow): boolean {
  return phase === 'reduced' || phase === 'recovery';
}

/** Those are acknowledged, and their round trip may be measured. */
function learned(flow: Flow, { acked }: Heard, { now, timeout }: Place): Flow {
  const { measured } = flow.time;
  const isMeasured = measured !== undefined && acked >= measured.end;
  return {
    ...flow,
    acked,
    sent: Math.max(flow.sent, acked),
    dups: 0,
    time: isMeasured ? afterRoundTrip(flow.time, now - measured.since, timeout) : flow.time,
  };
}

/**
 * In recovery, an acknowledgement of less than all that was sent before it names the next packet that is lost.
 *
 * @spec CongestionControl!Ack
 */
export function ack(flow: Flow, heard: Heard, place: Place): Turn {
  const { phase, recover, dups } = flow;
  const after = learned(flow, heard, place);
  const isOver = phase === 'timeout' ? heard.acked > recover : heard.acked >= recover;
  if (phase === 'recovery' && !isOver) {
    const left = Math.max(0, dups + 1 - (heard.acked - flow.acked));
    return { flow: { ...after, dups: departed(left, after) }, sends: [heard.acked + 1] };
  }
  const window = isReacting(flow) ? flow.window : grown(flow, heard, place);
  return { flow: { ...after, window, phase: isOver ? 'open' : phase }, sends: [] };
}

/** A window that is not used up says nothing about the network, and does not grow. */
function grown(flow: Flow, { acked }: Heard, { controller, windowMax, now }: Place) {
  const { window, time } = flow;
  if (inflight(flow) + 1 <= window.cwnd) return window;
  const trip = time.smoothed?.trip ?? 0;
  const next = controller.grow(window, { count: acked - flow.acked, now, trip });
  return { ...next, cwnd: Math.min(next.cwnd, windowMax) };
}

/** What duplicates have admitted beyond the window does not count: RFC 5681, section 3.2. */
function reduced({ window, sent, acked }: Flow, { controller }: Place, cwndMin?: number) {
  return controller.reduce(window, Math.min(window.cwnd, sent - acked), cwndMin);
}

/**
 * The queue is long, and nothing is lost yet. Marks shrink a window down to one packet: RFC 9438, section 4.6.
 *
 * @spec CongestionControl!EcnMark
 */
export function ecnMark(flow: Flow, heard: Heard, place: Place): Turn {
  const after = learned(flow, heard, place);
  const window = reduced(flow, place, 1);
  return { flow: { ...after, window, phase: 'reduced', recover: after.sent }, sends: [] };
}

/** At least one packet is missing, or there would be no duplicates. */
function departed(count: number, { sent, acked }: Flow): number {
  return Math.max(0, Math.min(count, sent - acked - 1));
}

/** After a timeout packets are sent again that had arrived. The duplicates that answer them tell of no loss. */
function isLoss(flow: Flow, { acked }: Heard, { duplicates }: Place): boolean {
  const { phase, dups } = flow;
  const isThird = departed(dups + 1, flow) === duplicates;
  return acked === flow.acked && isThird && (phase === 'open' || phase === 'reduced');
}

/**
 * Nothing new. One that was overtaken on its way says less than is known.
 *
 * @spec CongestionControl!DupAck
 */
export function dupAck(flow: Flow, { acked }: Heard): Turn {
  const dups = acked === flow.acked ? departed(flow.dups + 1, flow) : flow.dups;
  return { flow: { ...flow, dups }, sends: [] };
}

const everSent = ({ sent, recover }: Flow) => Math.max(sent, recover);

/**
 * Fast retransmit: the packet is sent again before the timer fires.
 *
 * @spec CongestionControl!ThreeDup
 */
export function threeDup(flow: Flow, place: Place): Turn {
  // Karn's rule: a packet that is sent again measures no round trip.
  const { measured: _, ...time } = flow.time;
  const window = flow.phase === 'open' ? reduced(flow, place) : flow.window;
  return {
    flow: {
      ...flow,
      window,
      time,
      dups: place.duplicates,
      phase: 'recovery',
      recover: everSent(flow),
    },
    sends: [flow.acked + 1],
  };
}

/**
 * Nothing is heard any more. What is under way is taken for lost, and the sender begins again with a single packet.
 *
 * @spec CongestionControl!Rto
 */
export function rto(flow: Flow, place: Place): Turn {
  const { acked, recover } = flow;
  const window = acked >= recover ? reduced(flow, place) : flow.window;
  const first = acked + 1;
  return {
    flow: {
      ...flow,
      sent: first,
      dups: 0,
      phase: 'timeout',
      recover: everSent(flow),
      window: place.controller.restart(window),
      time: afterTimeout(flow.time, place.timeout),
    },
    sends: [first],
  };
}
