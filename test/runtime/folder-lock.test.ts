/**
 * A folder has at most one holder. `lockInFolder` alone is what a process in another network
 * namespace meets, since it does not see the abstract socket.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readdirSync } from 'node:fs';
import { Server } from 'node:net';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { systemCalls } from '../../impl/runtime/file-calls.ts';
import { lockFolder } from '../../impl/runtime/folder-lock.ts';
import { lockInFolder } from '../../impl/runtime/socket-lock.ts';
import { root } from '../../scripts/repository.ts';
import { systemError, temporaryFolder } from './temporary-folder.ts';

/** Returns the function that releases the lock. */
async function lockFromContainer(folder: string): Promise<(() => void) | undefined> {
  const file = openSync(folder, 'r');
  const unlock = await lockInFolder(folder, file).catch((error) => {
    closeSync(file);
    throw error;
  });
  if (unlock === undefined) return void closeSync(file);
  return () => {
    unlock();
    closeSync(file);
  };
}

describe.runIf(process.platform === 'linux')('on Linux', () => {
  test('the lock of a killed process goes to exactly one of several newcomers', async () => {
    const folder = temporaryFolder();
    const program = `
      const { lockFolder } = await import('./impl/runtime/folder-lock.ts');
      console.log(await lockFolder(process.argv[1], await import('node:fs')));
      process.stdin.resume();`;
    const words = ['--import', 'tsx', '--input-type=module', '-e', program, folder];
    const child = spawn(process.execPath, words, { cwd: root, stdio: ['pipe', 'pipe', 'inherit'] });
    onTestFinished(() => void child.kill('SIGKILL'));
    await once(child.stdout, 'data');
    child.kill('SIGSTOP');
    expect(await lockFolder(folder, systemCalls)).toBeUndefined();
    expect(await lockFromContainer(folder)).toBeUndefined();
    child.kill('SIGKILL');
    await once(child, 'exit');
    const all = await Promise.all([1, 2, 3, 4].map(() => lockFromContainer(folder)));
    const holders = all.filter((release) => release !== undefined);
    expect(holders).toHaveLength(1);
    holders[0]?.();
    expect(readdirSync(folder)).toEqual([]);
  });

  test('folders whose paths are too long for a socket have separate locks', async () => {
    const parent = join(temporaryFolder(), 'é'.repeat(60));
    const folders = ['a', 'b'].map((name) => join(parent, name));
    for (const folder of folders) mkdirSync(folder, { recursive: true });
    const locks = await Promise.all(folders.map((folder) => lockFolder(folder, systemCalls)));
    expect(locks).not.toContain(undefined);
    expect(await Promise.all(folders.map(lockFromContainer))).toEqual([undefined, undefined]);
    for (const lock of locks) lock?.release();
    expect(folders.flatMap((folder) => readdirSync(folder))).toEqual([]);
  });

  const hasFlock = spawnSync('flock', ['--help']).error === undefined;

  test.runIf(hasFlock)('a file system without sockets is locked by flock, or refused', async () => {
    const listen = vi.spyOn(Server.prototype, 'listen').mockImplementation(() => {
      throw systemError('ENOTSUP');
    });
    onTestFinished(() => {
      listen.mockRestore();
      vi.unstubAllEnvs();
    });
    const folder = temporaryFolder();
    const release = await lockFromContainer(folder);
    expect(await lockFromContainer(folder)).toBeUndefined();
    release?.();
    const again = await lockFromContainer(folder);
    expect(again).toBeDefined();
    again?.();
    vi.stubEnv('PATH', folder);
    await expect(lockFromContainer(folder)).rejects.toThrow('has no sockets, and flock failed');
  });
});
