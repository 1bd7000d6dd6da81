/**
 * Canary analysis: compares the error rate of a host that has the new version with that of the
 * baseline, the hosts that still have the old one, over the same period. A fixed limit either
 * misses a small regression, or blames the release for an outage that affects all hosts (The Site
 * Reliability Workbook, chapter 16).
 */

export interface Counts {
  readonly served: number;
  readonly failed: number;
}

export interface CanaryOptions {
  /**
   * The number of pages that each canary, and the baseline as a whole, must have served before a
   * verdict.
   */
  readonly pagesMin: number;
  /**
   * The effect size: by how many percentage points a canary's error rate may exceed the baseline's.
   */
  readonly marginPercent: number;
  /**
   * The critical value of a one-sided two-proportion z-test. With 2, about 2 % of the comparisons
   * of equal hosts are significant.
   */
  readonly z: number;
}

export type Verdict = 'pass' | 'fail' | 'inconclusive';

/**
 * A canary fails if the difference is both larger than the margin and significant. Both tests are
 * written without divisions.
 */
export function compare(canary: Counts, baseline: Counts, options: CanaryOptions): Verdict {
  const { pagesMin, marginPercent, z } = options;
  if (canary.served < pagesMin || baseline.served < pagesMin) return 'inconclusive';
  const product = canary.served * baseline.served;
  const difference = canary.failed * baseline.served - baseline.failed * canary.served;
  if (100 * difference <= marginPercent * product) return 'pass';
  const { served, failed } = pooled([canary, baseline]);
  const isSignificant = difference ** 2 * served >= z ** 2 * failed * (served - failed) * product;
  return isSignificant ? 'fail' : 'pass';
}

export function pooled(samples: readonly Counts[]): Counts {
  return {
    served: samples.reduce((sum, { served }) => sum + served, 0),
    failed: samples.reduce((sum, { failed }) => sum + failed, 0),
  };
}
