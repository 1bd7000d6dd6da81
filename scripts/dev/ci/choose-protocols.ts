/**
 * Chooses the protocols that .ci/run checks in full: a fixed sample, and those that have changed. A protocol has changed
 * if its own folders have, or a file that its model imports, or a shared module that its specification names.
 */
import { execFileSync } from 'node:child_process';
import { basename, join } from 'node:path';
import { withImports } from '../../../harness/conformance/mutants/imported-file.ts';
import { filesBelow, textOf } from '../../../harness/files.ts';

/** Unlike designs, which between them use settings, clocks, further mappings, disk faults and listeners. */
export const sample: readonly string[] = [
  'two-phase-commit',
  'raft',
  'dns-resolution',
  'write-ahead-log',
];

/** The most changed protocols that fit the budget of CI. A change of shared code can affect all. */
const changedMax = 8;

/** Without a base, the commits of this many hours before the last one count as the change. */
const recentHours = 3;

export interface Choice {
  readonly checked: readonly string[];
  /** Changed protocols beyond the limit. */
  readonly left: readonly string[];
}

/** `changes` has the number of changed lines of each file. The protocols with the most lines of their own come first. */
export function chooseProtocols(
  root: string,
  protocols: readonly string[],
  changes: ReadonlyMap<string, number>,
): Choice {
  const changed = protocols
    .filter((name) => !sample.includes(name))
    .map((name) => ({ name, ...linesOf(root, name, changes) }))
    .filter(({ own, shared }) => own + shared > 0)
    .sort((one, other) => other.own - one.own || other.shared - one.shared)
    .map(({ name }) => name);
  return { checked: [...sample, ...changed.slice(0, changedMax)], left: changed.slice(changedMax) };
}

function linesOf(
  root: string,
  protocol: string,
  changes: ReadonlyMap<string, number>,
): { readonly own: number; readonly shared: number } {
  const folders = ['specs', 'impl', 'models', 'test/protocols'].map((top) => `${top}/${protocol}/`);
  const imports = withImports([`models/${protocol}/model.ts`], (path) => textOf(join(root, path)));
  const modules = modulesOf(root, protocol);
  const lines = { own: 0, shared: 0 };
  for (const [path, count] of changes) {
    if (path.endsWith('.md')) continue;
    if (folders.some((folder) => path.startsWith(folder))) lines.own += count;
    else if (imports.has(path) || modules.has(path)) lines.shared += count;
  }
  return lines;
}

/** The paths of the shared modules whose names occur in the protocol's modules, or in such a shared one. */
function modulesOf(root: string, protocol: string): ReadonlySet<string> {
  const shared = filesBelow(join(root, 'specs', 'lib'), '.tla');
  const reached = new Set(filesBelow(join(root, 'specs', protocol), '.tla'));
  for (const path of reached) {
    const words = new Set(textOf(path)?.match(/\w+/g));
    for (const module of shared) if (words.has(basename(module, '.tla'))) reached.add(module);
  }
  return new Set([...reached].map((path) => `specs/lib/${basename(path)}`));
}

/** The changed lines of each file since `base`, uncommitted ones included. Throws if git does not know the base. */
export function changesSince(root: string, base?: string): ReadonlyMap<string, number> {
  const git = (...words: readonly string[]): string =>
    execFileSync('git', words, { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 28 }).trim();
  const recent = (): string => {
    const before = Number(git('log', '-1', '--format=%ct')) - recentHours * 3600;
    const older = git('rev-list', '-1', '--first-parent', `--min-age=${before}`, 'HEAD');
    // In a shallow clone there may be none, and everything counts as changed.
    return older === '' ? git('hash-object', '-t', 'tree', '/dev/null') : older;
  };
  const from = base === undefined ? recent() : git('merge-base', base, 'HEAD');
  const rows = git('diff', '--numstat', '--no-renames', from).split('\n');
  return new Map(
    rows.map((row) => {
      const [added, removed, path = ''] = row.split('\t');
      return [path, Number(added) + Number(removed) || 1];
    }),
  );
}
