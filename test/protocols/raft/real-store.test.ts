/**
 * A Raft store on real files: limits of operations, damaged files, and folders of the first
 * release.
 */
import { readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Node } from '../../../impl/raft/node/node-state.ts';
import { type RaftOptions, raft } from '../../../impl/raft/raft.ts';
import { exerciseLargeStore } from '../../../scripts/dev/bench/large-store.ts';
import { isWhole } from '../../effort.ts';
import { unpack } from '../../runtime/data-folders/fixture.ts';
import { temporaryFolder } from '../../runtime/temporary-folder.ts';
import { openStore, type RealStore } from './real-store.ts';

const ok = { type: 'ok', output: null };
const put = (key: string, value: unknown) => ({ type: 'put', key, value });
const stateOf = ({ nodes }: RealStore, name: string) => nodes.get(name)?.state as Node;
/** The client never gives up, so that a busy machine changes no outcome. */
const open = (folder: string, options: Partial<RaftOptions> = {}) =>
  openStore(raft({ servers: ['s1'], clients: ['c1'], attemptsMax: 1e9, ...options }), folder);

describe('an operation', () => {
  test.each([
    [{ type: 'delete', key: 'x' }, /type must be one of "get", "put", "append", "cas"/],
    [put('x', 'é'.repeat(2 ** 19 + 1)), /put.value has 1048578 bytes; the limit is 1048576/],
    [put('x', -1), /put.value must be an integer from 0/],
  ])('that is invalid fails with its cause and changes nothing: %#', async (operation, cause) => {
    const store = await open(temporaryFolder());
    await store.call(put('x', '1'));
    const reason = expect.stringMatching(cause);
    expect(await store.call(operation)).toEqual({ type: 'fail', reason });
    expect(await store.get('x')).toBe('1');
  });

  test('of the largest size is stored, and an append beyond the limit fails', async () => {
    const folder = temporaryFolder();
    const key = 'k'.repeat(2 ** 14);
    const from = 'é'.repeat(2 ** 19);
    const to = 'v'.repeat(2 ** 20 - 1);
    const first = await open(folder);
    expect(await first.call(put(key, from))).toEqual(ok);
    expect(await first.call({ type: 'cas', key, from, to })).toEqual({ ...ok, output: true });
    expect(await first.call({ type: 'append', key, value: 'é' })).toEqual({
      type: 'fail',
      reason: 'the value would exceed the limit of 1048576 bytes',
    });
    expect(await first.call({ type: 'append', key, value: '!' })).toEqual(ok);
    first.close();
    expect((await (await open(folder)).get(key)) === `${to}!`).toBe(true);
  });
});

describe('a server refuses to start, and works again with the file restored,', () => {
  const remove = (path: string): void => rmSync(path);
  const shorten = (path: string): void => truncateSync(path, statSync(path).size - 1);
  const flip = (path: string): void => {
    const bytes = readFileSync(path);
    bytes[bytes.indexOf('two')] = 0x54;
    writeFileSync(path, bytes);
  };
  const small = { segmentFrames: 16 };
  const withSnapshot = { ...small, pieceBytes: 20, snapshotEntries: 1, keptEntries: 1 };

  test.each([
    ['control', remove, small, /the control file is missing, although log.1 exists/],
    ['control', (path: string) => truncateSync(path, 0), small, /the control file is corrupt/],
    ['log.1', remove, small, /log.1 is missing/],
    ['log.2', remove, small, /log.2 is missing/],
    ['log.1', (path: string) => truncateSync(path, 0), small, /log.1 is too short: it has 0 of/],
    ['log.1', (path: string) => truncateSync(path, 12_288), small, /has 12288 of 65536 bytes/],
    ['log.1', flip, small, /frame 4 is corrupt/],
    ['snapshot.1', remove, withSnapshot, /snapshot.1 is missing/],
    [
      'snapshot.1',
      (path: string) => truncateSync(path, 20),
      withSnapshot,
      /snapshot.1 is too short/,
    ],
    ['snapshot.1', flip, withSnapshot, /snapshot.1 is corrupt in the piece at byte \d+/],
    ['log.2', shorten, withSnapshot, /log.2 is too short/],
  ])('if %s is damaged: %#', async (file, damage, options, cause) => {
    const folder = temporaryFolder();
    const first = await open(folder, options);
    for (const value of ['one', 'two', 'three', 'four']) await first.call(put(value, value));
    await expect.poll(() => stateOf(first, 's1').checkpoint, { timeout: 60_000 }).toBe(null);
    first.close();
    const path = join(folder, 's1', 'files', file);
    const intact = readFileSync(path);
    damage(path);
    await expect(open(folder, options)).rejects.toThrow(`${path} is `);
    // Without the runtime's checksums, as in a folder of an older version, the server's own checks
    // find it.
    rmSync(join(folder, 's1/checksums'));
    truncateSync(join(folder, 'c1/peers'), 0);
    const second = await open(folder, options);
    await expect(second.get('four')).rejects.toThrow(cause);
    second.close();
    writeFileSync(path, intact);
    // The second start has taken the checksums of the damaged file.
    rmSync(join(folder, 's1/checksums'));
    expect(await (await open(folder, options)).get('four')).toBe('four');
  });
});

/** Version 0.1.0 wrote these with its default options. They are never recorded again. */
describe('a folder of the first release', () => {
  function released(name: string): string {
    const folder = temporaryFolder();
    unpack(
      JSON.parse(readFileSync(`${import.meta.dirname}/released/${name}.json`, 'utf8')),
      folder,
    );
    return folder;
  }

  test('with a snapshot opens whole, takes a large value, and opens again', async () => {
    const folder = released('snapshot');
    const numbered = Array.from({ length: 300 }, (_, n) => [`k${n}`, `v${n}`] as const);
    const wanted = new Map<string, unknown>([...numbered, ['größe', '🙂'], ['number', 7]]);
    for (const key of ['large', 'larger']) {
      const store = await open(folder, { servers: ['s1', 's2', 's3'] });
      wanted.set(key, key.repeat(100_000));
      expect(await store.call(put(key, wanted.get(key)))).toEqual(ok);
      for (const name of ['s1', 's2', 's3']) {
        const server = () => stateOf(store, name).server;
        await expect.poll(() => server().machine.store.has(key), { timeout: 60_000 }).toBe(true);
        expect(new Map(server().machine.store)).toEqual(wanted);
        expect(server().snapshot.index).toBeGreaterThanOrEqual(100);
      }
      store.close();
    }
  });

  test('in which an unknown operation was committed opens with its data', async () => {
    const store = await open(released('poisoned'));
    const found = [];
    for (const key of ['x', 'y', '5']) found.push(await store.get(key));
    expect(found).toEqual(['1', '2', 'five']);
  });

  test('with a short segment is refused', async () => {
    const folder = released('poisoned');
    truncateSync(join(folder, 's1', 'files', 'log.1'), 3 * 4096);
    await expect((await open(folder)).get('x')).rejects.toThrow('has 12288 of 262144 bytes');
  });
});

// `npm run bench -- durability` does the same with 100 MB.
test.runIf(isWhole)(
  'three server processes keep 8 MB through a snapshot transfer and kill -9 of all nodes',
  async () => {
    expect(await exerciseLargeStore(8, 30)).toHaveLength(4);
  },
  600_000,
);
