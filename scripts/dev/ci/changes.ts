/**
 * Asks git what has changed in a checkout. It imports no harness, because Vitest's configuration
 * loads it.
 */
import { execFileSync } from 'node:child_process';

/** Without a base, .ci/run counts the commits of this many hours before the last one. */
const recentHours = 3;

function git(root: string, ...words: readonly string[]): string {
  const options = { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 28, stdio: 'pipe' } as const;
  return execFileSync('git', words, options).trim();
}

function gitIfPossible(root: string, ...words: readonly string[]): string | undefined {
  try {
    return git(root, ...words);
  } catch {
    return undefined;
  }
}

/** The commit at which HEAD left `base`. Throws if git does not know the base. */
export function forkPoint(root: string, base: string): string {
  return git(root, 'merge-base', base, 'HEAD');
}

/**
 * The commit at which HEAD left its upstream branch, or else the default branch of the remote, or
 * else HEAD itself. Undefined if `root` is not the top of a git checkout.
 */
export function upstreamPoint(root: string): string | undefined {
  if (gitIfPossible(root, 'rev-parse', '--show-prefix') !== '') return undefined;
  return ['@{upstream}', 'origin/HEAD', 'HEAD']
    .map((base) => gitIfPossible(root, 'merge-base', base, 'HEAD'))
    .find((commit) => commit !== undefined);
}

/** The last commit before the recent ones. A shallow clone may have none: then the empty tree. */
export function recentPoint(root: string): string {
  const before = Number(git(root, 'log', '-1', '--format=%ct')) - recentHours * 3600;
  const older = git(root, 'rev-list', '-1', '--first-parent', `--min-age=${before}`, 'HEAD');
  return older === '' ? git(root, 'hash-object', '-t', 'tree', '/dev/null') : older;
}

/**
 * The files that differ from a commit, uncommitted and untracked ones included. Markdown is left
 * out.
 */
export function changedFiles(root: string, commit: string): readonly string[] {
  return [
    git(root, 'diff', '-z', '--name-only', '--no-renames', commit),
    git(root, 'ls-files', '-z', '--others', '--exclude-standard'),
  ]
    .flatMap((paths) => paths.split('\0'))
    .filter((path) => path !== '' && !path.endsWith('.md'));
}

/** Whether the file is in one of the protocol's own folders. */
export function isOwnFile(protocol: string, path: string): boolean {
  return ['specs', 'impl', 'models', 'test/protocols'].some((top) =>
    path.startsWith(`${top}/${protocol}/`),
  );
}
