/**
 * The interface of a congestion controller: three pure functions of the congestion window. The
 * sender decides when to call them, and the controller decides by how much the window changes.
 * impl/tcp and impl/datagram-transport use the same controllers.
 */

/** All sizes are in packets. */
export interface Window {
  /** The congestion window. Its fractional part admits no packet. */
  readonly cwnd: number;
  /** The slow start threshold. */
  readonly ssthresh: number;
  /** NewReno: the packets acknowledged in congestion avoidance since `cwnd` last grew. */
  readonly credit: number;
  /** CUBIC: absent before the first reduction or congestion avoidance. */
  readonly curve?: Curve;
}

/** CUBIC's memory of the last reduction. */
export interface Curve {
  /** W_max: the plateau of the curve; 0 if it is unknown. */
  readonly peak: number;
  /** cwnd_prior: the window before the reduction. */
  readonly prior: number;
  /** Absent until congestion avoidance resumes. */
  readonly stage?: Stage;
}

/** A stage of congestion avoidance (RFC 9438, section 4.2). */
export interface Stage {
  /** K: the age, in seconds, at which the curve reaches `peak`. */
  readonly k: number;
  /** In seconds, without idle periods. */
  readonly age: number;
  /** When `age` was last updated, in milliseconds. */
  readonly at: number;
  /** W_est: the window that Reno would have. */
  readonly reno: number;
}

export interface Acked {
  /** The number of newly acknowledged packets. */
  readonly count: number;
  /** The time and the smoothed RTT, in milliseconds. */
  readonly now: number;
  readonly trip: number;
}

export interface Controller {
  /** Packets were acknowledged while the window was full. */
  grow(window: Window, acked: Acked): Window;
  /**
   * The first loss or ECN mark of a window, with `flight` packets in flight. `cwndMin` is the
   * smallest result: 2 for a loss, which is the default, and 1 for a mark.
   */
  reduce(window: Window, flight: number, cwndMin?: number): Window;
  /** After a retransmission timeout, slow start begins again with one packet. */
  restart(window: Window): Window;
}

/** The initial window of RFC 6928: ten packets, or fewer if they are large. */
export function initialWindow(packetBytes: number): number {
  return Math.min(10, Math.max(2, Math.floor(14_600 / packetBytes)));
}

/**
 * The restart window of RFC 5681, section 4.1. CUBIC begins a new stage, or it would jump back to
 * the old window.
 */
export function afterIdle(window: Window, initial: number): Window {
  const { cwnd, ssthresh, curve } = window;
  if (cwnd <= initial) return window;
  const kept = curve && { curve: { peak: curve.peak, prior: curve.prior } };
  return { cwnd: initial, ssthresh, credit: 0, ...kept };
}
