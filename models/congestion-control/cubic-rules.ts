/** CUBIC as RFC 9438 writes it, for the senders that the specification does not follow. */
import type { Window } from '../../impl/congestion-control/controller.ts';
import type { Flow } from '../../impl/congestion-control/sender.ts';

const [c, beta] = [0.4, 0.7];

/** Sections 4.6 and 4.7. */
function afterLoss({ window, sent, acked }: Flow, cwndMin: number): Window {
  const { cwnd, curve } = window;
  const kept = beta * Math.min(cwnd, sent - acked);
  const wMax = curve !== undefined && cwnd < curve.peak ? (cwnd * (1 + beta)) / 2 : cwnd;
  return {
    cwnd: Math.min(cwnd, Math.max(kept, cwndMin)),
    ssthresh: Math.max(kept, 2),
    credit: 0,
    curve: { peak: wMax, prior: cwnd },
  };
}

/** Sections 4.2 to 4.5. Times are in seconds. */
function afterAck(window: Window, segments: number, now: number, rtt: number): Window {
  const { cwnd, ssthresh, curve } = window;
  if (cwnd < ssthresh) return { ...window, cwnd: cwnd + 1 };
  const old = curve?.stage;
  const wMax = old ? curve.peak : Math.max(curve?.peak ?? 0, cwnd);
  const prior = curve?.prior ?? cwnd;
  const k = old?.k ?? Math.cbrt((wMax - cwnd) / c);
  const t = old ? old.age + Math.min(now - old.at / 1000, rtt) : 0;
  const wCubic = (time: number): number => c * (time - k) ** 3 + wMax;
  const lastEstimate = old?.reno ?? cwnd;
  const alpha = lastEstimate >= prior ? 1 : (3 * (1 - beta)) / (1 + beta);
  const wEst = lastEstimate + (alpha * segments) / cwnd;
  const target = Math.min(Math.max(wCubic(t + rtt), cwnd), 1.5 * cwnd);
  return {
    ...window,
    cwnd: wCubic(t) < wEst ? Math.max(cwnd, wEst) : cwnd + (target - cwnd) / cwnd,
    curve: { peak: wMax, prior, stage: { k, age: t, at: now * 1000, reno: wEst } },
  };
}

export interface CubicStep {
  /** The timer that has expired, if any. */
  readonly timer: string | undefined;
  /** In milliseconds. */
  readonly now: number;
  readonly initialWindow: number;
  readonly windowMax: number;
}

function windowAfter(from: Flow, to: Flow, step: CubicStep): Window {
  const { window, phase } = from;
  if (step.timer === 'idle') {
    const curve = window.curve && { peak: window.curve.peak, prior: window.curve.prior };
    return { ...window, cwnd: step.initialWindow, ...(curve && { curve }) };
  }
  if (step.timer === 'retry') {
    const reduced = from.acked >= from.recover ? afterLoss(from, 2) : window;
    return { ...reduced, cwnd: 1, curve: { peak: 0, prior: reduced.curve?.prior ?? reduced.cwnd } };
  }
  if (phase === 'reduced' || phase === 'recovery') return window;
  if (to.phase === 'recovery') return afterLoss(from, 2);
  if (to.phase === 'reduced') return afterLoss(from, 1);
  const isFull = from.sent - from.acked - from.dups >= Math.floor(window.cwnd);
  if (to.acked === from.acked || !isFull) return window;
  const rtt = (from.time.smoothed?.trip ?? 0) / 1000;
  const grown = afterAck(window, to.acked - from.acked, step.now / 1000, rtt);
  return { ...grown, cwnd: Math.min(grown.cwnd, step.windowMax) };
}

function numbersOf({ cwnd, ssthresh, curve }: Window): readonly number[] {
  const { k = -1, age = -1, at = -1, reno = -1 } = curve?.stage ?? {};
  return [cwnd, ssthresh, curve?.peak ?? -1, curve?.prior ?? -1, k, age, at, reno];
}

export function cubicRules(from: Flow, to: Flow, step: CubicStep): true | string {
  const wanted = windowAfter(from, to, step);
  const actual = numbersOf(to.window);
  const isNear = numbersOf(wanted).every((one, at) => Math.abs(one - (actual[at] ?? 0)) < 1e-6);
  return isNear || `the window must be ${JSON.stringify(wanted)}`;
}
