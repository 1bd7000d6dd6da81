/**
 * The phi accrual estimator (Hayashibara, Defago, Yared and Katayama, SRDS 2004). It fits a normal
 * distribution to the recent intervals between heartbeats. Phi is the level of suspicion: at phi =
 * 3, one interval in 1,000 is as long as the current silence.
 */

export interface Distribution {
  readonly mean: number;
  readonly deviation: number;
}

/** `deviationMin` keeps a few equal intervals from making the smallest delay look like a crash. */
export function distributionOf(intervals: readonly number[], deviationMin: number): Distribution {
  const average = (of: (interval: number) => number): number =>
    intervals.reduce((sum, interval) => sum + of(interval), 0) / intervals.length;
  const mean = average((interval) => interval);
  const variance = average((interval) => (interval - mean) ** 2);
  return { mean, deviation: Math.max(Math.sqrt(variance), deviationMin) };
}

/**
 * -log10 of the probability that an interval is longer than `silence`. It is finite for any
 * silence.
 */
export function phiOf({ mean, deviation }: Distribution, silence: number): number {
  const z = (silence - mean) / deviation;
  const logTail = z >= 0 ? logUpperTail(z) : Math.log1p(-Math.exp(logUpperTail(-z)));
  return Math.abs(logTail) / Math.LN10;
}

/** The shortest silence, in whole ticks and at least 1, at which phi reaches the threshold. */
export function silenceAt(distribution: Distribution, threshold: number): number {
  let below = 0;
  let reached = 1;
  while (phiOf(distribution, reached) < threshold) [below, reached] = [reached, 2 * reached];
  while (reached - below > 1) {
    const middle = Math.floor((below + reached) / 2);
    if (phiOf(distribution, middle) < threshold) below = middle;
    else reached = middle;
  }
  return reached;
}

const terms = 30;

/**
 * ln P(Z > z) for z >= 0: by the power series near the mean, and by Laplace's continued fraction in
 * the tail.
 */
function logUpperTail(z: number): number {
  const logDensity = -(z * z + Math.log(2 * Math.PI)) / 2;
  if (z < 2) {
    let series = 0;
    for (let n = terms; n >= 1; n--) series = 1 + (series * z * z) / (2 * n + 1);
    return Math.log(0.5 - Math.exp(logDensity) * z * series);
  }
  let fraction = z;
  for (let n = terms; n >= 1; n--) fraction = z + n / fraction;
  return logDensity - Math.log(fraction);
}
