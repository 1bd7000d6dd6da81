/**
 * Memo tables for invariants, definitions and whole actions that depend on few variables. The key
 * is the codes of the arguments and of the variables that can be read. A table is direct-mapped and
 * overwrites on collision, so its size is bounded. If the hit rate is low, the memo is bypassed for
 * a period that doubles each time.
 */
import type { Assembly } from './assembly.ts';

const sizeMin = 1 << 10;
const sizeMax = 1 << 15;
const window = 1 << 10;
const restMax = 1 << 22;
/** Interned arguments are never freed, so one memo may intern only this many items: about 8 MB. */
const itemsMax = 1 << 20;

class Memo {
  readonly width: number;
  /** While this is positive the memo is bypassed. Each call decrements it. */
  rest = 0;
  mask = -1;
  keys = new Int32Array(0);
  values: unknown[] = [];
  hits = 0;
  /** How many more items of arguments it may intern (`keyOf` in runtime.ts). */
  room: number;
  private misses = 0;
  private lost = 0;
  private pause = window;

  constructor(width: number, room: number) {
    this.room = room;
    this.width = width;
    // Allocation is deferred to the first use, because most programs run only once.
    this.keys = none;
  }

  /**
   * Stores a value in the slot for this hash. Returns the offset at which the caller must write the
   * key.
   */
  put(hash: number, value: unknown): number {
    this.misses++;
    if (this.misses + this.hits >= window) this.adapt();
    if (this.mask < 0) this.resize(sizeMin);
    const place = hash & this.mask;
    if (this.values[place] !== undefined) this.lost++;
    this.values[place] = value;
    return place * this.width;
  }

  /** Counts a miss whose result cannot be stored. */
  miss(): void {
    this.misses++;
    if (this.misses + this.hits >= window) this.adapt();
  }

  private adapt(): void {
    const pays = this.hits > this.misses;
    if (pays) this.pause = window;
    else {
      this.rest = this.pause;
      this.pause = Math.min(2 * this.pause, restMax);
    }
    const size = this.mask + 1;
    if (pays && this.lost > size / 4 && size < sizeMax) this.resize(4 * size);
    this.hits = 0;
    this.misses = 0;
    this.lost = 0;
  }

  private resize(size: number): void {
    this.mask = size - 1;
    this.keys = new Int32Array(size * this.width);
    this.values = new Array(size).fill(undefined);
  }
}

const none = new Int32Array(0);

/** The names of a memo and of its lookup and store functions in generated code. */
export interface MemoCode {
  readonly memo: string;
  readonly find: string;
  readonly keep: string;
}

/**
 * Adds a memo to a program's constants. `internsAll` lifts the interning limit, for arguments that
 * recur, as in a recursion.
 */
export function memoIn(assembly: Assembly, width: number, internsAll = false): MemoCode {
  const [find, keep] = accessOf(width);
  return {
    memo: assembly.constant(new Memo(width, internsAll ? Number.POSITIVE_INFINITY : itemsMax)),
    find: assembly.constant(find),
    keep: assembly.constant(keep),
  };
}

type Access = readonly [find: unknown, keep: unknown];

const accesses: Access[] = [];

/**
 * `find(memo, ...codes)` returns the value or undefined, and `keep(memo, value, ...codes)` stores
 * one. All memos of one width share the two functions, so V8 optimises them once and early.
 */
function accessOf(width: number): Access {
  const known = accesses[width];
  if (known !== undefined) return known;
  const codes = Array.from({ length: width }, (_, i) => `c${i}`);
  const hashing = codes.map(
    (code) => `hash = Math.imul(hash ^ ${code}, 0x9e3779b1); hash ^= hash >>> 15;`,
  );
  const source = [
    `return [function find(memo, ${codes.join(', ')}) {`,
    'if (memo.mask < 0) return undefined;',
    'let hash = 0;',
    ...hashing,
    `const place = hash & memo.mask, at = place * ${width}, keys = memo.keys;`,
    `if (${codes.map((code, i) => `keys[at + ${i}] !== ${code}`).join(' || ')}) return undefined;`,
    'memo.hits++;',
    'return memo.values[place];',
    `}, function keep(memo, value, ${codes.join(', ')}) {`,
    'let hash = 0;',
    ...hashing,
    'const at = memo.put(hash, value), keys = memo.keys;',
    ...codes.map((code, i) => `keys[at + ${i}] = ${code};`),
    '}];',
  ];
  const made = new Function(source.join('\n'))() as Access;
  accesses[width] = made;
  return made;
}

function namesOf(keys: readonly string[]): string {
  return keys.map((_, i) => `c${i}`).join(', ');
}

/** The lines of a lookup. `keys` are JavaScript expressions for nonzero codes. */
export function lookUp(
  { memo, find }: MemoCode,
  keys: readonly string[],
  found: (value: string) => string,
): string[] {
  return [
    `const ${keys.map((key, i) => `c${i} = ${key}`).join(', ')};`,
    `const known = ${find}(${memo}, ${namesOf(keys)});`,
    `if (known !== undefined) { ${found('known')} }`,
  ];
}

/** The line that stores `value` after `lookUp` missed. */
export function storeFound(
  { memo, keep }: MemoCode,
  keys: readonly string[],
  value: string,
): string {
  return `${keep}(${memo}, ${value}, ${namesOf(keys)});`;
}
