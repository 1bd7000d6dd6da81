/** The community module Statistics: Pearson's chi-square test for goodness of fit. */
import { asFunction } from '../values/functions.ts';
import { imagesOf, type Value } from '../values/value.ts';
import { asText, type NativeModule, ternary, wrongArgument } from './native.ts';

function countsOf(value: Value, which: string, least: number): readonly number[] {
  const f = asFunction(value);
  const counts = f === undefined ? [] : imagesOf(f);
  if (counts.length >= 2 && counts.every((count) => typeof count === 'number' && count >= least))
    return counts as readonly number[];
  const expected = `a function with two or more values, each an integer of at least ${least}`;
  throw wrongArgument(which, 'ChiSquare', expected, value);
}

/**
 * The probability that a chi-square variable exceeds `statistic`: 1 - P(a, x), with the power
 * series of the regularized incomplete gamma function P. Terms are kept as logarithms, because the
 * first ones underflow when x is large.
 */
function pValue(statistic: number, degreesOfFreedom: number): number {
  const a = degreesOfFreedom / 2;
  const x = statistic / 2;
  // So far in the tail, the probability is below the precision of the sum.
  if (x > a + 40 * Math.sqrt(a) + 100) return 0;
  let logGamma = Number.isInteger(a) ? 0 : Math.log(Math.PI) / 2;
  for (let factor = a; factor > 0; factor--) logGamma += Math.log(factor);
  let logTerm = a * Math.log(x) - x - logGamma;
  let sum = 0;
  for (let n = 1; a + n <= x || logTerm > -50; n++) {
    sum += Math.exp(logTerm);
    logTerm += Math.log(x / (a + n));
  }
  return Math.max(0, 1 - sum);
}

/**
 * TRUE unless the test rejects `expected` at significance level `alpha`. Expected counts are scaled
 * to the observed total.
 */
function chiSquare(expected: Value, actual: Value, alpha: Value): boolean {
  const weights = countsOf(expected, 'first argument', 1);
  const observed = countsOf(actual, 'second argument', 0);
  if (observed.length !== weights.length)
    throw wrongArgument('second argument', 'ChiSquare', `${weights.length} counts`, actual);
  const level = Number(asText(alpha, 'ChiSquare', 'third argument'));
  if (!(level > 0 && level <= 0.5))
    throw wrongArgument('third argument', 'ChiSquare', 'a number in (0, 0.5], as a string', alpha);
  const total = (counts: readonly number[]): number => counts.reduce((a, b) => a + b, 0);
  const scale = total(observed) / total(weights);
  if (scale === 0)
    throw wrongArgument('second argument', 'ChiSquare', 'at least one observation', actual);
  const statistic = total(
    weights.map((weight, i) => ((observed[i] as number) - scale * weight) ** 2 / (scale * weight)),
  );
  return pValue(statistic, weights.length - 1) >= level;
}

export const statistics: NativeModule = {
  name: 'Statistics',
  extends: ['Naturals'],
  operators: { ChiSquare: ternary(chiSquare) },
};
