/**
 * SHA-256 of a text in UTF-8 (FIPS 180-4), as 64 hexadecimal digits. Pure steps may not ask their
 * runtime for it, and a weaker hash would let whoever chooses the keys make two different trees
 * look equal.
 */
import { toUtf8 } from '../codec/utf8.ts';

/** The first 64 primes: their roots are the constants of the standard. */
const primes: readonly number[] = Array.from({ length: 310 }, (_, index) => index + 2).filter(
  (number, _, all) => !all.some((other) => other < number && number % other === 0),
);
const fraction = (root: number): number => ((root - Math.floor(root)) * 2 ** 32) | 0;
const first: readonly number[] = primes.slice(0, 8).map((prime) => fraction(Math.sqrt(prime)));
const constants: readonly number[] = primes.map((prime) => fraction(Math.cbrt(prime)));

export function sha256(text: string): string {
  const words = padded(toUtf8(text));
  let hash = first;
  for (let at = 0; at < words.length; at += 16) hash = withBlock(hash, words.slice(at, at + 16));
  return hash.map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('');
}

/** Big-endian words: the bytes, a bit, zeros, and the length in bits. */
function padded(bytes: string): readonly number[] {
  const words = new Array<number>((((bytes.length + 8) >> 6) + 1) * 16).fill(0);
  const put = (at: number, byte: number) => {
    words[at >> 2] = (words[at >> 2] as number) | (byte << (24 - 8 * (at & 3)));
  };
  for (let at = 0; at < bytes.length; at++) put(at, bytes.charCodeAt(at));
  put(bytes.length, 0x80);
  words[words.length - 2] = Math.floor(bytes.length / 2 ** 29);
  words[words.length - 1] = (bytes.length << 3) | 0;
  return words;
}

const turn = (word: number, bits: number): number => (word >>> bits) | (word << (32 - bits));

function withBlock(hash: readonly number[], block: readonly number[]): readonly number[] {
  const w = [...block];
  for (let t = 16; t < 64; t++) {
    const near = w[t - 2] as number;
    const far = w[t - 15] as number;
    const small0 = turn(far, 7) ^ turn(far, 18) ^ (far >>> 3);
    const small1 = turn(near, 17) ^ turn(near, 19) ^ (near >>> 10);
    w.push(((w[t - 16] as number) + small0 + (w[t - 7] as number) + small1) | 0);
  }
  let [a, b, c, d, e, f, g, h] = hash as [
    ...[number, number, number, number],
    ...[number, number, number, number],
  ];
  for (let t = 0; t < 64; t++) {
    const big1 = turn(e, 6) ^ turn(e, 11) ^ turn(e, 25);
    const chosen = (e & f) ^ (~e & g);
    const sum = (h + big1 + chosen + (constants[t] as number) + (w[t] as number)) | 0;
    const big0 = turn(a, 2) ^ turn(a, 13) ^ turn(a, 22);
    const major = (a & b) ^ (a & c) ^ (b & c);
    [h, g, f, e, d, c, b, a] = [g, f, e, (d + sum) | 0, c, b, a, (sum + big0 + major) | 0];
  }
  return [a, b, c, d, e, f, g, h].map((word, index) => (word + (hash[index] as number)) | 0);
}
