/**
 * Source trees, merging and the test suite. A file is text. Its lines `define x` and `use x`
 * declare and use a name, and the tests pass if every used name is defined. That is enough for two
 * changes to pass alone and fail together.
 */
import { withEntry, without } from '../lib/collections/sorted-map.ts';

export type Tree = ReadonlyMap<string, string>;

/**
 * The change of one file. `from` is the content that its author started from, and null is an absent
 * file.
 */
export interface Edit {
  readonly path: string;
  readonly from: string | null;
  readonly to: string | null;
}

export function edited(tree: Tree, { path, to }: Edit): Tree {
  return to === null ? without(tree, path) : withEntry(tree, path, to);
}

/** Merges the edits in order, and runs the tests on the result. Returns the failure, or null. */
export function mergeAndTest(base: Tree, edits: readonly Edit[]): string | null {
  let tree = base;
  for (const edit of edits) {
    // A three-way merge of whole files: as in Git, the same change on both sides is no conflict.
    const current = tree.get(edit.path) ?? null;
    if (current !== edit.from && current !== edit.to) return `merge conflict in ${edit.path}`;
    tree = edited(tree, edit);
  }
  const lines = [...tree.values()].flatMap((text) => text.split('\n'));
  const names = (keyword: string): readonly string[] =>
    lines.filter((line) => line.startsWith(keyword)).map((line) => line.slice(keyword.length));
  const defined = new Set(names('define '));
  const missing = names('use ').find((name) => !defined.has(name));
  return missing === undefined ? null : `${missing} is not defined`;
}
