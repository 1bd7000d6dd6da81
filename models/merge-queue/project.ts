/**
 * The example project of MCMergeQueue.tla as real files, and a second, plain definition of a green
 * history.
 */
import type { Commit } from '../../impl/merge-queue/commit.ts';
import type { Edit } from '../../impl/merge-queue/tree.ts';

export const files = { lib: 'define greet' };

export const patches = {
  docs: [
    { path: 'lib.md', from: null, to: 'we use greetings' },
    { path: 'constructor', from: null, to: '' },
  ],
  rename: [{ path: 'lib', from: files.lib, to: 'define greeting' }],
  caller: [{ path: 'app', from: null, to: 'start\nuse greet' }],
  uncall: [{ path: 'app', from: 'start\nuse greet', to: null }],
  rewrite: [{ path: 'lib', from: files.lib, to: 'define wave\ndefine greet' }],
  broken: [
    { path: 'empty', from: null, to: '' },
    { path: 'test', from: null, to: 'use helper' },
  ],
  fix: [{ path: 'util', from: null, to: 'define helper' }],
} satisfies Record<string, readonly Edit[]>;

export type Patch = keyof typeof patches;
export const patchNames = Object.keys(patches) as readonly Patch[];

const textOf = (edits: readonly Edit[]): string =>
  edits.map(({ path, from, to }) => `${path} ${from} ${to}`).join();
const byText = new Map(patchNames.map((name) => [textOf(patches[name]), name]));

export const patchOf = (edits: readonly Edit[]): string => byText.get(textOf(edits)) ?? 'unknown';

export const sameEdits = (a: readonly Edit[], b: readonly Edit[]): boolean =>
  textOf(a) === textOf(b);

/**
 * For each commit of a history, whether all up to it merge cleanly and its tree passes the tests.
 */
export function greenness(history: readonly Pick<Commit, 'changes'>[]): readonly boolean[] {
  const tree = new Map<string, string | null>(Object.entries(files));
  let merges = true;
  return history.map(({ changes }) => {
    for (const { path, from, to } of changes.flatMap(({ edits }) => edits)) {
      merges &&= [from, to].includes(tree.get(path) ?? null);
      tree.set(path, to);
    }
    const lines = [...tree.values()].join('\n').split('\n');
    return merges && lines.every((line) => lines.includes(line.replace(/^use /, 'define ')));
  });
}
