/**
 * TLC opens a port on all interfaces, even in an ordinary search. `bin/BoundToHost.java` confines
 * it to one address. Java takes about a second to run a source file, so the class is cached.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readBytes } from '../../harness/files.ts';
import { fileWith, temporary, temporaryFolder } from '../command/evidence.ts';
import { removeOwned, writeOwned } from '../command/owned-path.ts';
import { root } from '../repository.ts';
import { cachedJar } from './jar.ts';

export const launcherClass = 'BoundToHost';
export const launcherSource = join(root, 'bin', `${launcherClass}.java`);
const compileMillis = 60_000;

/** The folder of the compiled launcher. Undefined without a compiler or a writable cache. */
export function compiledLauncher(java: string): string | undefined {
  const hash = createHash('sha256').update(readBytes(launcherSource, launcherSource)).digest('hex');
  const folder = join(dirname(cachedJar()), `launcher-${hash.slice(0, 16)}`);
  const name = `${launcherClass}.class`;
  if (existsSync(join(folder, name))) return folder;
  const scratch = temporaryFolder('javac');
  try {
    const words = ['--release', '11', '-d', scratch, launcherSource];
    spawnSync(join(dirname(java), 'javac'), words, { stdio: 'ignore', timeout: compileMillis });
    const bytes = readBytes(join(scratch, name), name);
    mkdirSync(folder, { recursive: true });
    writeOwned(join(folder, name), bytes, fileWith('the same class', bytes), { isAtomic: true });
    return folder;
  } catch {
    return undefined;
  } finally {
    removeOwned(scratch, temporary);
  }
}
