/** Damage to synced files is refused. No power failure looks like damage, or like an older copy. */

import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { extentNodeProgram } from '../../impl/blob-store/extent-node.ts';
import { raft } from '../../impl/raft/raft.ts';
import { type FileCalls, systemCalls } from '../../impl/runtime/file-calls.ts';
import { openStorage, type Storage, type StorageOptions } from '../../impl/runtime/storage.ts';
import { hasReached, type Position, withWrites } from '../../impl/runtime/timeline.ts';
import { cases } from '../effort.ts';
import { keeper, openKeeper } from './keeper.ts';
import { nodesOf } from './nodes.ts';
import { markAsOpenedByOlderVersion } from './older-version.ts';
import { volatileDisk } from './power-failure.ts';
import { systemError, temporaryFolder, withoutSyncs } from './temporary-folder.ts';

async function open(folder: string, options: Partial<StorageOptions> = {}): Promise<Storage> {
  const storage = await openStorage({
    folder,
    calls: withoutSyncs,
    owner: { protocol: keeper.name, node: 'a', nodes: keeper.nodes },
    changesNodes: false,
    repairsFiles: false,
    compaction: { compacted: (records) => records.slice(-1), bytesMin: 40 },
    onWarning() {},
    onFailure: (error) => expect.fail(String(error)),
    ...options,
  });
  onTestFinished(storage.close);
  return storage;
}

async function store({ files }: Storage, offset: number, bytes: string): Promise<void> {
  files.change({ kind: 'write', file: 'data', offset, bytes });
  for (const name of ['data', '/']) await new Promise((resolve) => files.sync(name, resolve));
}

function edit(path: string, change: (bytes: Buffer) => void): void {
  const bytes = readFileSync(path);
  change(bytes);
  writeFileSync(path, bytes);
}

const inLog = (change: (bytes: Buffer) => void) => (files: string) =>
  edit(join(files, 'log.1'), change);

test.each<[string, (files: string) => void, RegExp]>([
  [
    'a bit in the last record',
    inLog((log) => log.write('L', log.indexOf('last!'))),
    /log.1 is corrupt/,
  ],
  [
    'zeros from the middle on',
    inLog((log) => log.fill(0, log.indexOf('middle!') & ~4095)),
    /log.1 is corrupt/,
  ],
  ['a log of zeros', inLog((log) => log.fill(0)), /log.1 is corrupt/],
  [
    'no files',
    (files) => readdirSync(files).map((name) => rmSync(join(files, name))),
    /is missing/,
  ],
  [
    'no checksums',
    (files) => writeFileSync(join(files, '..', 'checksums'), ''),
    /checksums is damaged/,
  ],
])(
  'a Raft server with %s is refused, until the operator accepts the loss',
  async (_, damage, cause) => {
    const options = { servers: ['s1'], clients: ['app'], attemptsMax: 1e9, segmentFrames: 64 };
    const nodes = await nodesOf(raft(options), { tickMillis: 2 });
    for (const value of ['first!', 'middle!', 'last!'])
      await nodes.at('app').node.call({ type: 'put', key: 'x', value });
    nodes.stop('s1', 'app');
    damage(join(nodes.folder('s1'), 'files'));
    await expect(nodes.start(['s1'])).rejects.toThrow(cause);
    rmSync(join(nodes.folder('s1'), 'checksums'));
    await nodes.start(['s1']);
  },
);

test('every byte stays checked when a part is overwritten, and over restarts', async () => {
  const folder = temporaryFolder();
  for (const [offset, bytes] of [
    [0, 'abcdef'],
    [2, 'XY'],
    [6, 'gh'],
  ] as const) {
    const storage = await open(folder);
    await store(storage, offset, bytes);
    storage.close();
  }
  for (let at = 0; at < 8; at++) {
    writeFileSync(join(folder, 'files', 'data'), Buffer.from('abXYefgh').fill(0, at, at + 1));
    await expect(open(folder)).rejects.toThrow('data is corrupt');
  }
  const protocol = { ...keeper, program: () => extentNodeProgram };
  const { warnings } = await openKeeper(folder, { protocol });
  expect(warnings, 'a program that repairs its files').toEqual([
    expect.stringContaining('data is corrupt'),
  ]);
});

