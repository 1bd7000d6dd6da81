import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { sortedMap } from '../../../impl/lib/collections/sorted-map.ts';
import {
  crc32c,
  fromNumber,
  sealed,
  toNumber,
  unsealed,
  zeros,
} from '../../../impl/write-ahead-log/bytes.ts';
import {
  type Control,
  decodeControl,
  decodeImage,
  decodeRecord,
  encodeControl,
  encodeImage,
  encodeRecord,
  type LogRecord,
} from '../../../impl/write-ahead-log/record.ts';

const text = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 9 }),
  fc.constantFrom('\ud83d', '\ude00\ud83d', '__proto__', 'x'.repeat(20)),
);
const value = fc.option(text);
const lsn = fc.oneof(fc.nat(1 << 20), fc.constant(2 ** 41));

describe('CRC-32C', () => {
  test('has the values of RFC 3720, appendix B.4, and of the nine digits', () => {
    expect(crc32c(zeros(32))).toBe(0x8a9136aa);
    expect(crc32c('\u00ff'.repeat(32))).toBe(0x62a8ab43);
    const ascending = Array.from({ length: 32 }, (_, i) => String.fromCharCode(i)).join('');
    expect(crc32c(ascending)).toBe(0x46dd794e);
    expect(crc32c('123456789')).toBe(0xe3069283);
  });
});

describe('decoding inverts encoding', () => {
  test.prop([fc.nat()], { seed: 1 })('numbers', (number) => {
    expect(toNumber(fromNumber(number, 6))).toBe(number);
  });
  const record: fc.Arbitrary<LogRecord> = fc.oneof(
    fc.record({
      type: fc.constant('update' as const),
      tx: text,
      page: text,
      before: value,
      after: value,
    }),
    fc.record({
      type: fc.constant('undo' as const),
      tx: text,
      page: text,
      after: value,
      undoes: lsn,
    }),
    fc.record({ type: fc.constantFrom('commit' as const, 'abort' as const), tx: text }),
  );
  test.prop([record], { seed: 1 })('records', (one) => {
    expect(decodeRecord(encodeRecord(one))).toEqual(one);
  });
  test.prop([value, lsn], { seed: 1 })('images', (content, number) => {
    const image = { value: content, lsn: number };
    expect(decodeImage(encodeImage(image, 64), 64)).toEqual(image);
  });
  const session = fc.oneof(fc.string(), fc.constant('x'.repeat(2 ** 16)));
  const control: fc.Arbitrary<Control> = fc.record({
    start: lsn.map((number) => number + 1),
    ended: fc.array(fc.tuple(session, fc.nat(99))).map(sortedMap),
  });
  test.prop([control, fc.nat(9)], { seed: 1 })(
    'control files, followed by stale bytes',
    (one, n) => {
      expect(decodeControl(encodeControl(one) + 'x'.repeat(n))).toEqual(one);
    },
  );
});

describe('a block', () => {
  test.prop([text, fc.nat(63), fc.nat(7)], { seed: 1 })(
    'with one bit turned over is torn',
    (content, byte, bit) => {
      const block = sealed(content, 64);
      const turned = String.fromCharCode(block.charCodeAt(byte) ^ (1 << bit));
      expect(unsealed(block.slice(0, byte) + turned + block.slice(byte + 1), 64)).toBe('torn');
    },
  );
  test('that was never written is empty, and what does not fit is refused', () => {
    expect(unsealed(zeros(64), 64)).toBe('empty');
    expect(unsealed('', 64)).toBe('empty');
    expect(unsealed('abc', 64)).toBe('torn');
    expect(() => sealed('x'.repeat(59), 64)).toThrow(RangeError);
    expect(() => fromNumber(256, 1)).toThrow(RangeError);
  });
});
