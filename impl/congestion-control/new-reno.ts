/** RFC 5681: the window doubles with each round trip up to a threshold, then it grows by one packet. A loss halves it. */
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
