/** The module Randomization. Random choices come from the run's seed, so a run is repeatable. */
import { EvaluationError } from '../diagnostic.ts';
import { makeSet, makeTuple, sortedSet } from '../values/make.ts';
import { elementsOf, sizeOf } from '../values/membership.ts';
import { isLarge, sampleCount, sampleSome } from '../values/sample.ts';
import type { Value } from '../values/value.ts';
import { host } from './host.ts';
import { binary, type NativeModule, ternary, wrongArgument } from './native.ts';

const nextRandom = (): number => host().random();

function count(k: Value, operator: string, which = 'first argument'): number {
  if (typeof k === 'number' && k >= 0) return k;
  throw wrongArgument(which, operator, 'a nonnegative integer', k);
}

/**
 * A set of k elements of S, each such set equally likely: selection sampling, which keeps the
 * order.
 */
function randomSubset(k: Value, S: Value): Value {
  let wanted = count(k, 'RandomSubset');
  if (isLarge(S) && wanted <= sizeOf(S) / 2) return makeSet(sampleSome(S, wanted, nextRandom));
  const items = elementsOf(S);
  if (wanted > items.length) {
    throw new EvaluationError(
      `RandomSubset: a set of ${items.length} elements has no subset of ${wanted}`,
    );
  }
  const chosen = items.filter((_, i) => {
    const take = nextRandom() * (items.length - i) < wanted;
    if (take) wanted--;
    return take;
  });
  return sortedSet(chosen);
}

/**
 * At most k subsets of S, each with n elements on average: each element is taken with probability n
 * / |S|.
 */
function randomSets(k: Value, n: Value, S: Value, operator: string): Value[] {
  const size = sizeOf(S);
  const average = count(n, operator, 'second argument');
  if (average > size) throw wrongArgument('second argument', operator, `at most ${size}`, n);
  const probability = size === 0 ? 0 : average / size;
  const fromLarge = (): Value =>
    makeSet(sampleSome(S, sampleCount(size, probability, nextRandom), nextRandom));
  const fromListed = (): Value => sortedSet(elementsOf(S).filter(() => nextRandom() < probability));
  const draw = isLarge(S) && probability < 0.25 ? fromLarge : fromListed;
  return Array.from({ length: count(k, operator) }, draw);
}

function testRandomSets(k: Value, n: Value, S: Value): Value {
  const sizes = Array.from(
    { length: 5 },
    () => makeSet(randomSets(k, n, S, 'TestRandomSetOfSubsets')).items.length,
  );
  return makeTuple(sizes);
}

export const randomization: NativeModule = {
  name: 'Randomization',
  extends: [],
  operators: {
    RandomSubset: binary(randomSubset),
    RandomSetOfSubsets: ternary((k, n, S) => makeSet(randomSets(k, n, S, 'RandomSetOfSubsets'))),
    TestRandomSetOfSubsets: ternary(testRandomSets),
  },
};
