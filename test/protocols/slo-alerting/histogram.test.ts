/** Quantiles are within the relative error, on one host and on many. */
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { expect } from 'vitest';
import {
  bucketOf,
  type Histogram,
  merged,
  quantile,
} from '../../../impl/slo-alerting/histogram.ts';

/** As many small ones as large ones. */
const time = fc.oneof(fc.nat(1000), fc.maxSafeNat());
const hosts = fc.array(fc.array(time, { maxLength: 30 }), { minLength: 1, maxLength: 5 });
const error = fc.constantFrom(0.001, 0.01, 0.1, 0.5);
const share = fc.double({ min: 0, max: 1, noNaN: true });

const histogramOf = (times: readonly number[], of: number): Histogram =>
  times.reduce<Histogram>((sum, one) => merged(sum, [[bucketOf(one, of), 1]]), []);

test.prop([hosts, error, share], { seed: 1 })(
  'a quantile of many hosts is that of all their requests, within the relative error',
  (times, of, part) => {
    const all = times.flat().sort((a, b) => a - b);
    const sum = times.map((one) => histogramOf(one, of)).reduce(merged, []);
    const estimate = quantile(sum, part, of);
    const exact = all[Math.max(0, Math.ceil(part * all.length) - 1)];
    const isRight =
      exact === undefined
        ? estimate === null
        : Math.abs((estimate ?? Number.NaN) - exact) <= exact * of * (1 + 1e-9);
    expect(isRight).toBe(true);
  },
);

test.prop([hosts, error], { seed: 1 })(
  'it does not matter in which order histograms are merged',
  (times, of) => {
    const parts = times.map((one) => histogramOf(one, of));
    const sum = histogramOf(times.flat(), of);
    expect(parts.reduce(merged, [])).toEqual(sum);
    expect(parts.reduceRight(merged, [])).toEqual(sum);
  },
);

test('with an error of 1 % no histogram has more than 1,839 buckets', () => {
  expect(bucketOf(Number.MAX_SAFE_INTEGER, 0.01) - bucketOf(0, 0.01) + 1).toBe(1839);
});
