/**
 * MurmurHash3 of a text in UTF-8, as 32 bits without a sign (Appleby, 2011, `x86_32`). It spreads
 * keys well and is quick, and every platform has it. Whoever chooses the keys can make them
 * collide: where that matters, take sha256.ts.
 */
import { toUtf8 } from '../codec/utf8.ts';

const turn = (word: number, bits: number): number => (word << bits) | (word >>> (32 - bits));

const mixed = (block: number): number =>
  Math.imul(turn(Math.imul(block, 0xcc9e2d51), 15), 0x1b873593);

export function murmur3(text: string, seed = 0): number {
  const bytes = toUtf8(text);
  const { length } = bytes;
  /** Four bytes, the lowest one first; behind the end there are zeros. */
  const blockAt = (at: number): number =>
    [3, 2, 1, 0].reduce((block, byte) => (block << 8) | (bytes.charCodeAt(at + byte) || 0), 0);
  const whole = length - (length % 4);
  let hash = seed;
  for (let at = 0; at < whole; at += 4)
    hash = (Math.imul(turn(hash ^ mixed(blockAt(at)), 13), 5) + 0xe6546b64) | 0;
  hash ^= mixed(blockAt(whole)) ^ length;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
