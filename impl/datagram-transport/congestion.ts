/**
 * Congestion control and the probe timeout of one path (RFC 9002), with the controllers of
 * impl/congestion-control and TCP's round-trip estimator. A packet number is never reused, so a
 * round trip is never ambiguous, and Karn's rule is not needed.
 */
import type { Window } from '../congestion-control/controller.ts';
import {
  afterRoundTrip,
  afterTimeout,
  type RetransmissionTime,
} from '../lib/retransmission-time.ts';
import type { Settings } from './options.ts';

export interface Congestion {
  readonly window: Window;
  /** In ticks. */
  readonly time: RetransmissionTime;
  /**
   * Packets below this number were sent before the last reduction, or on another path. They do not
   * change the window.
   */
  readonly recoveryEnd: number;
  /** The probe timeouts since the last acknowledgement. */
  readonly timeouts: number;
  /**
   * Set if a packet was acknowledged after a probe had replaced it. The path works, and is slower
   * than the timeout.
   */
  readonly isSpurious?: true;
}

/** What one ACK frame shows. */
export interface Feedback {
  readonly acked: readonly number[];
  readonly lost: readonly number[];
  /** Undefined unless the largest number of the frame is newly acknowledged. */
  readonly tripTicks: number | undefined;
  /** The packets in flight before the frame, and the next packet number. */
  readonly inFlight: number;
  readonly next: number;
  readonly now: number;
}

/** The controllers count in milliseconds. */
const tickMillis = 10;

/** So many timeouts in a row are persistent congestion (section 7.6). */
const persistentTimeouts = 3;

/**
 * `probeTicksMax` limits the backoff in an outage. A path that is known to need longer gets
 * `neededTicks`.
 */
const boundsOf = (settings: Settings, neededTicks: number) => ({
  least: settings.probeTicksMin,
  most: Math.max(settings.probeTicksMax, neededTicks),
});

/** For a path that is first used by the packet `next` (RFC 9000, section 9.4). */
export function newCongestion(next: number, settings: Settings): Congestion {
  const window = { cwnd: settings.initialWindow, ssthresh: settings.windowMax, credit: 0 };
  return { window, time: { timeout: settings.probeTicksMin }, recoveryEnd: next, timeouts: 0 };
}

export function hasRoom({ window }: Congestion, inFlight: number): boolean {
  return inFlight + 1 <= window.cwnd;
}

export function afterFeedback(
  { isSpurious: _, ...before }: Congestion,
  feedback: Feedback,
  settings: Settings,
): Congestion {
  const { controller, windowMax } = settings;
  const { acked, lost, tripTicks, inFlight, next, now } = feedback;
  const time =
    tripTicks === undefined
      ? before.time
      : afterRoundTrip(before.time, tripTicks, boundsOf(settings, 2 * tripTicks));
  const after = { ...before, time, timeouts: 0 };
  const isRecent = (number: number): boolean => number >= before.recoveryEnd;
  if (lost.some(isRecent))
    return { ...after, window: controller.reduce(before.window, inFlight), recoveryEnd: next };
  // A window that is not used up says nothing about the network (section 7.8).
  if (hasRoom(before, inFlight)) return after;
  const sample = { count: 1, now: now * tickMillis, trip: (time.smoothed?.trip ?? 0) * tickMillis };
  const grown = acked
    .filter(isRecent)
    .reduce((window) => controller.grow(window, sample), before.window);
  return { ...after, window: { ...grown, cwnd: Math.min(grown.cwnd, windowMax) } };
}

/** One timeout is no sign of congestion. */
export function afterProbe({ isSpurious, ...before }: Congestion, settings: Settings): Congestion {
  const timeouts = before.timeouts + 1;
  const window =
    timeouts === persistentTimeouts ? settings.controller.restart(before.window) : before.window;
  const bounds = boundsOf(settings, (isSpurious ? 2 : 1) * before.time.timeout);
  return { ...before, window, timeouts, time: afterTimeout(before.time, bounds) };
}
