/**
 * Incremental conversion of a variable's value in successive states. Mappings rebuild their maps
 * and sets for each state, but most maps are unchanged, and a set of messages only grows. Unchanged
 * parts are not converted again.
 */
import { fromPlain } from './convert.ts';
import { intern } from './intern.ts';
import { insert } from './sets.ts';
import type { SetValue, Value } from './value.ts';

/** Plain data and its interned value. */
export interface Converted {
  readonly plain: unknown;
  readonly value: Value;
}

/** Returns and throws the same as `fromPlain`. */
export function convertedAfter(last: Converted | undefined, plain: unknown): Converted {
  if (last !== undefined && isSame(last.plain, plain)) return { plain, value: last.value };
  return { plain, value: (last && grown(last, plain)) ?? intern(fromPlain(plain)) };
}

/**
 * Whether both have the same parts in the same order. Comparing needs no hash tables, so it is
 * faster than converting. `one` has been converted, so it has no cycle and nothing undefined.
 */
function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || other === null) return false;
  const prototype: unknown = Object.getPrototypeOf(one);
  if (prototype !== Object.getPrototypeOf(other)) return false;
  if (prototype === Object.prototype) return isSameRecord(one as Fields, other as Fields);
  if (Array.isArray(one)) return isSameList(one, other as unknown[]);
  if (one instanceof Map) return isSameMap(one, other as typeof one);
  return one instanceof Set && isSameSet(one, other as typeof one);
}

type Fields = Readonly<Record<string, unknown>>;

function isSameRecord(one: Fields, other: Fields): boolean {
  let surplus = 0;
  for (const name in one) {
    if (!isSame(one[name], other[name])) return false;
    surplus -= 1;
  }
  for (const _ in other) surplus += 1;
  return surplus === 0;
}

function isSameList(one: readonly unknown[], other: readonly unknown[]): boolean {
  if (one.length !== other.length) return false;
  for (let at = 0; at < one.length; at++) if (!isSame(one[at], other[at])) return false;
  return true;
}

function isSameMap(one: Map<unknown, unknown>, other: Map<unknown, unknown>): boolean {
  if (one.size !== other.size) return false;
  const keys = other.keys();
  for (const key of one.keys()) {
    const otherKey: unknown = keys.next().value;
    if (!isSame(key, otherKey) || !isSame(one.get(key), other.get(otherKey))) return false;
  }
  return true;
}

function isSameSet(one: Set<unknown>, other: Set<unknown>): boolean {
  if (one.size !== other.size) return false;
  const items = other.values();
  for (const item of one) if (!isSame(item, items.next().value)) return false;
  return true;
}

/** Each insertion copies the set, so that many of them take longer than sorting. */
const addedMax = 8;

/**
 * The value of a set that begins with the elements of the last one; undefined for anything else.
 */
function grown({ plain: old, value }: Converted, plain: unknown): Value | undefined {
  if (!(old instanceof Set && plain instanceof Set)) return undefined;
  if (plain === old) return value;
  if (plain.size < old.size || plain.size > old.size + addedMax) return undefined;
  const items = [...plain];
  let at = 0;
  for (const item of old) if (!isSame(item, items[at++])) return undefined;
  try {
    let set = value as SetValue;
    for (; at < items.length; at++) set = insert(set, fromPlain(items[at]));
    return intern(set);
  } catch {
    // Converting the whole set reports the error with its path.
    return undefined;
  }
}
