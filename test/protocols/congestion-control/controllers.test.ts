/** The RFCs in numbers: formulas worked out by hand, and the tables of RFC 9438, section 5.1. */
import { expect, test } from 'vitest';
import {
  congestionControl,
  type Setting,
} from '../../../impl/congestion-control/congestion-control.ts';
import {
  afterIdle,
  type Controller,
  initialWindow,
} from '../../../impl/congestion-control/controller.ts';
import { cubic, timeToPeak, windowAt } from '../../../impl/congestion-control/cubic.ts';
import { newReno } from '../../../impl/congestion-control/new-reno.ts';
import { setting } from '../../../models/congestion-control/scopes.ts';
import { expectRefusedOptions } from '../refused-options.ts';

const first = { cwnd: 10, ssthresh: 1_000_000, credit: 0 };
const acked = { count: 1, now: 0, trip: 100 };

test('the curve begins at the window, and is at its peak after K seconds (RFC 9438, section 4.2)', () => {
  // A loss at 100 leaves 70: the cube root of 30 / 0.4.
  const k = timeToPeak(100, 70);
  expect(k).toBeCloseTo(4.217, 3);
  expect([0, k, 2 * k].map((age) => windowAt(age, { k }, 100))).toEqual(
    [70, 100, 130].map((window) => expect.closeTo(window, 9)),
  );
  expect(windowAt(1, { k }, 100)).toBeCloseTo(86.68, 2);
});

test('CUBIC keeps seven tenths, and aims lower if it did not come back (RFC 9438, 4.6 and 4.7)', () => {
  const once = cubic.reduce({ ...first, cwnd: 100 }, 100);
  expect([once.cwnd, once.curve?.peak]).toEqual([70, 100]);
  const twice = cubic.reduce({ ...once, cwnd: 80 }, 80);
  expect([twice.cwnd, twice.curve?.peak, twice.curve?.prior]).toEqual([56, 68, 80]);
});

test('after a timeout CUBIC begins a curve of its own (RFC 9438, section 4.8)', () => {
  const restarted = cubic.restart(cubic.reduce({ ...first, cwnd: 100 }, 100));
  expect([restarted.cwnd, restarted.ssthresh]).toEqual([1, 70]);
  const { curve } = cubic.grow({ ...restarted, cwnd: 70 }, acked);
  expect([curve?.peak, curve?.stage?.k]).toEqual([70, 0]);
});

/** From one loss to the next: the average window, and the one that is lost. */
function between(controller: Controller, peak: number, { every, trip }: Losses) {
  let window = controller.reduce({ ...first, cwnd: peak }, peak);
  let round = 0;
  let sent = 0;
  for (; sent < every; round++) {
    sent += window.cwnd;
    for (let left = Math.floor(window.cwnd); left > 0; left--)
      window = controller.grow(window, { count: 1, now: round * trip, trip });
  }
  return { average: sent / round, last: window.cwnd };
}

/** One packet in `every` is lost, and the RTT is `trip` milliseconds. */
interface Losses {
  readonly every: number;
  readonly trip: number;
}

/**
 * Tables 1 and 2 of RFC 9438. The share is that of the average in the peak: of a line, or of the
 * curve.
 */
test.each([
  { name: 'NewReno', controller: newReno, trip: 100, every: 10_000, average: 120, share: 0.75 },
  { name: 'NewReno', controller: newReno, trip: 100, every: 100_000, average: 379, share: 0.75 },
  { name: 'CUBIC', controller: cubic, trip: 100, every: 10_000, average: 187, share: 0.925 },
  { name: 'CUBIC', controller: cubic, trip: 100, every: 100_000, average: 1_054, share: 0.925 },
  { name: 'CUBIC', controller: cubic, trip: 10, every: 10_000, average: 120, share: 0.85 },
])(
  '$name has a window of $average where one packet in $every is lost, at an RTT of $trip ms',
  (row) => {
    const peak = row.average / row.share;
    const { average, last } = between(row.controller, peak, row);
    expect(Math.abs(average / row.average - 1)).toBeLessThan(0.03);
    expect(Math.abs(last / peak - 1)).toBeLessThan(0.03);
  },
);

test('the initial window depends on the packet size (RFC 6928, section 2)', () => {
  expect([536, 1_460, 1_461, 2_000, 9_000].map(initialWindow)).toEqual([10, 10, 9, 7, 2]);
});

test('an idle restart never enlarges a window (RFC 5681, section 4.1)', () => {
  expect([1, 4, 5].map((cwnd) => afterIdle({ ...first, cwnd }, 4).cwnd)).toEqual([1, 4, 4]);
});

test('invalid options are refused', () => {
  expectRefusedOptions<Partial<Setting>>(
    (options) => congestionControl({ ...setting, ...options }),
    [
      [{ queueMax: 0 }, 'queueMax must be a whole number'],
      [{ timeout: { least: 0, most: 1 } }, 'timeout.least must be a whole number'],
      [{ timeout: { least: 1, most: 1.5 } }, 'timeout.most must be a whole number'],
      [{ dropPolicy: 'head' as never }, 'dropPolicy must be'],
      [{ markThreshold: -1 }, 'must not be negative'],
      [{ clockTicks: -1 }, 'must not be negative'],
      [{ initialWindow: 17 }, 'initialWindow must be at most windowMax'],
      [{ timeout: { least: 2, most: 1 } }, 'timeout.least must be at most timeout.most'],
    ],
  );
});
