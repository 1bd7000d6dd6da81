/**
 * What a sender asks of its congestion control. A controller is three pure functions of the window. When they are called is
 * the sender's business (sender.ts), so both controllers react to the same signs, and once to each.
 */

/** All in packets. */
export interface Window {
  /** So many may be under way. It may have a fraction, which admits nothing. */
  readonly cwnd: number;
  /** Slow start ends here. */
  readonly ssthresh: number;
  /** NewReno: packets acknowledged since the window last grew slowly. */
  readonly credit: number;
  /** CUBIC: what it remembers of the last reduction. */
  readonly curve?: Curve;
}

/** What is left of a window that was reduced. */
export interface Curve {
  /** W_max: the window to come back to; 0 if nothing is known of it. */
  readonly peak: number;
  /** cwnd_prior: the window before it was reduced. */
  readonly prior: number;
  /** Absent until the window grows slowly again. */
  readonly stage?: Stage;
}

/** A stage of congestion avoidance. */
export interface Stage {
  /** K: at this age, in seconds, the window is at its peak. */
  readonly middle: number;
  /** In seconds, without pauses; and the time when that was looked at. */
  readonly age: number;
  readonly at: number;
  /** W_est: the window that NewReno would have. */
  readonly reno: number;
}

export interface Acked {
  /** So many packets are newly acknowledged. */
  readonly count: number;
  /** The time, and the average round trip, in milliseconds. */
  readonly now: number;
  readonly trip: number;
}

export interface Controller {
  /** Packets were acknowledged, and the window was used up. */
  grow(window: Window, acked: Acked): Window;
  /**
   * There is a first sign of congestion, a loss or a mark, while so many packets were under way. A loss leaves a window of at
   * least two packets, which is the default of `cwndMin`, and a mark one.
   */
  reduce(window: Window, flight: number, cwndMin?: number): Window;
  /** The timer has fired: nothing is known of the network any more. */
  restart(window: Window): Window;
}

/** The initial window of RFC 6928: ten packets, or fewer if they are large. */
export function initialWindow(packetBytes: number): number {
  return Math.min(10, Math.max(2, Math.floor(14_600 / packetBytes)));
}
