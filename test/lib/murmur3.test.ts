/**
 * Other implementations test with these texts too, so rings that were computed elsewhere agree with
 * ours.
 */
import { expect, test } from 'vitest';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';

test.each([
  ['', 0, 0],
  ['', 1, 0x514e28b7],
  ['test', 0, 0xba6bd213],
  ['Hello, world!', 0, 0xc0363e43],
  ['The quick brown fox jumps over the lazy dog', 0, 0x2e4ff723],
])('murmur3 of %j with seed %i is what others compute', (text, seed, hash) => {
  expect(murmur3(text, seed)).toBe(hash);
});
