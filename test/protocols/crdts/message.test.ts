/** Messages and records survive a round trip through CBOR, and back into Maps. */
import { test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { keyOf } from '../../../harness/simulation/key.ts';
import { deltaFrom, plainDelta, storeFrom, storeMessage } from '../../../impl/crdts/message.ts';
import { recover } from '../../../impl/crdts/replica.ts';
import { emptyStore, type Store } from '../../../impl/crdts/store.ts';
import { fromBytes, toBytes } from '../../../impl/runtime/cbor.ts';
import { cases } from '../../effort.ts';
import { choices, play, typeNames } from './runs.ts';

const few = { numRuns: cases(40, 15), seed: 3 };
const throughBytes = <T>(value: T): T => fromBytes(toBytes(value)) as T;

describe.each(typeNames)('%s', (type) => {
  test.prop([choices], few)('a store and its deltas are the same after bytes', (list) => {
    const { schema, stores, deltas } = play(type, list);
    const store = stores.at(-1) as Store;
    expect(keyOf(storeFrom(schema, throughBytes(storeMessage(store))))).toBe(keyOf(store));
    for (const delta of deltas) {
      expect(keyOf(deltaFrom(schema, throughBytes(plainDelta(delta))))).toBe(keyOf(delta));
    }
  });

  test.prop([choices], few)('a snapshot and deltas on disk restore the same store', (list) => {
    const { schema, stores, deltas } = play(type, list);
    const all = deltas.map(plainDelta);
    const half = all.length >> 1;
    const early = recover(schema, [{ type: 'deltas', deltas: all.slice(0, half) }]).store;
    const records = throughBytes([
      { type: 'snapshot' as const, ...storeMessage(early), deltas: [] },
      { type: 'deltas' as const, deltas: all.slice(half) },
    ]);
    const { store, buffer } = recover(schema, records);
    expect(keyOf(store)).toBe(keyOf(recover(schema, [{ type: 'deltas', deltas: all }]).store));
    expect([...buffer.keys()]).toEqual(deltas.slice(half).map(({ dot }) => dot));
    expect(stores.length).toBeGreaterThan(0);
  });
});

test('objects are in the order of the schema, whatever a disk makes of their names', () => {
  const schema = { text: 'Rga', clicks: 'GCounter', tags: 'OrSet', a: 'MvRegister' } as const;
  const { objects } = storeFrom(schema, throughBytes(storeMessage(emptyStore(schema))));
  expect([...objects.keys()]).toEqual(Object.keys(schema));
});
