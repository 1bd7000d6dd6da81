import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { fromPlain } from '../../../../harness/tla/values/convert.ts';
import { type Converted, convertedAfter } from '../../../../harness/tla/values/convert-again.ts';

const messages = Array.from({ length: 24 }, (_, i) => ({ term: i % 7, source: `n${i % 2}` }));

/**
 * How many elements go from the front, and which come at the end. Some of the messages are equal.
 */
const change = fc.tuple(
  fc.constantFrom(0, 0, 0, 1),
  fc.array(fc.constantFrom(...messages), { maxLength: 12 }),
);

test.prop([fc.array(change)])('a set has one value, whichever set came before it', (changes) => {
  let items: readonly object[] = [];
  let last: Converted | undefined;
  for (const [dropped, added] of changes) {
    items = [...items.slice(dropped), ...added];
    last = convertedAfter(last, new Set(items));
    expect(last.value).toBe(fromPlain(new Set(items)));
  }
});

const map = fc.array(fc.tuple(fc.constantFrom('a', 'b'), fc.nat(1)), { maxLength: 3 });

test.prop([map, map])('a map has one value, whichever map came before it', (one, other) => {
  const last = convertedAfter(undefined, new Map(one));
  expect(convertedAfter(last, new Map(other)).value).toBe(fromPlain(new Map(other)));
});

test('what is added to a set and has no value is refused with its place', () => {
  const last = convertedAfter(undefined, new Set([1, 2]));
  expect(() => convertedAfter(last, new Set([1, 2, undefined]))).toThrow('{2}: undefined');
  expect(() => convertedAfter(last, new Set([1, 2, 'a']))).toThrow(/compare/);
});

test('nested data has one value, whichever similar data came before it', () => {
  const around = (x: unknown): unknown[] => [
    [x],
    [x, x],
    { a: x },
    { b: x },
    { a: x, b: x },
    { 0: x },
    new Set([x]),
    new Set(),
    new Map([['a', x]]),
    new Map([[x, 0]]),
    new Map(),
    [],
    {},
  ];
  const all = () => [0, 1].flatMap(around).flatMap(around);
  const others = all();
  for (const one of all()) {
    const last = convertedAfter(undefined, one);
    const wrong = others.filter((other) => convertedAfter(last, other).value !== fromPlain(other));
    expect(wrong).toEqual([]);
  }
});
