/** Keys, their values, and ranges of them. */
import { entriesFrom } from '../collections/sorted-map.ts';

export type Key = string;

/** What a register holds, or all that was appended to a list. */
export type Value = string | readonly string[];

/**
 * An index range: keys from `from` on and before `to`, in the order of their names, whether they
 * exist or not.
 */
export interface Range {
  readonly from: Key;
  readonly to: Key;
}

export function isIn({ from, to }: Range, key: Key): boolean {
  return from <= key && key < to;
}

/**
 * The list with one more element. A string counts as the list of its characters. Any other value
 * that is no list, which a record from before operations were validated may hold, becomes the first
 * element.
 */
export function appended(before: Value | null | undefined, element: string): Value {
  return typeof before === 'string' ? [...before, element] : [before ?? [], element].flat();
}

/** The entries of a sorted map in a range. Entries outside the range are not visited. */
export function entriesIn<T>(map: ReadonlyMap<Key, T>, { from, to }: Range): (readonly [Key, T])[] {
  const found = [];
  for (const entry of entriesFrom(map, from)) {
    if (entry[0] >= to) break;
    found.push(entry);
  }
  return found;
}
