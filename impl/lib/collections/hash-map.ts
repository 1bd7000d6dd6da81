/**
 * Immutable maps whose newest version is read and updated in constant time. All versions of a large
 * map share one hash table. The version that was used last owns it, and every other one is a list
 * of differences from it (Baker, "Shallow Binding Makes Functional Arrays Fast", 1991). Using an
 * old version first undoes those differences, so it is correct but slow.
 *
 * A running node only ever uses its newest state. A search goes back and forth, but its maps are
 * small, and a small map is a built-in Map that an update copies. Iteration is in no useful order,
 * and sorts a large map.
 */
import { builtInSizeMax } from './sorted-map.ts';

/** Values must not be undefined, which stands for an absent key. */
export function withSlot<T extends object>(
  map: ReadonlyMap<string, T>,
  key: string,
  value: T | undefined,
): ReadonlyMap<string, T> {
  if (map instanceof SharedMap) return map.with(key, value);
  const table = new Map(map);
  assign(table, key, value);
  return table.size > builtInSizeMax ? new SharedMap({ content: table }) : table;
}

/** Returns the previous value. */
function assign<T>(table: Map<string, T>, key: string, value: T | undefined): T | undefined {
  const previous = table.get(key);
  if (value === undefined) table.delete(key);
  else table.set(key, value);
  return previous;
}

interface Difference<T> {
  readonly key: string;
  readonly value: T | undefined;
  readonly from: Version<T>;
}

interface Version<T> {
  content: Map<string, T> | Difference<T>;
}

/** Makes this version the owner of the table. */
function tableOf<T>(version: Version<T>): Map<string, T> {
  const path: Version<T>[] = [];
  let owner = version;
  while (!(owner.content instanceof Map)) {
    path.push(owner);
    owner = owner.content.from;
  }
  const table = owner.content;
  for (const next of path.reverse()) {
    const { key, value } = next.content as Difference<T>;
    owner.content = { key, value: assign(table, key, value), from: next };
    next.content = table;
    owner = next;
  }
  return table;
}

/**
 * The storage that this class inherits stays empty. It extends Map so that `instanceof Map` holds
 * for every map in a state.
 */
class SharedMap<T> extends Map<string, T> {
  readonly #version: Version<T>;

  constructor(version: Version<T>) {
    super();
    this.#version = version;
  }

  with(key: string, value: T | undefined): SharedMap<T> {
    const next: Version<T> = { content: { key, value, from: this.#version } };
    // If the difference stayed pending, a version would keep all earlier ones alive.
    tableOf(next);
    return new SharedMap(next);
  }

  override get size(): number {
    return tableOf(this.#version).size;
  }

  override get(key: string): T | undefined {
    return tableOf(this.#version).get(key);
  }

  override has(key: string): boolean {
    return tableOf(this.#version).has(key);
  }

  /**
   * A sorted copy: the table's own order depends on which versions were used, and it may change
   * during the iteration.
   */
  #copy(): Map<string, T> {
    return new Map([...tableOf(this.#version)].sort(([one], [other]) => (one < other ? -1 : 1)));
  }

  override entries(): MapIterator<[string, T]> {
    return this.#copy().entries();
  }

  override [Symbol.iterator](): MapIterator<[string, T]> {
    return this.entries();
  }

  override keys(): MapIterator<string> {
    return this.#copy().keys();
  }

  override values(): MapIterator<T> {
    return this.#copy().values();
  }

  override forEach(
    visit: (value: T, key: string, map: Map<string, T>) => void,
    self?: unknown,
  ): void {
    for (const [key, value] of this) visit.call(self, value, key, this);
  }

  override set(): never {
    throw new TypeError('a hash map is immutable: use withSlot');
  }

  override delete(): never {
    throw new TypeError('a hash map is immutable: use withSlot');
  }

  override clear(): never {
    throw new TypeError('a hash map is immutable');
  }
}
