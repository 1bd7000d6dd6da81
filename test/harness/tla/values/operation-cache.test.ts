import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sequences } from '../../../../harness/tla/modules/sequences.ts';
import { applyFunction, except } from '../../../../harness/tla/values/functions.ts';
import { intern } from '../../../../harness/tla/values/intern.ts';
import {
  booleanSet,
  makeFunction,
  makeSet,
  makeTuple,
  modelValue,
  str,
} from '../../../../harness/tla/values/make.ts';
import { elementsOf, enumerate, member } from '../../../../harness/tla/values/membership.ts';
import { interval } from '../../../../harness/tla/values/numbers.ts';
import { OperationCache } from '../../../../harness/tla/values/operation-cache.ts';
import { show } from '../../../../harness/tla/values/print.ts';
import {
  difference,
  functionSet,
  intersect,
  powerset,
  product,
  union,
} from '../../../../harness/tla/values/sets.ts';
import type { Composite, Value } from '../../../../harness/tla/values/value.ts';

const numbers = fc.array(fc.nat(3), { maxLength: 3 });
const set = (items: readonly number[]): Value => intern(makeSet(items));
const tuple = (items: readonly number[]): Value => intern(makeTuple([...items]));
const native = (name: string, ...args: Value[]): Value =>
  intern(sequences.operators[name]?.apply(...args) as Value);

describe('the operation cache', () => {
  it('finds a result only under its own operands and operation', () => {
    const cache = new OperationCache();
    cache.store(5, -1, 7, 42);
    expect(cache.find(5, -1, 7)).toBe(42);
    for (let i = 8; i < 4_000; i++)
      expect(cache.find(i, -1, 7) + cache.find(5, i, 7) + cache.find(5, -1, i)).toBe(0);
  });

  // There are few operands, so each is used often enough for its results to be cached.
  it('does not change the results of set operations', () => {
    const property = fc.property(numbers, numbers, (a, b) => {
      expect(intern(union(set(a), set(b)))).toBe(set([...a, ...b]));
      expect(intern(intersect(set(a), set(b)))).toBe(set(a.filter((x) => b.includes(x))));
      expect(intern(difference(set(a), set(b)))).toBe(set(a.filter((x) => !b.includes(x))));
    });
    fc.assert(property, { seed: 51, numRuns: 1_500 });
  });

  it('does not change the results of sequence operations', () => {
    const property = fc.property(numbers, fc.nat(3), fc.nat(4), (a, x, at) => {
      expect(native('Append', tuple(a), x)).toBe(tuple([...a, x]));
      expect(native('\\o', tuple(a), tuple([x]))).toBe(tuple([...a, x]));
      expect(native('\\o', tuple([x]), tuple(a))).toBe(tuple([x, ...a]));
      if (a.length > 0) expect(native('Tail', tuple(a))).toBe(tuple(a.slice(1)));
      const updated = a.map((old, i) => (i + 1 === at ? x : old));
      expect(intern(except(tuple(a), at, () => x))).toBe(tuple(updated));
    });
    fc.assert(property, { seed: 52, numRuns: 1_500 });
  });

  it('does not hide an error', () => {
    const text = intern(makeSet([str('a')]));
    for (let i = 0; i < 50; i++) {
      expect(() => difference(set([1, 2]), text)).toThrow('equality');
      expect(() => union(set([1, 2]), text)).toThrow('compare');
      expect(() => native('Tail', tuple([]))).toThrow('empty sequence');
    }
  });
});

it('functions to a small set have distinct hashes', () => {
  const all = elementsOf(functionSet(interval(1, 12), booleanSet));
  expect(new Set(all.map((f) => (f as Composite).hash)).size).toBeGreaterThan(4_090);
});

it('an argument is found at its different positions in different domains', () => {
  const [a, b, c] = ['a', 'b', 'c'].map(modelValue) as [Value, Value, Value];
  const f = makeFunction(makeSet([a, b, c]), [1, 2, 3]);
  const g = makeFunction(makeSet([b, c]), [4, 5]);
  const gaps = makeFunction(makeSet([0, 2, 3]), [6, 7, 8]);
  expect([f, g, g, f].map((each) => applyFunction(each, b))).toEqual([2, 4, 4, 2]);
  expect([0, 2, 3].map((x) => applyFunction(gaps, x))).toEqual([6, 7, 8]);
  expect(() => applyFunction(g, a)).toThrow('not in its domain');
  expect(except(g, a, () => 0)).toBe(g);
});

it('a set of functions accepts the same values after many tests', () => {
  const functions = functionSet(interval(1, 2), interval(0, 1));
  for (let i = 0; i < 600; i++) expect(member(tuple([0, i % 3]), functions)).toBe(i % 3 < 2);
});

it('small sets that share a cache entry have their own subsets', () => {
  for (let i = 0; i < 600; i++) {
    const subsets = [...enumerate(powerset(set([i, 1_000])))].map((subset) => show(subset));
    expect(subsets).toEqual(['{}', `{${i}}`, '{1000}', `{${i}, 1000}`]);
  }
});

it('an enumerated product without an element still rejects what is not a tuple', () => {
  const pairs = product([set([1]), set([1, 2])]);
  intern(pairs);
  const rest = difference(pairs, makeSet([tuple([1, 1])]));
  expect(elementsOf(rest)).toEqual([tuple([1, 2])]);
  expect(() => member(1, difference(rest, makeSet([tuple([1, 2])])))).toThrow('non-tuple');
});
