/** Whatever nodes say and write survives as bytes; bytes that nobody wrote are refused in words. */
import { isDeepStrictEqual } from 'node:util';
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { keyOf } from '../../harness/simulation/key.ts';
import { fromBytes, toBytes, WireError } from '../../impl/runtime/cbor.ts';
import { choices, play, typeNames } from '../protocols/crdts/runs.ts';

test.prop([choices, fc.constantFrom(...typeNames)], { numRuns: 40, seed: 5 })(
  'stores and deltas come back as they were',
  (list, type) => {
    const { stores, deltas } = play(type, list);
    for (const value of [...stores, ...deltas]) expect(fromBytes(toBytes(value))).toEqual(value);
  },
);

test.prop([choices], { numRuns: 40, seed: 5 })('equal data has equal bytes', (list) => {
  const bytes = new Map<string, string>();
  for (const store of play('OrSet', list).stores) {
    const text = Buffer.from(toBytes({ context: store.context.vector })).toString('hex');
    const key = keyOf(store.context.vector);
    expect(bytes.get(key) ?? text).toBe(text);
    bytes.set(key, text);
  }
});

const hex = (value: unknown) => Buffer.from(toBytes(value)).toString('hex');

describe('equal data has equal bytes', () => {
  test.prop([fc.uniqueArray(fc.jsonValue({ maxDepth: 2 }), { selector: keyOf })], { seed: 5 })(
    'whatever the order in which a Set or a Map was filled',
    (items) => {
      const backwards = items.toReversed();
      expect(hex(new Set(backwards))).toBe(hex(new Set(items)));
      const entry = (item: unknown) => [item, keyOf(item)] as const;
      expect(hex(new Map(backwards.map(entry)))).toBe(hex(new Map(items.map(entry))));
    },
  );

  test('also of Sets in a Set, and of keys that begin alike', () => {
    const one = new Set([1, 2]);
    const other = new Set([2, 1]);
    expect(hex(new Set([other, new Set([3])]))).toBe(hex(new Set([new Set([3]), one])));
    const entries: readonly (readonly [readonly number[], string])[] = [
      [[1, 2], 'a'],
      [[1, 3], 'b'],
    ];
    expect(hex(new Map(entries.toReversed()))).toBe(hex(new Map(entries)));
  });

  test('a field that is undefined is none', () => {
    expect(hex({ type: 'Ack', to: undefined })).toBe(hex({ type: 'Ack' }));
  });
});

test('text with half a surrogate pair comes back as it was, also as a key', () => {
  const half = 'a\ud800b';
  const value = { text: half, [half]: 1, map: new Map([[half, [half, '\u{1f600}', '\ufffd']]]) };
  expect(fromBytes(toBytes(value))).toEqual(value);
  expect(() => fromBytes(Buffer.from('d901114161', 'hex'))).toThrow(WireError);
});

test('bytes in the order of an earlier version are read', () => {
  const read = (text: string) => fromBytes(Buffer.from(text, 'hex'));
  expect(read('d90102820201')).toEqual(new Set([1, 2]));
  expect(read('d90103a2616202616101')).toEqual(new Map(Object.entries({ a: 1, b: 2 })));
});

test.prop([fc.uint8Array({ maxLength: 40 })], { numRuns: 200, seed: 5 })(
  'any other bytes are refused, and do no harm',
  (bytes) => {
    try {
      fromBytes(bytes);
    } catch (error) {
      expect(error).toBeInstanceOf(WireError);
    }
  },
);

test('what is cut off is refused', () => {
  const bytes = toBytes({ type: 'Ack', context: new Map([['a#1', 3]]) });
  for (let length = 0; length < bytes.length; length++) {
    expect(() => fromBytes(bytes.slice(0, length))).toThrow(WireError);
  }
});

test('a nest without an end is refused', () => {
  expect(() => fromBytes(new Uint8Array(200_000).fill(0x81))).toThrow(WireError);
});

describe('a value comes back as it was, or is not encoded', () => {
  const text = fc
    .array(
      fc.constantFrom(
        '\ufeff',
        '\ud800',
        '\udc00',
        'a',
        'é',
        '\0',
        '😀',
        '__proto__',
        'x'.repeat(300),
      ),
      { maxLength: 4 },
    )
    .map((parts) => parts.join(''));
  const scalar = fc.oneof(
    text,
    fc.double(),
    fc.maxSafeInteger(),
    fc.bigInt(),
    fc.constantFrom(null, true, false, -0, 2 ** 53, 0n),
    fc.uint8Array({ maxLength: 3 }),
  );
  const { value: plain } = fc.letrec<{ value: unknown; item: unknown }>((tie) => ({
    item: fc.option(tie('value'), { nil: undefined }),
    value: fc.oneof(
      { maxDepth: 3 },
      scalar,
      fc.array(tie('item'), { maxLength: 3 }),
      fc.array(fc.tuple(text, tie('value')), { maxLength: 3 }).map(Object.fromEntries),
      fc.array(tie('item'), { maxLength: 3 }).map((items) => new Set(items)),
      fc.array(fc.tuple(tie('item'), tie('item')), { maxLength: 3 }).map((all) => new Map(all)),
    ),
  }));

  test.prop([plain], { numRuns: 1500, seed: 5 })('plain data is always encoded', (value) => {
    expect(isDeepStrictEqual(fromBytes(toBytes(value)), value)).toBe(true);
  });

  class Point {
    readonly x = 1;
  }
  const cycle: unknown[] = [];
  cycle.push(cycle);
  const others = [
    new Point(),
    new Date(0),
    /a/,
    new Float32Array(1),
    Symbol('s'),
    () => 1,
    new Error('e'),
    cycle,
    1n << 9000n,
  ];

  test.prop([plain, fc.constantFrom(...others)], { numRuns: 60, seed: 5 })(
    'anything else is refused, wherever it is',
    (value, other) => {
      for (const whole of [other, [value, other], { value, other }, new Map([[other, value]])])
        expect(() => toBytes(whole)).toThrow(/not plain data|more than/);
    },
  );

  test('the deepest and the longest value that is encoded is decoded', () => {
    const nest = (levels: number): unknown =>
      levels === 0 ? 1 : new Map([['a', nest(levels - 1)]]);
    expect(hex(fromBytes(toBytes(nest(1000))))).toBe(hex(nest(1000)));
    expect(() => toBytes(nest(1001))).toThrow('more than 1000 levels');
    expect(fromBytes(toBytes('x'.repeat(2 ** 24 - 5)))).toHaveLength(2 ** 24 - 5);
    expect(() => toBytes('x'.repeat(2 ** 24 - 4))).toThrow('a frame carries 16777216');
  });

  test('fields are in the order of their bytes', () => {
    expect(hex({ bb: 1, c: 2, a: 3 })).toBe('a361610361630262626201');
    expect(hex({ é: 1, c: 2, zz: 3 })).toBe('a3616302627a7a0362c3a901');
  });
});
