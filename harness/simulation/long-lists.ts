/**
 * Three kinds of lists grow with a run: the history, `everSent`, and the records of each node.
 * Worlds are immutable, so copying a list at each change would take quadratic time and memory. A
 * long list is therefore a tree that shares its unchanged branches with the earlier versions.
 * Mappings and workloads expect arrays, so a read-only Proxy presents the tree as one. Reading an
 * item by its index is slower than in an array, and `structuredClone` refuses a Proxy.
 */

/** Shorter lists are real arrays, which are faster to read. */
const lengthMin = 1024;
/** A branch has up to 2 ** bits items. */
const bits = 5;
const mask = (1 << bits) - 1;

type Branch = readonly unknown[];

/** `shift` is `bits` times the number of levels below the root. */
interface Tree {
  readonly root: Branch;
  readonly shift: number;
  readonly length: number;
}

const isLong = (list: readonly unknown[]): boolean => list.length >= lengthMin;

/** A tree never changes. A real array may, as the history of a soak or of a cluster does. */
export const isTree = (list: readonly unknown[]): boolean => treeOf(list) !== undefined;

/** The list with `item` at an index that it has, or at its end. */
export function withItem<T>(list: readonly T[], index: number, item: T): readonly T[] {
  if (!isLong(list)) return index === list.length ? [...list, item] : list.with(index, item);
  const tree = treeOf(list) ?? list.reduce((all, each, at) => grown(all, at, each), emptyTree);
  const target = Object.defineProperty([], inspectKey, { value: copyOfThis });
  return new Proxy(target, new ArrayView(grown(tree, index, item))) as readonly T[];
}

/** Freezing a tree would flatten it, and its Proxy refuses changes anyway. */
export const frozen = <T>(list: readonly T[]): readonly T[] =>
  isTree(list) ? list : Object.freeze(list);

/** The list as a real array, frozen. For programs, which may pass it to `structuredClone`. */
export function frozenArray<T>(list: readonly T[]): readonly T[] {
  return Object.freeze(treeOf(list) === undefined ? list : list.slice());
}

const emptyTree: Tree = { root: [], shift: 0, length: 0 };
const treeKey = Symbol('tree');
/** `console.log` bypasses a Proxy, and asks its target for this method. */
const inspectKey = Symbol.for('nodejs.util.inspect.custom');

function copyOfThis(this: readonly unknown[]): unknown[] {
  return this.slice();
}

function treeOf(list: readonly unknown[]): Tree | undefined {
  return isLong(list) ? Reflect.get(list, treeKey) : undefined;
}

function grown({ root, shift, length }: Tree, index: number, item: unknown): Tree {
  if (index >>> shift > mask)
    return grown({ root: [root], shift: shift + bits, length }, index, item);
  return { root: replaced(root, shift, index, item), shift, length: Math.max(length, index + 1) };
}

function replaced(branch: Branch, shift: number, index: number, item: unknown): Branch {
  const at = (index >>> shift) & mask;
  const copy = branch.slice();
  copy[at] = shift === 0 ? item : replaced((branch[at] ?? []) as Branch, shift - bits, index, item);
  return copy;
}

function itemAt({ root, shift }: Tree, index: number): unknown {
  let branch = root;
  for (let level = shift; level > 0; level -= bits)
    branch = branch[(index >>> level) & mask] as Branch;
  return branch[index & mask];
}

function flattened(branch: Branch, shift: number): Branch {
  if (shift === 0) return branch;
  return ([] as Branch).concat(...branch.map((lower) => flattened(lower as Branch, shift - bits)));
}

/** These methods may read all items, which is much faster in a copy than through the Proxy. */
const scans: ReadonlySet<PropertyKey> = new Set([
  Symbol.iterator,
  'concat',
  'entries',
  'every',
  'filter',
  'find',
  'findIndex',
  'flatMap',
  'forEach',
  'includes',
  'indexOf',
  'map',
  'reduce',
  'slice',
  'some',
  'values',
]);

/** The target of the Proxy is an array that stays empty, unless its own properties are needed. */
class ArrayView implements ProxyHandler<unknown[]> {
  readonly #tree: Tree;

  constructor(tree: Tree) {
    this.#tree = tree;
  }

  get(target: unknown[], key: string | symbol): unknown {
    const tree = this.#tree;
    if (key === 'length') return tree.length;
    if (key === treeKey) return tree;
    if (this.#isIndex(key)) return itemAt(tree, Number(key));
    const inherited = Reflect.get(target, key);
    return scans.has(key) ? inherited.bind(flattened(tree.root, tree.shift)) : inherited;
  }

  has(target: unknown[], key: string | symbol): boolean {
    return this.#isIndex(key) || key in target;
  }

  set(): boolean {
    return false;
  }

  ownKeys(target: unknown[]): (string | symbol)[] {
    return Reflect.ownKeys(this.#filled(target));
  }

  getOwnPropertyDescriptor(target: unknown[], key: PropertyKey): PropertyDescriptor | undefined {
    return Reflect.getOwnPropertyDescriptor(this.#filled(target), key);
  }

  preventExtensions(target: unknown[]): boolean {
    return Reflect.preventExtensions(this.#filled(target));
  }

  #isIndex(key: string | symbol): boolean {
    if (typeof key !== 'string') return false;
    const index = Number(key) >>> 0;
    return index < this.#tree.length && String(index) === key;
  }

  #filled(target: unknown[]): unknown[] {
    const { root, shift } = this.#tree;
    if (target.length === 0) for (const item of flattened(root, shift)) target.push(item);
    return target;
  }
}
