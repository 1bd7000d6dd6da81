/**
 * RFC 6298 in numbers: each expectation is worked out by hand from the formula of the section that
 * is named.
 */
import { expect, test } from 'vitest';
import {
  afterRoundTrip,
  afterTimeout,
  type RetransmissionTime,
} from '../../impl/lib/retransmission-time.ts';

const limits = { least: 1_000, most: 60_000 };
const first: RetransmissionTime = { timeout: 1_000 };

function after(...trips: readonly number[]): RetransmissionTime {
  return trips.reduce((time, trip) => afterRoundTrip(time, trip, limits), first);
}

test('the first round trip is the average, and half of it the variation (2.2)', () => {
  expect(after(800)).toEqual({ timeout: 2_400, smoothed: { trip: 800, variation: 400 } });
});

test('later ones count for an eighth, and for a quarter of the variation (2.3)', () => {
  // 3/4 * 400 + 1/4 * |800 - 1600|, and 7/8 * 800 + 1/8 * 1600.
  expect(after(800, 1_600)).toEqual({ timeout: 2_900, smoothed: { trip: 900, variation: 500 } });
});

test('the RTO stays between its minimum and its maximum (2.4, 2.5)', () => {
  expect(after(10).timeout).toBe(1_000);
  expect(after(50_000).timeout).toBe(60_000);
});

test('each timeout doubles the RTO (5.5), and ends the measurement (3)', () => {
  const measured = { end: 7, since: 0 };
  const once = afterTimeout({ ...after(800), measured }, limits);
  expect(once).toEqual({ timeout: 4_800, smoothed: { trip: 800, variation: 400 } });
  expect(afterTimeout({ ...once, timeout: 40_000 }, limits).timeout).toBe(60_000);
});
