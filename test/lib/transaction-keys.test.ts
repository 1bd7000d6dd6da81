/** The values of the transaction stores. */
import { expect, test } from 'vitest';
import { appended } from '../../impl/lib/transactions/keys.ts';

test('an append keeps a written string whole, as the first element of the list', () => {
  expect(appended('hello', 'x')).toEqual(['hello', 'x']);
  expect(appended('', 'x')).toEqual(['', 'x']);
});

test('an append extends a list, and begins one at a key without a value', () => {
  expect(appended(['ab', 'cd'], 'x')).toEqual(['ab', 'cd', 'x']);
  expect([appended(null, 'x'), appended(undefined, 'x')]).toEqual([['x'], ['x']]);
});