test('a ring seldom waits for a withdrawal, and the log of checksums stays small', async () => {
  const folder = temporaryFolder();
  const fsyncSync = vi.fn();
  const storage = await open(folder, { calls: { ...withoutSyncs, fsyncSync } });
  await store(storage, 0, 'x'.repeat(2 ** 20));
  fsyncSync.mockClear();
  for (let frame = 0; frame < 256; frame++) await store(storage, frame * 4096, 'y'.repeat(4096));
  expect(fsyncSync.mock.calls.length).toBeLessThan(16);
  for (let page = 0; page < 500; page++) await store(storage, 2 ** 20 + 2 * page, 'z');
  expect(statSync(join(folder, 'checksums')).size).toBeLessThan(1.1 * 2 ** 20);
  storage.close();
  expect((await open(folder)).writes()).toBe(storage.writes());
});

test('a sync whose checksums cannot be written is not reported, and stops the node', async () => {
  const calls = { ...systemCalls };
  const folder = temporaryFolder();
  const protocol = raft({ servers: ['a'], clients: ['b'] });
  const { node, halts } = await openKeeper(folder, { protocol, calls });
  const { ino } = statSync(join(folder, 'checksums'));
  calls.fsync = ((file, onEnd) => {
    if (calls.fstatSync(file).ino === ino) setImmediate(onEnd, systemError('ENOSPC'));
    else systemCalls.fsync(file, onEnd);
  }) as FileCalls['fsync'];
  node.start(new Map());
  await expect
    .poll(() => halts, { timeout: 30_000 })
    .toEqual([expect.stringMatching(/^sync: .*ENOSPC/)]);
});

const kinds =
  'write write write sync sync names end end end end end end truncate rename remove persist restart';
const step = fc.noBias(
  fc.record({
    kind: fc.constantFrom(...kinds.split(' ')),
    file: fc.constantFrom('f', 'f', 'g'),
    number: fc.nat(12),
    bytes: fc.string({ maxLength: 8 }),
  }),
);
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

function take({ files, records }: Storage, { kind, file, number, bytes }: Step): void {
  if (kind === 'write') files.change({ kind, file, offset: number, bytes });
  if (kind === 'truncate') files.change({ kind, file, size: number });
  if (kind === 'remove') files.change({ kind, file });
  if (kind === 'persist') records.append(bytes);
  if (kind === 'names') files.sync('/', () => {});
  if (!files.read().has(file)) return;
  if (kind === 'sync') files.sync(file, () => {});
  if (kind === 'rename') files.change({ kind, from: file, to: number < 6 ? 'f' : 'g' });
}

test('after a power failure at any moment, a folder opens and has all that it had announced', async () => {
  const folder = temporaryFolder();
  const images = temporaryFolder();
  const choices = fc.sample(fc.boolean(), { seed: 1, numRuns: 10_007 });
  const failures: (Position | undefined)[] = [];
  let [chosen, announced]: [number, Position?] = [0];
  const fail = (): void =>
    disk.leave(
      join(images, `${failures.push(announced) - 1}`),
      () => choices[chosen++ % choices.length] === true,
    );
  const disk = volatileDisk(folder, fail);
  onTestFinished(disk.close);
  let storage = await open(folder, disk);
  for (const next of fc.sample(step, { seed: 1, numRuns: cases(600, 100) })) {
    if (next.kind === 'restart') {
      storage.close();
      storage = await open(folder, disk);
    } else if (next.kind === 'end') disk.syncs.splice(next.number % disk.syncs.length, 1)[0]?.();
    else take(storage, next);
    announced = withWrites(storage.timeline, storage.writes()).at(-1);
    fail();
    for (const [index, position] of failures.splice(0).entries()) {
      const after = await open(join(images, `${index}`));
      after.close();
      expect(position === undefined || hasReached(after.timeline, position)).toBe(true);
    }
    rmSync(images, { recursive: true });
  }
});

test('after an older version, its files are protected, and the count of writes goes on', async () => {
  const folder = temporaryFolder();
  const first = await open(folder);
  await store(first, 0, 'one');
  first.close();
  markAsOpenedByOlderVersion(folder);
  writeFileSync(join(folder, 'files', 'data'), 'two');
  const second = await open(folder);
  expect(second.writes()).toBe(first.writes());
  second.close();
  rmSync(join(folder, 'files', 'data'));
  await expect(open(folder)).rejects.toThrow('data is missing');
});
