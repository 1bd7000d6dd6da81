/** Configurations that make no sense are refused before anything is written. */
import { expect, test } from 'vitest';
import { type WalOptions, writeAheadLog } from '../../../impl/write-ahead-log/write-ahead-log.ts';

const options: WalOptions = { pages: ['p'], clients: ['a'], segments: 1, segmentFrames: 3 };

test('a session is called neither as the store is, nor as a transaction could be', () => {
  expect(writeAheadLog(options).nodes).toEqual(['store', 'a']);
  expect(() => writeAheadLog({ ...options, clients: ['a', 'store'] })).toThrow(RangeError);
  expect(() => writeAheadLog({ ...options, clients: ['a', 'b1'] })).toThrow(RangeError);
});

test('there is a page, a frame has room for a record, and the log for a transaction on all pages', () => {
  expect(() => writeAheadLog({ ...options, pages: ['p', 'q'] })).toThrow(RangeError);
  expect(() => writeAheadLog({ ...options, segmentFrames: 2 })).toThrow(RangeError);
  expect(() => writeAheadLog({ ...options, pages: [] })).toThrow(RangeError);
  // The log takes 18 bytes of a frame, the record's type and names take 23, and each of two values needs 2.
  expect(() => writeAheadLog({ ...options, blockBytes: 44 })).toThrow(RangeError);
  expect(writeAheadLog({ ...options, blockBytes: 45 }).nodes.length).toBe(2);
});

test('a client takes a whole number of numbers at once', () => {
  for (const numbersAtOnce of [0, -1, 1.5, Number.NaN]) {
    expect(() => writeAheadLog({ ...options, numbersAtOnce })).toThrow(RangeError);
  }
  expect(writeAheadLog({ ...options, numbersAtOnce: 1 }).nodes.length).toBe(2);
});
