/**
 * CUBIC, RFC 9438: after a loss the window comes back quickly to where the loss was, stays there for a while, and then goes
 * beyond it faster and faster. How fast depends on the time, and not on the round trip.
 */
import type { Acked, Controller, Curve, Stage, Window } from './controller.ts';

/** C and beta_cubic. */
const [steepness, share] = [0.4, 0.7];
/** alpha_cubic: with this growth and that share a sender gets as much as NewReno. */
const renoGrowth = (3 * (1 - share)) / (1 + share);

/** K of section 4.2, in seconds. */
export function middleOf(peak: number, cwnd: number): number {
  return Math.cbrt((peak - cwnd) / steepness);
}

/** W_cubic of section 4.2. */
export function windowAt(age: number, { middle }: Pick<Stage, 'middle'>, peak: number): number {
  return steepness * (age - middle) ** 3 + peak;
}

function begin({ peak: last, prior }: Curve, cwnd: number, at: number) {
  const peak = Math.max(last, cwnd);
  return { peak, prior, stage: { middle: middleOf(peak, cwnd), age: 0, at, reno: cwnd } };
}

function grow(window: Window, { count, now, trip }: Acked): Window {
  const { cwnd, ssthresh, curve = { peak: 0, prior: cwnd } } = window;
  if (cwnd < ssthresh) return { ...window, cwnd: cwnd + 1 };
  const { peak, prior, stage } = curve.stage
    ? { ...curve, stage: curve.stage }
    : begin(curve, cwnd, now);
  // Acknowledgements that are further apart are those of a sender that had nothing to send.
  const age = stage.age + Math.min(now - stage.at, trip) / 1000;
  const reno = stage.reno + ((stage.reno < prior ? renoGrowth : 1) * count) / cwnd;
  const target = Math.min(1.5 * cwnd, Math.max(cwnd, windowAt(age + trip / 1000, stage, peak)));
  const isBehind = windowAt(age, stage, peak) < reno;
  return {
    ...window,
    cwnd: isBehind ? Math.max(cwnd, reno) : cwnd + (target - cwnd) / cwnd,
    curve: { peak, prior, stage: { ...stage, age, at: now, reno } },
  };
}

function reduce({ cwnd, curve, ...window }: Window, flight: number, cwndMin = 2): Window {
  const ssthresh = Math.max(flight * share, 2);
  // Fast convergence: a window that did not come back to its peak leaves room for those that are smaller.
  const peak = cwnd < (curve?.peak ?? 0) ? (cwnd * (1 + share)) / 2 : cwnd;
  const reduced = Math.min(cwnd, Math.max(flight * share, cwndMin));
  return { ...window, cwnd: reduced, ssthresh, curve: { peak, prior: cwnd } };
}

export const cubic: Controller = {
  grow,
  reduce,
  restart: ({ curve, ...window }) => ({
    ...window,
    cwnd: 1,
    curve: { peak: 0, prior: curve?.prior ?? window.cwnd },
  }),
};
