/**
 * The sending half of a flow. A window says how many packets may be under way. The sender tells its controller of signs of
 * congestion, and only of the first in each window of packets.
 */
import type { Limits, RetransmissionTime } from '../lib/retransmission-time.ts';
import type { Controller, Window } from './controller.ts';

/** The fields are the variables of CongestionControl.tla. */
export interface Flow {
  readonly written: number;
  readonly sent: number;
  readonly acked: number;
  readonly dups: number;
  readonly phase: 'open' | 'reduced' | 'recovery' | 'timeout';
  readonly recover: number;
  readonly window: Window;
  readonly time: RetransmissionTime;
}

export interface FlowSetting {
  /** The first window. */
  readonly firstWindow: number;
  /** The receiver has room for so many packets. */
  readonly windowMax: number;
  /** So many equal acknowledgements tell of a loss. */
  readonly duplicates: number;
  /** How long to wait for an acknowledgement, in milliseconds. */
  readonly timeout: Limits;
}

/** How a sender is set up, and when something happens. */
export interface Place extends FlowSetting {
  readonly controller: Controller;
  /** In milliseconds. */
  readonly now: number;
}

export interface Turn {
  readonly flow: Flow;
  /** The numbers of the packets to send. */
  readonly sends: readonly number[];
}

export function newFlow({ firstWindow, windowMax, timeout }: FlowSetting): Flow {
  return {
    written: 0,
    sent: 0,
    acked: 0,
    dups: 0,
    phase: 'open',
    recover: 0,
    window: { cwnd: firstWindow, ssthresh: windowMax, credit: 0 },
    time: { timeout: timeout.least },
  };
}

/** @spec CongestionControl!Write */
export function write(flow: Flow, count: number): Flow {
  return { ...flow, written: flow.written + count };
}

/** A duplicate was sent for another packet, which has therefore left the network. */
export function inflight({ sent, acked, dups }: Flow): number {
  return sent - acked - dups;
}

/**
 * All that the window admits.
 *
 * @spec CongestionControl!Send
 */
export function send(flow: Flow, { windowMax, now }: Place): Turn {
  const { acked, written, window, dups } = flow;
  const last = Math.min(written, acked + windowMax, acked + dups + Math.floor(window.cwnd));
  if (last <= flow.sent) return { flow, sends: [] };
  const sends = Array.from({ length: last - flow.sent }, (_, index) => flow.sent + index + 1);
  // Karn's rule: after a timeout, the packets up to `recover` are retransmissions, which give no RTT sample.
  const isTimed = flow.time.measured === undefined && last > flow.recover;
  const time = isTimed ? { ...flow.time, measured: { end: last, since: now } } : flow.time;
  return { flow: { ...flow, sent: last, time }, sends };
}

/**
 * RFC 5681, section 4.1: after an idle RTO the window says nothing about the network, and would be sent as one burst.
 *
 * @spec CongestionControl!IdleRestart
 */
export function idleRestart(flow: Flow, { firstWindow }: FlowSetting): Flow {
  const { ssthresh, curve } = flow.window;
  // CUBIC begins a new stage, or it would jump back to the old window.
  const kept = curve && { curve: { peak: curve.peak, prior: curve.prior } };
  const phase = flow.phase === 'timeout' ? 'timeout' : 'open';
  return { ...flow, phase, window: { cwnd: firstWindow, ssthresh, credit: 0, ...kept } };
}
