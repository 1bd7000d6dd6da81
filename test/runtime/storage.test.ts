/**
 * A node's folder has an identity and a lock, and a folder that does not fit is refused unchanged.
 */
import { chmodSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { raft } from '../../impl/raft/raft.ts';
import type { NodeOptions } from '../../impl/runtime/node.ts';
import { packed } from './data-folders/fixture.ts';
import { keeper, openKeeper, startKeeper } from './keeper.ts';
import { nodesOf } from './nodes.ts';
import { temporaryFolder } from './temporary-folder.ts';

async function usedFolder(): Promise<string> {
  const folder = temporaryFolder();
  const { node } = await startKeeper(folder);
  await node.call('stored');
  node.close();
  return folder;
}

async function expectRefusal(
  folder: string,
  message: string,
  options: Partial<NodeOptions> = {},
): Promise<void> {
  const before = packed(folder);
  // The second attempt shows that the first has released the lock.
  for (const _ of ['first', 'again'])
    await expect(openKeeper(folder, options)).rejects.toThrow(message);
  expect(packed(folder)).toBe(before);
}

test.each([
  ['holds data of keeper, not of other', { protocol: { ...keeper, name: 'other' } }],
  ['belongs to node a, not to b', { self: 'b' }],
  ['belongs to a cluster of a, b, not of a', { protocol: { ...keeper, nodes: ['a'] } }],
  [
    'belongs to a cluster of a, b, not of a, b, c',
    { protocol: { ...keeper, nodes: ['a', 'b', 'c'] } },
  ],
])('a folder that %s is refused', async (message, options) => {
  await expectRefusal(await usedFolder(), message, options);
});

test('the order of the nodes does not matter, and changesNodes replaces the list', async () => {
  const folder = await usedFolder();
  (await openKeeper(folder, { protocol: { ...keeper, nodes: ['b', 'a'] } })).node.close();
  const protocol = { ...keeper, nodes: ['a', 'b', 'c'] };
  const { node } = await startKeeper(folder, { protocol, changesNodes: true });
  expect(node.state).toEqual(['stored']);
  node.close();
  await expectRefusal(folder, 'belongs to a cluster of a, b, c');
});

test('an unknown format version and a damaged identity are refused', async () => {
  const folder = await usedFolder();
  const path = join(folder, 'node.json');
  const fields = JSON.parse(readFileSync(path, 'utf8'));
  writeFileSync(path, JSON.stringify({ format: 3 }));
  await expectRefusal(
    folder,
    'has data format 3, and this version of Lockstep reads only formats up to 2',
  );
  for (const text of [
    '',
    'null',
    JSON.stringify({ ...fields, nodes: 3 }),
    JSON.stringify({ ...fields, disk: null }),
  ]) {
    writeFileSync(path, text);
    await expectRefusal(folder, 'node.json is damaged');
  }
});

test('a file of records in another format is refused, not cut', async () => {
  const folder = temporaryFolder();
  for (const name of ['records', 'lock'])
    writeFileSync(join(folder, name), 'key = value\n'.repeat(500));
  await expectRefusal(folder, 'not in the format of records');
});

test.each(['peers', 'files/photo'])("a folder with someone else's %s is refused", async (name) => {
  const folder = temporaryFolder();
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  for (const path of [name, 'lock']) writeFileSync(join(folder, path), 'mine');
  await expectRefusal(folder, 'give the node a folder of its own');
});

test.each(['records', 'peers'])('a folder that has lost its %s is refused', async (name) => {
  const folder = await usedFolder();
  rmSync(join(folder, name), { recursive: true });
  await expectRefusal(folder, `"${name}" is missing`);
});

test('a folder that has met a peer is refused without its identity', async () => {
  const nodes = await nodesOf(keeper);
  await nodes.at('a').node.call('note');
  await expect.poll(() => nodes.at('b').node.state).toEqual(['note']);
  nodes.stop('a', 'b');
  rmSync(join(nodes.folder('b'), 'node.json'));
  await expectRefusal(nodes.folder('b'), '"node.json" is missing', { self: 'b' });
});

test.each(['records.count', 'checksums'])('a missing %s is reported once', async (name) => {
  const folder = await usedFolder();
  rmSync(join(folder, name));
  for (const expected of [[expect.stringContaining(`${name} is missing`)], []]) {
    const { node, warnings } = await startKeeper(folder);
    expect([node.state, warnings]).toEqual([['stored'], expected]);
    node.close();
  }
});

test('a backup without empty folders opens, unless "files" may have had content', async () => {
  const nodes = await nodesOf(raft({ servers: ['s1'], clients: ['app'], attemptsMax: 1e9 }));
  await nodes.at('app').node.call({ type: 'put', key: 'x', value: '1' });
  nodes.stop('s1', 'app');
  for (const self of ['s1', 'app']) rmSync(join(nodes.folder(self), 'files'), { recursive: true });
  await nodes.start(['app']);
  expect(nodes.at('app').warnings).toEqual([]);
  await expect(nodes.start(['s1'])).rejects.toThrow('"files" is missing');
  rmSync(join(nodes.folder('s1'), 'checksums'));
  await expect(nodes.start(['s1'])).rejects.toThrow('"files" is missing');
});

test('a folder without an identity is adopted with its data, and has one from then on', async () => {
  const folder = await usedFolder();
  for (const name of ['node.json', 'records.count']) rmSync(join(folder, name));
  const { node, warnings } = await startKeeper(folder);
  expect([node.state, warnings]).toEqual([['stored'], []]);
  node.close();
  await expectRefusal(folder, 'belongs to node a', { self: 'b' });
});

test('of two nodes that open one folder at once, one is refused until the other closes', async () => {
  const folder = temporaryFolder();
  const both = await Promise.allSettled([openKeeper(folder), openKeeper(`${folder}/.`)]);
  expect(both.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
  await expect(openKeeper(folder)).rejects.toThrow('is in use by another running node');
  for (const each of both) if (each.status === 'fulfilled') each.value.node.close();
  await openKeeper(folder);
});

test.each([
  ['new', undefined],
  ['existing', 0o755],
])('the %s folder of a node is accessible only to its owner', async (_, mode) => {
  const folder = join(temporaryFolder(), 'a');
  if (mode !== undefined) {
    (await openKeeper(folder)).node.close();
    chmodSync(folder, mode);
  }
  await openKeeper(folder);
  expect(statSync(folder).mode & 0o777).toBe(0o700);
});

test('a folder that all users share, as /tmp is, keeps its permissions', async () => {
  const folder = temporaryFolder();
  chmodSync(folder, 0o1777);
  const { warnings } = await openKeeper(folder);
  expect(statSync(folder).mode & 0o7777).toBe(0o1777);
  expect(warnings).toEqual([expect.stringContaining('other users can read')]);
});

test('a node that cannot listen leaves its folder unlocked', async () => {
  const { node } = await openKeeper(temporaryFolder());
  const folder = temporaryFolder();
  const listen = { host: '127.0.0.1', port: node.port };
  await expect(openKeeper(folder, { listen })).rejects.toThrow('EADDRINUSE');
  await openKeeper(folder);
});
