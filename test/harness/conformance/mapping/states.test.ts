/**
 * Converts plain data to states repeatedly: a cached conversion must not be reused for different
 * data.
 */
import { expect, test } from 'vitest';
import { tallySpec } from '../tally-spec.ts';

const spec = tallySpec('refine');
const idle = { id: 0, busy: false };
const last = (...entries: readonly (readonly [string, unknown])[]) => ({
  total: 0,
  crashes: 0,
  requests: new Set(),
  open: new Map([
    ['c1', idle],
    ['c2', idle],
  ]),
  last: new Map(entries),
});
const place = spec.variables.indexOf('last');

test('a map with the same content is the same value', () => {
  const [one, other] = [last(['c1', 0], ['c2', 0]), last(['c2', 0], ['c1', 0])].map(
    (plain) => spec.toState(plain)[place],
  );
  expect(other).toBe(one);
});

test('another image or another key is another value', () => {
  const both = spec.toState(last(['c1', 0], ['c2', 0]))[place];
  const image = spec.toState(last(['c1', 0], ['c2', 1]))[place];
  const key = spec.toState(last(['c1', 0], ['c3', 1]))[place];
  expect(new Set([both, image, key]).size).toBe(3);
});

test('a missing image is refused, also where the map before had no such key', () => {
  spec.toState(last(['c1', 0], ['c2', 0]));
  expect(() => spec.toState(last(['c1', 0], ['c3', undefined]))).toThrow(/undefined/);
  expect(() => spec.toState({ ...last(), first: 0 })).toThrow('has no variable first');
});
