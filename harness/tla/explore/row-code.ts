/**
 * Hashing, comparing and copying rows of codes, which a search does several times for each state.
 * The functions are generated for each width, because V8 does not unroll loops.
 */
import { mix } from '../values/intern.ts';

export interface RowCode {
  readonly hash: (row: Int32Array, at: number) => number;
  readonly equals: (row: Int32Array, at: number, other: Int32Array, otherAt: number) => boolean;
  readonly copy: (row: Int32Array, at: number, into: Int32Array, intoAt: number) => void;
}

const addTerm = 'hash = (hash + (term ^ (term >>> 15))) | 0;';

const byWidth = new Map<number, RowCode>();

export function rowCodeOf(width: number): RowCode {
  const known = byWidth.get(width);
  if (known !== undefined) return known;
  const each = (line: (i: number) => string): string[] =>
    Array.from({ length: width }, (_, i) => line(i));
  const source = [
    'return { hash(row, at) {',
    'let hash = 0, term = 0;',
    // No term waits for another, so the processor computes several at once.
    ...each((i) => `term = Math.imul(row[at + ${i}], ${mix(i + 1) | 1}); ${addTerm}`),
    'hash = Math.imul(hash ^ (hash >>> 16), 0x735a2d97);',
    'return hash ^ (hash >>> 15);',
    '}, equals(row, at, other, otherAt) {',
    ...each((i) => `if (row[at + ${i}] !== other[otherAt + ${i}]) return false;`),
    'return true;',
    '}, copy(row, at, into, intoAt) {',
    ...each((i) => `into[intoAt + ${i}] = row[at + ${i}];`),
    '} };',
  ];
  const made = new Function(source.join('\n'))() as RowCode;
  byWidth.set(width, made);
  return made;
}
