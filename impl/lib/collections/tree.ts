/**
 * A persistent weight-balanced search tree (Adams 1993, with the parameters of Hirai and Yamamoto
 * 2011). An update copies the O(log n) nodes on one path and shares the rest. The shape depends on
 * the order of updates, so protocols never see a tree: they use sorted-map.ts and sorted-set.ts.
 */

/**
 * The keys of one collection are all strings, or all numbers other than NaN. They are ordered by
 * `<`.
 */
export type Key = string | number;

export type Tree<K, T> = TreeNode<K, T> | undefined;

interface TreeNode<K, T> {
  readonly key: K;
  readonly value: T;
  readonly left: Tree<K, T>;
  readonly right: Tree<K, T>;
  readonly size: number;
}

export function sizeOf(tree: Tree<unknown, unknown>): number {
  return tree === undefined ? 0 : tree.size;
}

/** The entries must be in the order of their keys, without duplicates. */
export function treeOf<K, T>(entries: readonly (readonly [K, T])[]): Tree<K, T> {
  const build = (from: number, to: number): Tree<K, T> => {
    if (from === to) return undefined;
    const middle = (from + to) >>> 1;
    const [key, value] = entries[middle] as readonly [K, T];
    return node({ key, value }, build(from, middle), build(middle + 1, to));
  };
  return build(0, entries.length);
}

export function find<K extends Key, T>(tree: Tree<K, T>, key: K): Tree<K, T> {
  let at = tree;
  while (at !== undefined && at.key !== key) at = key < at.key ? at.left : at.right;
  return at;
}

export function insert<K extends Key, T>(tree: Tree<K, T>, key: K, value: T): Tree<K, T> {
  if (tree === undefined || key === tree.key) return node({ key, value }, tree?.left, tree?.right);
  return key < tree.key
    ? balanced(tree, insert(tree.left, key, value), tree.right)
    : balanced(tree, tree.left, insert(tree.right, key, value));
}

export function remove<K extends Key, T>(tree: Tree<K, T>, key: K): Tree<K, T> {
  if (tree === undefined) return undefined;
  const { left, right } = tree;
  if (key < tree.key) return balanced(tree, remove(left, key), right);
  if (key !== tree.key) return balanced(tree, left, remove(right, key));
  if (right === undefined) return left;
  let successor = right;
  while (successor.left !== undefined) successor = successor.left;
  return balanced(successor, left, remove(right, successor.key));
}

/** The entries in ascending order, from the first key that is not below `from`. */
export function* walk<K extends Key, T>(tree: Tree<K, T>, from?: K): Generator<[K, T], undefined> {
  const path: TreeNode<K, T>[] = [];
  for (let at = tree; ; ) {
    while (at !== undefined) {
      const isSkipped: boolean = from !== undefined && at.key < from;
      if (!isSkipped) path.push(at);
      at = isSkipped ? at.right : at.left;
    }
    const next = path.pop();
    if (next === undefined) return;
    yield [next.key, next.value];
    at = next.right;
  }
}

type Entry<K, T> = Pick<TreeNode<K, T>, 'key' | 'value'>;

function node<K, T>({ key, value }: Entry<K, T>, left: Tree<K, T>, right: Tree<K, T>): Tree<K, T> {
  return { key, value, left, right, size: sizeOf(left) + sizeOf(right) + 1 };
}

function weight(tree: Tree<unknown, unknown>): number {
  return sizeOf(tree) + 1;
}

/**
 * No subtree weighs more than three times its sibling. After one update, a single or a double
 * rotation restores that.
 */
function balanced<K, T>(top: Entry<K, T>, left: Tree<K, T>, right: Tree<K, T>): Tree<K, T> {
  if (right !== undefined && weight(right) > 3 * weight(left)) {
    const { left: inner, right: outer } = right;
    return inner === undefined || weight(inner) < 2 * weight(outer)
      ? node(right, node(top, left, inner), outer)
      : node(inner, node(top, left, inner.left), node(right, inner.right, outer));
  }
  if (left !== undefined && weight(left) > 3 * weight(right)) {
    const { right: inner, left: outer } = left;
    return inner === undefined || weight(inner) < 2 * weight(outer)
      ? node(left, outer, node(top, inner, right))
      : node(inner, node(left, outer, inner.left), node(top, inner.right, right));
  }
  return node(top, left, right);
}

/** A key whose values are not identical in two trees; undefined where it is absent. */
export type Change<K, T> = readonly [key: K, before: T | undefined, after: T | undefined];

/** In ascending order. Shared subtrees are skipped, so k updates are found in about O(k log n). */
export function changes<K extends Key, T>(before: Tree<K, T>, after: Tree<K, T>): Change<K, T>[] {
  const found: Change<K, T>[] = [];
  // Each stack holds what is left of its tree, smallest keys on top. An opened node is replaced by
  // its three parts.
  const olds = before ? [before] : [];
  const news = after ? [after] : [];
  for (;;) {
    const old = olds.at(-1);
    const next = news.at(-1);
    if (old === undefined && next === undefined) return found;
    if (old !== next && Math.max(sizeOf(old), sizeOf(next)) > 1) {
      openTop(sizeOf(old) > sizeOf(next) ? olds : news);
    } else if (old !== undefined && old.key === next?.key) {
      if (old.value !== next.value) found.push([old.key, old.value, next.value]);
      olds.pop();
      news.pop();
    } else if (old !== undefined && (next === undefined || old.key < next.key)) {
      found.push([old.key, olds.pop()?.value, undefined]);
    } else if (next !== undefined) found.push([next.key, undefined, news.pop()?.value]);
  }
}

function openTop<K, T>(stack: TreeNode<K, T>[]): void {
  const top = stack.pop() as TreeNode<K, T>;
  for (const part of [top.right, node(top, undefined, undefined), top.left])
    if (part) stack.push(part);
}
