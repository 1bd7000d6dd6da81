/**
 * TLC opens a port on all interfaces, even in an ordinary search. `bin/BoundToHost.java` confines
 * it to one address. Java takes about a second to run a source file, so the class is cached.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { readBytes } from '../../harness/files.ts';
import { fileWith } from '../command/evidence.ts';
import { writeOwned } from '../command/owned-path.ts';
import { root } from '../repository.ts';
import { cachedJar } from './jar.ts';

export const launcherClass = 'BoundToHost';
export const launcherSource = join(root, 'bin', `${launcherClass}.java`);
const compileMillis = 60_000;

/** Compiles the launcher into the folder, unless there is no compiler. */
function compile(java: string, folder: string): void {
  const isOnPath = basename(java) === java;
  const javac = isOnPath ? 'javac' : join(dirname(realpathSync(java)), 'javac');
  const words = ['--release', '11', '-d', folder, launcherSource];
  spawnSync(javac, words, { stdio: 'ignore', timeout: compileMillis });
}

function copy(from: string, to: string): void {
  const bytes = readBytes(from, from);
  mkdirSync(dirname(to), { recursive: true });
  writeOwned(to, bytes, fileWith('the same class', bytes), { isAtomic: true });
}

/**
 * Puts the launcher's class into a run's folder, and returns whether it could. The cache's own path
 * may be unfit for a class path.
 */
export function installLauncher(java: string, folder: string): boolean {
  const hash = createHash('sha256').update(readBytes(launcherSource, launcherSource)).digest('hex');
  const cached = (): string => join(dirname(cachedJar()), `launcher-${hash.slice(0, 16)}.class`);
  const installed = join(folder, `${launcherClass}.class`);
  try {
    copy(cached(), installed);
  } catch {
    try {
      compile(java, folder);
      copy(installed, cached());
    } catch {
      // There is no compiler, or the cache cannot be written.
    }
  }
  return existsSync(installed);
}
