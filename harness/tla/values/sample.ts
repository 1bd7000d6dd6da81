/**
 * Uniform random sampling from sets. Lazy sets are not enumerated: an element of `[S -> T]` is an
 * element of T for each element of S. So sets that are too large to enumerate can be sampled.
 */
import { intern } from './intern.ts';
import { FunctionSet, Interval, Product, RecordSet, Subset } from './lazy-set.ts';
import { makeFunction, makeTuple, sortedSet } from './make.ts';
import { elementsOf, listed, sizeOf } from './membership.ts';
import { Rec, type Value } from './value.ts';

/** Returns a random number in [0, 1). */
export type Random = () => number;

/** Sets up to this size are enumerated and sampled element by element. */
const listedMax = 1 << 16;

export function isLarge(S: Value): boolean {
  const size = sizeOf(S);
  return size > listedMax && size !== Infinity;
}

/** S is not empty. */
export function sampleOne(S: Value, nextRandom: Random): Value {
  const one = (set: Value): Value => sampleOne(set, nextRandom);
  if (S instanceof Interval) return S.low + Math.floor(nextRandom() * S.size());
  if (S instanceof Subset) return sortedSet(elementsOf(S.base).filter(() => nextRandom() < 0.5));
  if (S instanceof FunctionSet) {
    const domain = listed(S.domain);
    const images = domain.items.map(() => one(S.range));
    return makeFunction(domain, images);
  }
  if (S instanceof RecordSet) return new Rec(S.shape, S.sets.map(one).map(intern));
  if (S instanceof Product) return makeTuple(S.sets.map(one));
  const items = elementsOf(S);
  return items[Math.floor(nextRandom() * items.length)] as Value;
}

/** Samples `count` distinct elements of a set that has at least twice as many. */
export function sampleSome(S: Value, count: number, nextRandom: Random): readonly Value[] {
  const drawn = new Set<Value>();
  while (drawn.size < count) drawn.add(intern(sampleOne(S, nextRandom)));
  return [...drawn];
}

/** Samples a binomial count by geometric jumps from one chosen element to the next. */
export function sampleCount(size: number, probability: number, nextRandom: Random): number {
  let count = 0;
  if (probability <= 0) return 0;
  for (let at = 0; ; count++) {
    at += 1 + Math.floor(Math.log(1 - nextRandom()) / Math.log1p(-probability));
    if (at > size) return count;
  }
}
