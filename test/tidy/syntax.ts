/**
 * The syntax trees of the protocols' code. Several rules ask for them, and they are parsed once.
 */
import { ts } from 'ts-morph';
import { filesLike, type Tree } from './tree.ts';

const known = new WeakMap<Tree, readonly ts.SourceFile[]>();

/** The files below impl/ whose paths match. A file's `fileName` is its path. */
export function implementationLike(tree: Tree, pattern: RegExp): readonly ts.SourceFile[] {
  const all =
    known.get(tree) ??
    filesLike(tree, /^impl\/.*\.ts$/).map(([path, text]) =>
      ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true),
    );
  known.set(tree, all);
  return all.filter(({ fileName }) => pattern.test(fileName));
}
