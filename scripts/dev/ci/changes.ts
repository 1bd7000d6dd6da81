/**
 * Asks git what has changed in a checkout. It imports no harness, because Vitest's configuration
 * loads it.
 */
import { execFileSync } from 'node:child_process';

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

/** Where HEAD left its upstream branch, and the default branch of the remote, if git knows them. */
function upstreamForks(root: string): readonly string[] {
  return ['@{upstream}', 'origin/HEAD'].flatMap(
    (base) => gitIfPossible(root, 'merge-base', base, 'HEAD') ?? [],
  );
}

/** Undefined if `root` is not the top of a git checkout. */
function headOf(root: string): string | undefined {
  const isTop = gitIfPossible(root, 'rev-parse', '--show-prefix') === '';
  return isTop ? gitIfPossible(root, 'rev-parse', '--verify', 'HEAD') : undefined;
}

/**
 * The commit at which HEAD left its upstream branch, or else the default branch of the remote, or
 * else HEAD itself. Undefined if `root` is not the top of a git checkout.
 */
export function upstreamPoint(root: string): string | undefined {
  const head = headOf(root);
  return head && (upstreamForks(root)[0] ?? head);
}

/**
 * The commit after which the untested changes begin. Undefined if git cannot tell: there is no
 * upstream branch, or nothing differs from it, as in a fresh clone. An untracked file alone tells
 * nothing, because a CI system may have put it there.
 */
export function testedPoint(root: string): string | undefined {
  const head = headOf(root);
  const forks = head === undefined ? [] : upstreamForks(root);
  const earlier = forks.find((commit) => commit !== head);
  if (earlier !== undefined || forks.length === 0) return earlier;
  return git(root, 'diff', '--name-only', 'HEAD') === '' ? undefined : head;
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
