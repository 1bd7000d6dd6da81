/**
 * Immutable maps in the order of their keys, so that equal states are equal whatever led to them.
 * State that is keyed by users' or peers' names lives in these: with a plain object
 * `store['constructor']` is a function.
 *
 * A small map is a built-in Map, which an update copies. A large one is a subclass of Map that
 * reads from a persistent tree, and an update takes O(log n). Both are read in the same way, and
 * the functions here accept any Map. Only code that bypasses a Map's methods sees a difference:
 * `structuredClone` and `v8.serialize` need the copy `new Map(map)`.
 */
import {
  type Change,
  changes,
  find,
  insert,
  type Key,
  remove,
  sizeOf,
  type Tree,
  treeOf,
  walk,
} from './tree.ts';

/**
 * Up to this size, copying a built-in collection is about as fast as updating a tree, and reading
 * it is faster.
 */
export const builtInSizeMax = 32;

/** The entries in the order of their keys; of equal keys the last one counts. */
export function sortedMap<T, K extends Key = string>(
  entries: Iterable<readonly [K, T]>,
): ReadonlyMap<K, T> {
  if (entries instanceof TreeMap) return entries;
  const sorted = [...new Map(entries)].sort(byKey);
  return sorted.length > builtInSizeMax ? new TreeMap(treeOf(sorted)) : new Map(sorted);
}

/** The map in which `key` has this value. */
export function withEntry<T, K extends Key = string>(
  map: ReadonlyMap<K, T>,
  key: NoInfer<K>,
  value: T,
): ReadonlyMap<K, T> {
  if (map.size > builtInSizeMax) return new TreeMap(insert(TreeMap.treeOf(map), key, value));
  return map.has(key) ? new Map(map).set(key, value) : sortedMap([...map, [key, value]]);
}

/**
 * The map without `key`, which need not be in it. A built-in Map is copied in its own order,
 * whatever its size.
 */
export function without<T, K extends Key = string>(
  map: ReadonlyMap<K, T>,
  key: NoInfer<K>,
): ReadonlyMap<K, T> {
  if (!map.has(key)) return map;
  if (map instanceof TreeMap && map.size > builtInSizeMax + 1)
    return new TreeMap(remove(TreeMap.treeOf(map), key));
  const others = new Map(map);
  others.delete(key);
  return others;
}

/** The same keys with other values. Takes linear time. */
export function mapValues<T, U, K extends Key = string>(
  map: ReadonlyMap<K, T>,
  change: (value: T, key: K) => U,
): ReadonlyMap<K, U> {
  const entries = [...map].map(([key, value]) => [key, change(value, key)] as const);
  return map instanceof TreeMap ? new TreeMap(treeOf(entries)) : new Map(entries);
}

/**
 * The entries in ascending order, from the first key that is not below `from`. Finding that key
 * takes O(log n).
 */
export function entriesFrom<T, K extends Key = string>(
  map: ReadonlyMap<K, T>,
  from: NoInfer<K>,
): Iterable<readonly [K, T]> {
  if (map instanceof TreeMap) return walk(TreeMap.treeOf<K, T>(map), from);
  return [...map].filter(([key]) => key >= from).sort(byKey);
}

function byKey([one]: readonly [Key, unknown], [other]: readonly [Key, unknown]): number {
  return one < other ? -1 : 1;
}

/**
 * The keys whose values differ (by `!==`), in ascending order. If one map was derived from the
 * other, only the updates cost time.
 */
export function changesBetween<T, K extends Key = string>(
  before: ReadonlyMap<K, T>,
  after: ReadonlyMap<K, T>,
): readonly Change<K, T>[] {
  return changes(TreeMap.treeOf(before), TreeMap.treeOf(after));
}

/**
 * The storage that this class inherits stays empty. It extends Map so that `instanceof Map` holds
 * for every map in a state.
 */
class TreeMap<K extends Key, T> extends Map<K, T> {
  readonly #tree: Tree<K, T>;

  constructor(tree: Tree<K, T>) {
    super();
    this.#tree = tree;
  }

  /** A built-in Map, such as a decoded one, is sorted first. */
  static treeOf<K extends Key, T>(map: ReadonlyMap<K, T>): Tree<K, T> {
    return map instanceof TreeMap ? map.#tree : treeOf([...map].sort(byKey));
  }

  override get size(): number {
    return sizeOf(this.#tree);
  }

  override get(key: K): T | undefined {
    return find(this.#tree, key)?.value;
  }

  override has(key: K): boolean {
    return find(this.#tree, key) !== undefined;
  }

  override entries(): MapIterator<[K, T]> {
    return walk(this.#tree);
  }

  override [Symbol.iterator](): MapIterator<[K, T]> {
    return walk(this.#tree);
  }

  override *keys(): MapIterator<K> {
    for (const [key] of this) yield key;
  }

  override *values(): MapIterator<T> {
    for (const [, value] of this) yield value;
  }

  override forEach(visit: (value: T, key: K, map: Map<K, T>) => void, self?: unknown): void {
    for (const [key, value] of this) visit.call(self, value, key, this);
  }

  override set(): never {
    throw new TypeError('a sorted map is immutable: use withEntry');
  }

  override delete(): never {
    throw new TypeError('a sorted map is immutable: use without');
  }

  override clear(): never {
    throw new TypeError('a sorted map is immutable');
  }
}
