/**
 * The phi accrual estimator against the definition of the normal distribution, and the options of
 * the heartbeat detector.
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { heartbeatDetector } from '../../../impl/failure-detector/failure-detector.ts';
import { distributionOf, phiOf, silenceAt } from '../../../impl/failure-detector/phi-accrual.ts';
import { referencePhi } from '../../../models/failure-detector/heartbeat-checks.ts';

const distributions = fc.record({
  mean: fc.integer({ min: 0, max: 1_000 }),
  deviation: fc.integer({ min: 1, max: 100 }),
});

test('phi is -log10 of the upper tail, also far beyond what a double can hold', () => {
  const agrees = fc.property(distributions, fc.integer({ min: -60, max: 600 }), (fit, tenths) => {
    const z = tenths / 10;
    expect(phiOf(fit, fit.mean + z * fit.deviation)).toBeCloseTo(referencePhi(z), 3);
  });
  fc.assert(agrees, { seed: 1 });
  expect(phiOf({ mean: 10, deviation: 1 }, 10 + 3.0902)).toBeCloseTo(3, 3);
});

test('the timeout is the first tick at which phi reaches the threshold', () => {
  const isFirst = fc.property(distributions, fc.integer({ min: 1, max: 100 }), (fit, threshold) => {
    const ticks = silenceAt(fit, threshold);
    return phiOf(fit, ticks) >= threshold && phiOf(fit, ticks - 1) < threshold;
  });
  fc.assert(isFirst, { seed: 1 });
});

test('irregular heartbeats get a longer timeout than regular ones with the same mean', () => {
  const timeoutAfter = (...intervals: number[]) => silenceAt(distributionOf(intervals, 1), 8);
  expect([timeoutAfter(20, 20), timeoutAfter(10, 30)]).toEqual([26, 77]);
});

test.each(['intervalTicks', 'threshold', 'samplesMax', 'deviationMinTicks', 'marginTicks'])(
  'the heartbeat detector refuses a %s that is out of range',
  (name) => {
    for (const wrong of [0, Number.NaN, Number.POSITIVE_INFINITY])
      expect(() => heartbeatDetector({ nodes: ['a'], [name]: wrong })).toThrow(name);
  },
);
