/** Inputs of embedded transactions that the store refuses, and that no client sends. */
import { expect, test } from 'vitest';
import { restart } from '../../../impl/snapshot-isolation/recovery.ts';
import { begin, configure, write } from '../../../impl/snapshot-isolation/transactions.ts';

test('a read-only transaction cannot write', () => {
  const { state: store } = configure(restart([]).state, { mode: 'SI' })!;
  for (const readOnly of [true, false]) {
    const { state } = begin(store, { tx: 'a1', readOnly })!;
    expect(write(state, { tx: 'a1', key: 'x', value: 'a' }) === undefined).toBe(readOnly);
  }
});
