/**
 * Installs this repository, as it lies here, in empty folders: with plain npm, and with nothing of
 * its own settings.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../../scripts/repository.ts';
import { readTree } from '../tidy/tree.ts';

export interface Output {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** What npm and vitest tell the processes that they start. */
const othersOnly =
  /^(NODE_OPTIONS|RESULTS|VITEST.*|npm_(package_.*|config_(ignore_scripts|legacy_peer_deps|(local_)?prefix)))$/i;

/** Runs a program to its end, as from a terminal. */
export function run(cwd: string, file: string, ...words: readonly string[]): Output {
  const told = Object.entries(process.env).filter(([name]) => !othersOnly.test(name));
  const env = { ...Object.fromEntries(told), XDG_CACHE_HOME: join(cwd, '..', 'cache') };
  try {
    const options = { cwd, env, encoding: 'utf8', stdio: 'pipe', maxBuffer: 64 << 20 } as const;
    return { status: 0, stdout: execFileSync(file, words, options), stderr: '' };
  } catch (error) {
    const { status, stdout = '', stderr = String(error) } = error as Partial<Output>;
    return { status: status ?? -1, stdout, stderr };
  }
}

/** Standard output; throws with all that was printed where the program fails. */
export function succeed(cwd: string, file: string, ...words: readonly string[]): string {
  const { status, stdout, stderr } = run(cwd, file, ...words);
  if (status !== 0) throw new Error(`${file} ${words.join(' ')}: ${status}\n${stdout}\n${stderr}`);
  return stdout;
}

/** A new folder that has a git repository of these files in `source`. */
export function copyRepository(): string {
  const home = mkdtempSync(join(tmpdir(), 'lockstep-package-'));
  const source = join(home, 'source');
  for (const path of readTree().keys()) cpSync(join(root, path), join(source, path));
  const git = (...words: string[]) =>
    succeed(source, 'git', '-c', 'user.name=test', '-c', 'user.email=test@localhost', ...words);
  git('init', '--quiet');
  git('add', '--all');
  git('commit', '--quiet', '--message', 'All');
  return home;
}

/** A folder with the package installed in `tarball`, and `lockstep-concurrent` in `light`. */
export function installTarballs(): string {
  const home = copyRepository();
  const source = join(home, 'source');
  symlinkSync(join(root, 'node_modules'), join(source, 'node_modules'));
  succeed(source, 'npm', 'run', 'build');
  succeed(source, 'npm', 'pack', '.', './out/lockstep-concurrent', '--pack-destination', home);
  const { version } = JSON.parse(readFileSync(join(source, 'package.json'), 'utf8'));
  for (const [way, name] of Object.entries({ tarball: 'lockstep', light: 'lockstep-concurrent' })) {
    mkdirSync(join(home, way));
    succeed(join(home, way), 'npm', 'install', join(home, `${name}-${version}.tgz`));
  }
  return home;
}
