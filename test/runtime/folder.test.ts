/** The files of a node: any name, none outside the folder, and syncs that say what went wrong. */
import { mkdirSync, readdirSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { expect } from 'vitest';
import type { SyncOutcome } from '../../impl/protocol.ts';
import { type FileCalls, systemCalls } from '../../impl/runtime/file-calls.ts';
import { entryOf, Folder } from '../../impl/runtime/folder.ts';
import { fullDisk, hesitantCalls, systemError, temporaryFolder } from './temporary-folder.ts';

const outcomeOfSync = (folder: Folder, file: string) =>
  new Promise<SyncOutcome>((resolve) => folder.sync(file, resolve));

test('a file may have any name, and none leads out of the folder', () => {
  const parent = temporaryFolder();
  const path = join(parent, entryOf('..'));
  const names = ['', '.', '..', '../x', '/etc', 'a/b', 'A', 'a', '%', 'log.1', '\0', 'ä', '%0041'];
  const folder = new Folder(parent, systemCalls);
  for (const file of names)
    folder.change({ kind: 'write', file, offset: 0, bytes: file.slice(0, 1) });
  folder.close();
  expect(path.startsWith(`${parent}/`)).toBe(true);
  expect(readdirSync(parent)).toHaveLength(names.length);
  const again = new Folder(parent, systemCalls);
  expect([...again.read().keys()].sort()).toEqual([...names].sort());
  again.close();
});

test.prop([fc.string({ unit: 'binary' }), fc.string({ unit: 'binary' })], { seed: 3 })(
  'names that differ in anything are different files',
  (one, other) => {
    expect(entryOf(one) === entryOf(other)).toBe(one === other);
    expect(entryOf(one)).toMatch(/^(?!\.)[a-z0-9._%-]+$/);
  },
);

test('a folder among the files is ignored', () => {
  const path = temporaryFolder();
  mkdirSync(join(path, 'lost+found'));
  const folder = new Folder(path, systemCalls);
  expect(folder.read().size).toBe(0);
  folder.close();
});

test.each([false, true])('a file that another program cuts is lost; written again: %s', (again) => {
  const path = temporaryFolder();
  const folder = new Folder(path, systemCalls);
  folder.change({ kind: 'write', file: 'log', offset: 0, bytes: 'one two' });
  folder.change({ kind: 'truncate', file: 'log', size: 3 });
  folder.checkInPlace('log');
  truncateSync(join(path, 'log'));
  if (again) folder.change({ kind: 'write', file: 'log', offset: 3, bytes: 'more' });
  expect(() => folder.checkInPlace('log')).toThrow('lost its data');
  folder.close();
});

test('files hold what was written, cut and renamed, with short writes too', () => {
  const path = temporaryFolder();
  const folder = new Folder(path, hesitantCalls(2));
  folder.change({ kind: 'write', file: 'new', offset: 3, bytes: 'abc\xff' });
  folder.change({ kind: 'truncate', file: 'new', size: 8 });
  folder.change({ kind: 'write', file: 'old', offset: 0, bytes: 'old' });
  folder.change({ kind: 'rename', from: 'new', to: 'old' });
  folder.change({ kind: 'remove', file: 'never there' });
  folder.change({ kind: 'write', file: 'old', offset: 0, bytes: '!' });
  expect([...folder.read()]).toEqual([['old', '!\0\0abc\xff\0']]);
  folder.close();
});

test('a write that had no room is told by the next sync of that file, and by no other', async () => {
  const folder = new Folder(temporaryFolder(), fullDisk(4));
  folder.change({ kind: 'write', file: 'a', offset: 0, bytes: 'abc' });
  folder.change({ kind: 'write', file: 'b', offset: 0, bytes: 'abc' });
  expect(await outcomeOfSync(folder, 'b')).toBe('no space');
  expect(await outcomeOfSync(folder, 'a')).toBe('ok');
  expect(await outcomeOfSync(folder, '/')).toBe('ok');
  folder.close();
});

test('a sync that fails says so, also when the file is replaced meanwhile', async () => {
  const waiting: (() => void)[] = [];
  const fsync = (_file: number, onEnd: (error: Error) => void): void => {
    waiting.push(() => onEnd(systemError('EIO')));
  };
  const closed: number[] = [];
  const closeSync = (file: number): void => {
    closed.push(file);
    systemCalls.closeSync(file);
  };
  const calls = { ...systemCalls, closeSync, fsync: fsync as unknown as FileCalls['fsync'] };
  const folder = new Folder(temporaryFolder(), calls);
  for (const file of ['a', 'b']) folder.change({ kind: 'write', file, offset: 0, bytes: file });
  const outcome = outcomeOfSync(folder, 'a');
  folder.change({ kind: 'rename', from: 'b', to: 'a' });
  // Its number could be given to another file, which would then be synced in its place.
  expect(closed).toEqual([]);
  for (const end of waiting) end();
  expect(await outcome).toBe('io error');
  expect(closed).toHaveLength(1);
  folder.close();
});

test('to sync or rename a file that is not there is a mistake', () => {
  const folder = new Folder(temporaryFolder(), systemCalls);
  expect(() => folder.sync('none', () => {})).toThrow('ENOENT');
  expect(() => folder.change({ kind: 'rename', from: 'none', to: 'x' })).toThrow('ENOENT');
  folder.close();
});
