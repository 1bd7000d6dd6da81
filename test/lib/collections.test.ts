/**
 * Sorted maps and sets behave as the built-in ones do, at every size, and the harness sees only
 * their contents.
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { keyOf } from '../../harness/simulation/key.ts';
import { sameData } from '../../harness/simulation/same.ts';
import { deepFreeze } from '../../harness/simulation/strict.ts';
import { fromPlain } from '../../harness/tla/values/convert.ts';
import { intern } from '../../harness/tla/values/intern.ts';
import {
  changesBetween,
  entriesFrom,
  mapValues,
  sortedMap,
  withEntry,
  without,
} from '../../impl/lib/collections/sorted-map.ts';
import { sortedSet, withElement, withoutElement } from '../../impl/lib/collections/sorted-set.ts';
import { insert, remove, sizeOf, type Tree } from '../../impl/lib/collections/tree.ts';
import { fromBytes, toBytes } from '../../impl/runtime/cbor.ts';

const runs = { seed: 1, numRuns: 10 };
/** With 70 keys, sizes cross the limit between the two representations in both directions. */
const key = fc.nat(69).map((number) => `k${number}`);
const updates = fc.array(fc.tuple(key, fc.option(fc.nat(), { freq: 2 })), {
  minLength: 200,
  maxLength: 300,
});
const range = (length: number): number[] => Array.from({ length }, (_, index) => index);
const inOrder = <T>(map: ReadonlyMap<string, T>) => [...map].sort(([a], [b]) => (a < b ? -1 : 1));

test('the changes between two versions of a map are the keys whose values differ', () => {
  const property = fc.property(updates, fc.nat(), (all, seed) => {
    const versions: ReadonlyMap<string, number>[] = [new Map()];
    for (const [name, value] of all) {
      const before = versions[(seed % 7) * Math.floor(versions.length / 7)] ?? new Map();
      const last = versions.at(-1) ?? before;
      const after = value === null ? without(last, name) : withEntry(last, name, value);
      versions.push(after);
      const keys = [...new Set([...before.keys(), ...after.keys()])].sort();
      const pairs = keys.map((one) => [one, before.get(one), after.get(one)]);
      expect(changesBetween(before, after)).toEqual(pairs.filter(([, a, b]) => a !== b));
    }
  });
  fc.assert(property, runs);
});

test('every version of a map reads like a built-in Map with the same updates', () => {
  const property = fc.property(updates, key, (changes, probe) => {
    let map = sortedMap<number>([]);
    const plain = new Map<string, number>();
    const versions = changes.map(([name, value]) => {
      map = value === null ? without(map, name) : withEntry(map, name, value);
      if (value === null) plain.delete(name);
      else plain.set(name, value);
      return [map, new Map(inOrder(plain))] as const;
    });
    const read = (one: ReadonlyMap<string, number>) => {
      const visited: unknown[] = [];
      one.forEach((value, name) => void visited.push(name, value));
      const lists = [[...one], [...one.entries()], [...one.keys()], [...one.values()], visited];
      return JSON.stringify([one.size, one.has(probe), one.get(probe), lists]);
    };
    for (const [actual, expected] of versions) expect(read(actual)).toBe(read(expected));
    expect([...entriesFrom(map, probe)]).toEqual(inOrder(plain).filter(([name]) => name >= probe));
    expect([...mapValues(map, (value, name) => name + value)]).toEqual(
      inOrder(plain).map(([name, value]) => [name, name + value]),
    );
  });
  fc.assert(property, runs);
});

test('every version of a set reads like a built-in Set with the same updates', () => {
  const property = fc.property(updates, key, (changes, probe) => {
    let set = sortedSet<string>([]);
    const plain = new Set<string>();
    const versions = changes.map(([name, value]) => {
      set = value === null ? withoutElement(set, name) : withElement(set, name);
      if (value === null) plain.delete(name);
      else plain.add(name);
      return [set, new Set([...plain].sort())] as const;
    });
    const read = (one: ReadonlySet<string>) => {
      const visited: unknown[] = [];
      one.forEach((name) => void visited.push(name));
      const lists = [[...one], [...one.entries()], [...one.keys()], [...one.values()], visited];
      return JSON.stringify([one.size, one.has(probe), lists]);
    };
    for (const [actual, expected] of versions) expect(read(actual)).toBe(read(expected));
  });
  fc.assert(property, runs);
});

test('equal contents give equal states, whatever the order of insertion', () => {
  const stateOf = (names: readonly string[]) =>
    deepFreeze({
      map: names.reduce((map, name) => withEntry(map, name, [name]), sortedMap<string[]>([])),
      set: names.reduce((set, name) => withElement(set, name), sortedSet<string>([])),
    });
  const names = range(100).map((number) => `k${number}`);
  const plain = { map: new Map(names.map((name) => [name, [name]])), set: new Set(names) };
  const other = stateOf(names.with(50, 'another'));
  for (const state of [stateOf(names), stateOf(names.toReversed())]) {
    expect(keyOf(state)).toBe(keyOf(plain));
    expect([sameData(state, plain), sameData(state, other)]).toEqual([true, false]);
    expect(intern(fromPlain(state))).toBe(intern(fromPlain(plain)));
    expect(toBytes(state)).toEqual(toBytes(plain));
    expect(fromBytes(toBytes(state))).toEqual(plain);
    expect(state).toEqual(stateOf(names));
    expect(state).not.toEqual(other);
    expect(Object.isFrozen(state.map.get('k7'))).toBe(true);
  }
});

test('withEntry sorts a large built-in Map, and without keeps its order', () => {
  const descending = new Map(range(100).map((number) => [99 - number, 'v']));
  expect([...withEntry(descending, 100, 'v').keys()]).toEqual(range(101));
  expect([...without(descending, 99).keys()]).toEqual(range(99).toReversed());
});

test('large collections refuse changes in place', () => {
  const map = sortedMap(range(100).map((number) => [number, 0])) as Map<number, number>;
  const set = sortedSet(range(100)) as Set<number>;
  for (const change of [() => map.set(1, 1), () => map.delete(1), () => set.add(1), set.clear])
    expect(change).toThrow('immutable');
});

test('the tree stays balanced under ascending, descending and scattered updates', () => {
  const isBalanced = (tree: Tree<number, null>): boolean => {
    if (tree === undefined) return true;
    const left = sizeOf(tree.left) + 1;
    const right = sizeOf(tree.right) + 1;
    return left <= 3 * right && right <= 3 * left && [tree.left, tree.right].every(isBalanced);
  };
  for (const factor of [1, -1, 0x9e3779b1]) {
    const keys = range(500).map((number) => Math.imul(number, factor));
    let tree: Tree<number, null>;
    for (const [index, number] of [...keys, ...keys].entries()) {
      tree = index < keys.length ? insert(tree, number, null) : remove(tree, number);
      expect(isBalanced(tree)).toBe(true);
    }
    expect(tree).toBeUndefined();
  }
});
