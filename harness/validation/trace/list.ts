/**
 * A list whose items are made on demand, so that a long trace need not be in memory. An array is
 * such a list too.
 */

export interface List<T> extends Iterable<T> {
  readonly length: number;
  /** Undefined beyond the end. The index is never negative. */
  at(index: number): T | undefined;
}

export function listOf<T>(length: number, itemAt: (index: number) => T): List<T> {
  return {
    length,
    at: (index) => (index < length ? itemAt(index) : undefined),
    *[Symbol.iterator]() {
      for (let index = 0; index < length; index++) yield itemAt(index);
    },
  };
}

export function mapped<T, U>(list: List<T>, change: (item: T) => U): List<U> {
  return listOf(list.length, (index) => change(list.at(index) as T));
}

export function concatenated<T>(lists: readonly List<T>[]): List<T> {
  const length = lists.reduce((sum, list) => sum + list.length, 0);
  return listOf(length, (index) => {
    let rest = index;
    for (const list of lists) {
      if (rest < list.length) return list.at(rest) as T;
      rest -= list.length;
    }
    throw new RangeError(`no item ${index}`);
  });
}
