/**
 * Malformed operations, which version 0.1.0 let into the log, keep their meaning or change nothing.
 */
import { expect, test } from 'vitest';
import type { Operation } from '../../../impl/raft/command.ts';
import { applyOperation } from '../../../impl/raft/key-value.ts';

test.each([
  [
    { type: 'put', key: 5, value: 'b' },
    { 5: 'b', x: 'a' },
  ],
  [{ type: 'put', key: 'x', value: [] }, { x: [] }],
  [{ type: 'put', key: 'x' }, {}],
  [{ type: 'cas', key: 'x', from: 'a' }, {}],
  [{ type: 'append', key: 'x', value: 1 }, { x: 'a1' }],
  [{ type: 'append', key: 'x', value: { toString: 1 } }, { x: 'a' }],
  [{ type: 'put', key: { toString: 1 }, value: 'b' }, { x: 'a' }],
  [{ type: 'put', value: 'b' }, { x: 'a' }],
  [{ type: 'delete', key: 'x' }, { x: 'a' }],
  [null, { x: 'a' }],
])('%j leaves %j', (operation, store) => {
  const context = { client: 'c1', index: 1 };
  const { state } = applyOperation(new Map([['x', 'a']]), operation as Operation, context);
  expect(Object.fromEntries(state)).toEqual(store);
});
