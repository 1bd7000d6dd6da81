/**
 * Nodes on file systems that refuse what Windows and macOS refuse. The refusals are simulated on
 * top of the real one.
 */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { raft } from '../../impl/raft/raft.ts';
import { type FileCalls, systemCalls } from '../../impl/runtime/file-calls.ts';
import { Folder } from '../../impl/runtime/folder.ts';
import { exclusiveOnBsd, exclusiveOnWindows } from '../../impl/runtime/folder-lock.ts';
import { keeper, openKeeper, startKeeper } from './keeper.ts';
import { systemError, temporaryFolder } from './temporary-folder.ts';

/**
 * Both systems refuse a second exclusive open. Windows also refuses to sync a folder or a file that
 * is open only for reading, and to replace a file that is open.
 */
function pretend(platform: 'win32' | 'darwin'): FileCalls {
  const real = process.platform;
  Object.defineProperty(process, 'platform', { value: platform });
  onTestFinished(() => void Object.defineProperty(process, 'platform', { value: real }));
  const isWindows = platform === 'win32';
  const exclusive = isWindows ? exclusiveOnWindows : exclusiveOnBsd;
  const open = new Map<number, { readonly inode: number; readonly isReadOnly: boolean }>();
  const isOpen = (path: string): boolean => {
    const inode = statSync(path, { throwIfNoEntry: false })?.ino;
    return [...open.values()].some((each) => each.inode === inode);
  };
  const refusesSync = (file: number): boolean => isWindows && open.get(file)?.isReadOnly === true;
  return {
    ...systemCalls,
    openSync(path: string, flags: number | string) {
      const isExclusive = typeof flags === 'number' && (flags & exclusive) !== 0;
      if (isExclusive && isOpen(path)) throw systemError(isWindows ? 'EBUSY' : 'EAGAIN');
      const file = systemCalls.openSync(path, isExclusive ? flags & ~exclusive : flags);
      open.set(file, { inode: systemCalls.fstatSync(file).ino, isReadOnly: flags === 'r' });
      return file;
    },
    closeSync(file: number) {
      open.delete(file);
      systemCalls.closeSync(file);
    },
    fsyncSync(file: number) {
      if (refusesSync(file)) throw systemError('EPERM');
      systemCalls.fsyncSync(file);
    },
    fsync(file: number, onEnd: (error: Error | null) => void) {
      if (refusesSync(file)) setImmediate(onEnd, systemError('EPERM'));
      else systemCalls.fsync(file, onEnd);
    },
    renameSync(from: string, to: string) {
      if (isWindows && isOpen(to)) throw systemError('EPERM');
      systemCalls.renameSync(from, to);
    },
  } as FileCalls;
}

describe.each(['win32', 'darwin'] as const)('on %s', (platform) => {
  test('a folder is locked while its node is open', async () => {
    const calls = pretend(platform);
    const folder = temporaryFolder();
    const { node } = await openKeeper(folder, { calls });
    await expect(openKeeper(folder, { calls })).rejects.toThrow('is in use');
    node.close();
    await openKeeper(folder, { calls });
  });

  test('records are compacted', async () => {
    const calls = pretend(platform);
    const folder = temporaryFolder();
    const compacted = (_: string, records: readonly unknown[]) => records.slice(-1);
    const protocol = {
      ...keeper,
      program: (self: string) => ({ ...keeper.program(self), compacted }),
    };
    const { node, warnings } = await startKeeper(folder, { calls, protocol, self: 'b' });
    for (const record of ['x'.repeat(600_000), 'y'.repeat(600_000), 'z']) await node.call(record);
    node.close();
    expect(warnings).toEqual([]);
    expect((await startKeeper(folder, { calls, self: 'b' })).node.state).toEqual([
      'y'.repeat(600_000),
      'z',
    ]);
  });

  test('a file that has been written can be replaced', () => {
    const folder = new Folder(temporaryFolder(), pretend(platform));
    for (const file of ['old', 'new'])
      folder.change({ kind: 'write', file, offset: 0, bytes: file });
    folder.change({ kind: 'rename', from: 'new', to: 'old' });
    expect([...folder.read()]).toEqual([['old', 'new']]);
    folder.close();
  });

  test('a Raft store keeps a value over a restart', async () => {
    const calls = pretend(platform);
    const home = temporaryFolder();
    const protocol = raft({ servers: ['s1'], clients: ['c1'] });
    const outcomeOf = async (operation: unknown) => {
      const open = (self: string) => openKeeper(join(home, self), { protocol, self, calls });
      const server = await open('s1');
      const client = await open('c1');
      server.node.start(new Map([['c1', client.node.port]]));
      client.node.start(new Map([['s1', server.node.port]]));
      const hasLeader = () =>
        expect(server.node.state).toMatchObject({ server: { role: 'Leader' } });
      await vi.waitFor(hasLeader, { timeout: 30_000 });
      const outcome = await client.node.call(operation);
      for (const { node } of [server, client]) node.close();
      return outcome;
    };
    await outcomeOf({ type: 'put', key: 'x', value: 'kept' });
    expect(await outcomeOf({ type: 'get', key: 'x' })).toEqual({ type: 'ok', output: 'kept' });
  });
});
