/**
 * A latency histogram whose buckets grow by a constant factor (Masson, Rim and Lee, "DDSketch",
 * VLDB 2019). Every quantile has the same relative error, and merging the histograms of many hosts
 * adds none. Latencies are non-negative integers, so an error of 1 % needs at most 1,839 buckets,
 * and none are collapsed.
 */

/** The non-empty buckets, in ascending order. */
export type Histogram = readonly (readonly [bucket: number, count: number])[];

/** Zero has a bucket of its own. */
const zero = -1;

/** The ratio between consecutive bucket boundaries. */
const growthOf = (error: number) => (1 + error) / (1 - error);

export function bucketOf(time: number, error: number): number {
  return time === 0 ? zero : Math.ceil(Math.log(time) / Math.log(growthOf(error)));
}

/** The bucket's representative value, which is within the relative error of every latency in it. */
export function timeOf(bucket: number, error: number): number {
  const growth = growthOf(error);
  return bucket === zero ? 0 : (2 * growth ** bucket) / (growth + 1);
}

export function merged(one: Histogram, other: Histogram): Histogram {
  const counts = new Map(one);
  for (const [bucket, count] of other) counts.set(bucket, (counts.get(bucket) ?? 0) + count);
  return [...counts].sort(([a], [b]) => a - b);
}

export function sizeOf(histogram: Histogram): number {
  return histogram.reduce((sum, [, count]) => sum + count, 0);
}

/** The latency at this quantile, such as 0.99. `null` for an empty histogram. */
export function quantile(histogram: Histogram, share: number, error: number): number | null {
  const rank = share * sizeOf(histogram);
  let sum = 0;
  for (const [bucket, count] of histogram) {
    sum += count;
    if (sum >= rank) return timeOf(bucket, error);
  }
  return null;
}
