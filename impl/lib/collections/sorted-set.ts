/**
 * Immutable sets in ascending order. Like the maps of sorted-map.ts, a small one is a built-in Set
 * and a large one shares structure, with O(log n) updates. `structuredClone`, `v8.serialize` and
 * the built-in methods that are newer than ES2023 (`union` and its relatives) need the copy
 * `new Set(set)`.
 */
import { builtInSizeMax, sortedMap, withEntry, without } from './sorted-map.ts';
import type { Key } from './tree.ts';

export function sortedSet<K extends Key = string>(elements: Iterable<K>): ReadonlySet<K> {
  return setOf(sortedMap(Array.from(elements, (element) => [element, element] as const)));
}

export function withElement<K extends Key>(
  set: ReadonlySet<K>,
  element: NoInfer<K>,
): ReadonlySet<K> {
  return set.has(element) ? set : setOf(withEntry(TreeSet.mapOf(set), element, element));
}

export function withoutElement<K extends Key>(
  set: ReadonlySet<K>,
  element: NoInfer<K>,
): ReadonlySet<K> {
  return set.has(element) ? setOf(without(TreeSet.mapOf(set), element)) : set;
}

function setOf<K extends Key>(map: ReadonlyMap<K, K>): ReadonlySet<K> {
  return map.size > builtInSizeMax ? new TreeSet(map) : new Set(map.keys());
}

/**
 * A view of a sorted map in which each element is its own value. The storage that it inherits stays
 * empty.
 */
class TreeSet<K extends Key> extends Set<K> {
  readonly #map: ReadonlyMap<K, K>;

  constructor(map: ReadonlyMap<K, K>) {
    super();
    this.#map = map;
  }

  static mapOf<K extends Key>(set: ReadonlySet<K>): ReadonlyMap<K, K> {
    return set instanceof TreeSet ? set.#map : new Map(set.entries());
  }

  override get size(): number {
    return this.#map.size;
  }

  override has(element: K): boolean {
    return this.#map.has(element);
  }

  override entries(): SetIterator<[K, K]> {
    return this.#map.entries();
  }

  override [Symbol.iterator](): SetIterator<K> {
    return this.#map.keys();
  }

  override keys(): SetIterator<K> {
    return this.#map.keys();
  }

  override values(): SetIterator<K> {
    return this.#map.keys();
  }

  override forEach(visit: (value: K, key: K, set: Set<K>) => void, self?: unknown): void {
    for (const element of this) visit.call(self, element, element, this);
  }

  override add(): never {
    throw new TypeError('a sorted set is immutable: use withElement');
  }

  override delete(): never {
    throw new TypeError('a sorted set is immutable: use withoutElement');
  }

  override clear(): never {
    throw new TypeError('a sorted set is immutable');
  }
}
