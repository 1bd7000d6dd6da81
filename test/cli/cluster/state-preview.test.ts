/**
 * What a node reports of its state is whole while the state is small, and small when it is large.
 */
import { deserialize, serialize } from 'node:v8';
import { expect, test } from 'vitest';
import { sortedMap } from '../../../impl/lib/collections/sorted-map.ts';
import { sortedSet } from '../../../impl/lib/collections/sorted-set.ts';
import { previewOf } from '../../../scripts/cluster/state-preview.ts';

const stateOf = (count: number) => {
  const store = new Map(
    Array.from({ length: count }, (_, index) => [`k${index}`, 'v'.repeat(1e6)]),
  );
  return { role: 'Leader', votes: new Set(['s1']), log: [...store.values()], store, stable: store };
};

test('a small state is unchanged', () => {
  const state = stateOf(2);
  expect(previewOf(state)).toEqual(state);
});

test('large sorted maps and sets survive serialization', () => {
  const entries = Array.from({ length: 100 }, (_, index) => [index, 'v'] as const);
  const map = sortedMap(entries);
  const copy = deserialize(serialize(previewOf({ map, set: sortedSet(map.keys()) })));
  expect(copy).toEqual({ map: new Map(entries), set: new Set(map.keys()) });
});

test('a large state keeps its shape and its keys, without its long texts', () => {
  const state = stateOf(20);
  const preview = previewOf(state) as typeof state;
  expect(serialize(preview).length).toBeLessThan(20_000);
  expect([preview.role, preview.votes, preview.log.length]).toEqual(['Leader', state.votes, 20]);
  expect([...preview.stable.keys()]).toEqual([...state.store.keys()]);
});
