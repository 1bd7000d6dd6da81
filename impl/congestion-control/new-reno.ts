/**
 * AIMD (RFC 5681): the window doubles each RTT in slow start, grows by one packet each RTT in
 * congestion avoidance, and halves at a loss.
 */
import type { Acked, Controller, Window } from './controller.ts';

/** @spec CongestionControl!Grow */
function grow(window: Window, { count }: Acked): Window {
  const { cwnd, ssthresh } = window;
  if (cwnd < ssthresh) return { ...window, cwnd: cwnd + 1 };
  const credit = window.credit + count;
  return credit < cwnd ? { ...window, credit } : { ...window, cwnd: cwnd + 1, credit: 0 };
}

/** @spec CongestionControl!Reduce */
function reduce({ cwnd }: Window, flight: number, cwndMin = 2): Window {
  const half = Math.floor(flight / 2);
  return { cwnd: Math.min(cwnd, Math.max(half, cwndMin)), ssthresh: Math.max(half, 2), credit: 0 };
}

export const newReno: Controller = {
  grow,
  reduce,
  restart: (window) => ({ ...window, cwnd: 1, credit: 0 }),
};
