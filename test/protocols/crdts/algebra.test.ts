/**
 * The laws of the six types, on states that replicas reach: joins, deltas, and the specification.
 */
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { describe, expect } from 'vitest';
import {
  addWinsSet,
  lastWriterWins,
  multiValue,
  type ReplicatedType,
  replicatedCounter,
  stronglyOrderedList,
  type VisibleUpdate,
} from '../../../harness/consistency/replicated/replicated-types.ts';
import { keyOf } from '../../../harness/simulation/key.ts';
import { contains, missingFrom, sizeOf } from '../../../impl/crdts/causal-context.ts';
import {
  emptyStore,
  joinStores,
  readObject,
  type Schema,
  type Store,
  type TypeName,
  withDelta,
} from '../../../impl/crdts/store.ts';
import { isWithin, joinVectors, meetVectors } from '../../../impl/lib/version-vector.ts';
import { dotsOf } from '../../../models/crdts/abstraction.ts';
import { cases } from '../../effort.ts';
import { choices, play, typeNames } from './runs.ts';

const specifications: Record<TypeName, ReplicatedType<never>> = {
  GCounter: replicatedCounter,
  PnCounter: replicatedCounter,
  LwwRegister: lastWriterWins,
  MvRegister: multiValue,
  OrSet: addWinsSet,
  Rga: stronglyOrderedList,
};
const few = { numRuns: cases(60, 20), seed: 7 };
const three = fc.tuple(fc.nat(99), fc.nat(99), fc.nat(99));

function isBelow(schema: Schema, a: Store, b: Store): boolean {
  return keyOf(joinStores(schema, a, b)) === keyOf(b);
}

describe.each(typeNames)('%s', (type) => {
  test.prop([choices, three], few)(
    'join is commutative, associative, idempotent, and an upper bound',
    (list, [i, j, k]) => {
      const { schema, stores } = play(type, list);
      const [a, b, c] = [i, j, k].map((n) => stores[n % stores.length] as Store) as [
        Store,
        Store,
        Store,
      ];
      const join = (x: Store, y: Store): Store => joinStores(schema, x, y);
      expect(keyOf(join(a, b))).toBe(keyOf(join(b, a)));
      expect(keyOf(join(join(a, b), c))).toBe(keyOf(join(a, join(b, c))));
      expect(keyOf(join(a, a))).toBe(keyOf(a));
      expect(isBelow(schema, a, join(a, b))).toBe(true);
      expect(keyOf(join(a, emptyStore(schema)))).toBe(keyOf(a));
    },
  );

  test.prop([choices], few)('who has seen the same updates reads the same', (list) => {
    const { schema, stores } = play(type, list);
    const values = new Map<string, string>();
    for (const store of stores) {
      const seen = dotsOf(store.context).toSorted().join();
      const value = keyOf(readObject(schema, store, 'x'));
      expect(values.get(seen) ?? value).toBe(value);
      values.set(seen, value);
    }
  });

  test.prop([choices], few)(
    'every state reads as the specification says of what it saw',
    (list) => {
      const { schema, stores, updates } = play(type, list);
      const readings = stores.map((store) => ({
        value: readObject(schema, store, 'x'),
        visible: dotsOf(store.context).map((dot) => updates.get(dot) as VisibleUpdate<never>),
      }));
      expect(specifications[type].judge(readings)).toBe(undefined);
    },
  );

  test.prop([choices], few)(
    'all deltas, in a causal order, make the join of all states',
    (list) => {
      const { schema, stores, deltas } = play(type, list);
      const byDeltas = deltas.reduce(
        (store, delta) => withDelta(schema, store, delta),
        emptyStore(schema),
      );
      const byStates = stores.reduce((a, b) => joinStores(schema, a, b));
      expect(keyOf(byDeltas)).toBe(keyOf(byStates));
    },
  );
});

const contexts = fc.dictionary(
  fc.constantFrom('a#1', 'b#1', 'b#2'),
  fc.integer({ min: 1, max: 4 }),
);

test.prop([contexts, contexts], { seed: 1 })('a causal context is the set of its dots', (a, b) => {
  const left = dotsOf(a);
  const right = dotsOf(b);
  const sorted = (dots: Iterable<string>) => [...dots].toSorted();
  const both = left.filter((dot) => right.includes(dot));
  expect(sorted(dotsOf(joinVectors(a, b)))).toEqual(sorted(new Set([...left, ...right])));
  expect(sorted(dotsOf(meetVectors(a, b)))).toEqual(sorted(both));
  expect(missingFrom(a, b)).toEqual(left.filter((dot) => !right.includes(dot)));
  expect(isWithin(a, b)).toBe(both.length === left.length);
  expect(left.filter((dot) => contains(b, dot))).toEqual(both);
  expect(sizeOf(a)).toBe(left.length);
});
