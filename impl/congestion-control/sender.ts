/**
 * The sender of a flow. The congestion window limits its packets in flight. The controller learns
 * only of the first loss or mark in each window of packets.
 */
import type { Limits, RetransmissionTime } from '../lib/retransmission-time.ts';
import { afterIdle, type Controller, type Window } from './controller.ts';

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
  /** In packets. */
  readonly initialWindow: number;
  /** The receive window, in packets. */
  readonly windowMax: number;
  /** The number of duplicate ACKs that trigger a fast retransmit. */
  readonly duplicateThreshold: number;
  /** The bounds of the retransmission timeout (RTO), in milliseconds. */
  readonly timeout: Limits;
}

/** The sender's options, and the time of a step. */
export interface Context extends FlowSetting {
  readonly controller: Controller;
  /** In milliseconds. */
  readonly now: number;
  /** The resolution of `now`. */
  readonly granularity?: number;
}

export interface Transition {
  readonly flow: Flow;
  /** The numbers of the packets to send. */
  readonly sends: readonly number[];
}

export function newFlow({ initialWindow, windowMax, timeout }: FlowSetting): Flow {
  return {
    written: 0,
    sent: 0,
    acked: 0,
    dups: 0,
    phase: 'open',
    recover: 0,
    window: { cwnd: initialWindow, ssthresh: windowMax, credit: 0 },
    time: { timeout: timeout.least },
  };
}

/** @spec CongestionControl!Write */
export function write(flow: Flow, count: number): Flow {
  return { ...flow, written: flow.written + count };
}

/** Each duplicate ACK shows that a packet has left the network. */
export function inflight({ sent, acked, dups }: Flow): number {
  return sent - acked - dups;
}

/** `sent` goes back at a timeout, and `recover` then has the highest number. */
export function highestSent({ sent, recover }: Flow): number {
  return Math.max(sent, recover);
}

/**
 * Sends all that both windows admit.
 *
 * @spec CongestionControl!Send
 */
export function send(flow: Flow, { windowMax, now }: Context): Transition {
  const { acked, written, window, dups } = flow;
  const last = Math.min(written, acked + windowMax, acked + dups + Math.floor(window.cwnd));
  if (last <= flow.sent) return { flow, sends: [] };
  const sends = Array.from({ length: last - flow.sent }, (_, index) => flow.sent + index + 1);
  // Karn's rule: after a timeout, the packets up to `recover` are retransmissions, which give no
  // RTT sample.
  const isTimed = flow.time.measured === undefined && last > flow.recover;
  const time = isTimed ? { ...flow.time, measured: { end: last, since: now } } : flow.time;
  // If the marked ACK covered all packets, the loss or mark of a new one is a new congestion event.
  const phase = flow.phase === 'reduced' && acked >= flow.recover ? 'open' : flow.phase;
  return { flow: { ...flow, sent: last, time, phase }, sends };
}

/**
 * RFC 5681, section 4.1: after an idle RTO the window is out of date, and would be sent as one
 * burst.
 *
 * @spec CongestionControl!IdleRestart
 */
export function idleRestart(flow: Flow, { initialWindow }: FlowSetting): Flow {
  const phase = flow.phase === 'timeout' ? 'timeout' : 'open';
  return { ...flow, phase, window: afterIdle(flow.window, initialWindow) };
}
