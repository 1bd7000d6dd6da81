/**
 * Whether two pieces of plain data have equal keys (key.ts), without building the keys. A step
 * shares nearly all of its state with its predecessor, and shared objects are not traversed.
 */
import { keyOf } from './key.ts';

/**
 * Whether two pieces of plain data have the same content. It agrees with comparing their `keyOf`,
 * and is faster.
 *
 * @param a Plain data, as for `keyOf`.
 * @param b Plain data, as for `keyOf`.
 * @throws TypeError if it has to compare something that is not plain data.
 */
export function sameData(a: unknown, b: unknown): boolean {
  if (a === b && typeof a !== 'function' && typeof a !== 'symbol') return true;
  if (typeof a === 'string' && typeof b === 'string') return false;
  if (typeof a === 'number' && typeof b === 'number') return Number.isNaN(a) && Number.isNaN(b);
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null)
    return keyOf(a) === keyOf(b);
  if (Array.isArray(a) && Array.isArray(b)) return sameList(a, b);
  if (isRecord(a) && isRecord(b)) return sameRecord(a, b);
  if (a instanceof Map && b instanceof Map && hasTexts(a)) return sameMap(a, b);
  // Equal sets nearly always have the same order.
  if (a instanceof Set && b instanceof Set && sameList([...a], [...b])) return true;
  return keyOf(a) === keyOf(b);
}

function sameList(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false;
  for (let at = 0; at < a.length; at++) if (!sameData(a[at], b[at])) return false;
  return true;
}

function sameMap(a: ReadonlyMap<unknown, unknown>, b: ReadonlyMap<unknown, unknown>): boolean {
  if (a.size !== b.size) return false;
  for (const key of a.keys()) if (!b.has(key) || !sameData(a.get(key), b.get(key))) return false;
  return true;
}

/** Whether all keys are strings. Other keys must be compared by content, not by identity. */
function hasTexts(map: ReadonlyMap<unknown, unknown>): boolean {
  for (const key of map.keys()) if (typeof key !== 'string') return false;
  return true;
}

function isRecord(value: object): value is Readonly<Record<string, unknown>> {
  return Object.getPrototypeOf(value) === Object.prototype;
}

/** A property whose value is undefined counts as absent. */
function sameRecord(
  a: Readonly<Record<string, unknown>>,
  b: Readonly<Record<string, unknown>>,
): boolean {
  let more = 0;
  // `for ... in` reads the properties of a plain object several times as fast as a loop over its
  // keys.
  for (const name in a) {
    const item = a[name];
    if (item === undefined) continue;
    if (!Object.hasOwn(b, name) || !sameData(item, b[name])) return false;
    more += 1;
  }
  for (const name in b) if (b[name] !== undefined) more -= 1;
  return more === 0;
}
