/**
 * The README's charts, computed with the alert and the histogram of the implementation. An
 * evaluation interval is one minute.
 */
import type { Chart } from 'lockstep/model';
import { inactive, type Rule, tick } from '../../impl/slo-alerting/burn-rate.ts';
import { bucketOf, type Histogram, merged, quantile } from '../../impl/slo-alerting/histogram.ts';

const oneIn = 1000;
const requests = 5000;

/**
 * Whether the alert fires in each minute, for a service with an SLO of 99.9 % and these burn rates.
 */
function* firing(rules: readonly Rule[], burns: Iterable<number>): Generator<boolean> {
  let alert = inactive;
  for (const burn of burns) {
    const sample = { heard: true, requests, bad: (burn * requests) / oneIn };
    alert = tick(alert, sample, { oneIn, requestsLeast: requests, rules });
    yield alert.page !== 'quiet';
  }
}

const repeated = (value: number, length: number): number[] => Array<number>(length).fill(value);

export const detectionTime: Chart = {
  name: 'detection time',
  unit: 'minutes until the page',
  parameters: {
    burn: { label: 'burn rate of the fast rule', min: 7.2, max: 36, step: 7.2, initial: 14.4 },
    long: { label: 'its long window, in minutes', min: 15, max: 120, step: 15, initial: 60 },
  },
  compute({ burn = 14.4, long = 60 }) {
    const rules = [
      { burn, long, short: 5 },
      { burn: 6, long: 360, short: 30 },
      { burn: 1, long: 4320, short: 360 },
    ];
    const minutesAt = (rate: number): number => {
      let minutes = 1;
      for (const fires of firing(rules, repeated(rate, 4320)))
        if (fires) break;
        else minutes += 1;
      return minutes;
    };
    const rates = [1000, 100, 30, 10, 6, 3];
    return Object.fromEntries(rates.map((rate) => [`${rate / 10} % errors`, [minutesAt(rate)]]));
  },
};

/** The mean of each three minutes. */
const thinned = (values: readonly number[]): number[] =>
  repeated(0, values.length / 3).map(
    (_, at) => values.slice(3 * at, 3 * at + 3).reduce((sum, one) => sum + one, 0) / 3,
  );

export const twoWindows: Chart = {
  name: 'two windows',
  column: '3 minutes',
  unit: 'share of the time',
  parameters: {
    percent: { label: 'errors, in percent', min: 2, max: 40, step: 2, initial: 10 },
    short: { label: 'short window, in minutes', min: 1, max: 20, step: 1, initial: 5 },
    long: { label: 'long window, in minutes', min: 20, max: 90, step: 10, initial: 60 },
  },
  compute({ percent = 10, short = 5, long = 60 }) {
    const spike = [1, 1, ...repeated(0, 28)];
    const failing = [0, 0, 0, ...spike, ...repeated(1, 30), ...repeated(0, 87), ...spike];
    const burns = failing.map((isFailing) => isFailing * 10 * percent);
    const paged = (rule: Omit<Rule, 'burn'>): number[] =>
      thinned([...firing([{ ...rule, burn: 14.4 }], burns)].map(Number));
    return {
      errors: thinned(failing),
      'both windows': paged({ long, short }),
      'only the long window': paged({ long, short: long }),
      'only the short window': paged({ long: short, short }),
    };
  },
};

export const percentiles: Chart = {
  name: 'percentiles',
  unit: '99th percentile, in ms',
  parameters: {
    slow: { label: 'requests of the slow host', min: 50, max: 500, step: 50, initial: 100 },
    percent: { label: 'relative error, in percent', min: 1, max: 20, step: 1, initial: 1 },
  },
  compute({ slow = 100, percent = 1 }) {
    const error = percent / 100;
    const fast = [...repeated(10, 9000), ...repeated(20, 1000)];
    const hosts = [fast, fast, repeated(2000, slow)];
    const histograms = hosts.map((times) =>
      merged(
        [],
        times.map((time) => [bucketOf(time, error), 1] as const),
      ),
    );
    const p99 = (histogram: Histogram): number => quantile(histogram, 0.99, error) ?? 0;
    const sorted = hosts.flat().sort((one, other) => one - other);
    return {
      exact: [sorted[Math.ceil(0.99 * sorted.length) - 1] ?? 0],
      'merged histograms': [p99(histograms.reduce(merged))],
      'mean of the hosts': [histograms.reduce((sum, one) => sum + p99(one) / 3, 0)],
    };
  },
};
