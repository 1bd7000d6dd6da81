/**
 * A folder from a copy of the cluster stops no healthy node, and a node whose folder is gone
 * confirms nothing.
 */
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Protocol } from '../../impl/protocol.ts';
import { raft } from '../../impl/raft/raft.ts';
import { diskRefused } from '../../impl/runtime/node.ts';
import { keeper, openKeeper, startKeeper } from './keeper.ts';
import { type Nodes, nodesOf } from './nodes.ts';
import { copyFolder, temporaryFolder } from './temporary-folder.ts';

const soon = <Value>(read: () => Value) => expect.poll(read, { interval: 5 });
const anotherCopy = expect.stringContaining('it has run with another copy of it');

/** Both nodes write, and each tells the other. */
async function exchange(nodes: Nodes, note: string): Promise<void> {
  await nodes.at('b').node.call(note);
  await nodes.at('a').node.call(note);
  await soon(() => nodes.at('b').node.state).toContain(note);
  await nodes.heardAll();
}

function replace(folder: string, from: string): void {
  rmSync(folder, { recursive: true });
  copyFolder(from, folder);
}

/** A stopped cluster, and a backup of it that has been started once. */
async function withTestedBackup(): Promise<readonly [real: Nodes, backup: Nodes]> {
  const real = await nodesOf(keeper);
  const backup = await nodesOf(keeper);
  await exchange(real, 'saved');
  for (const nodes of [real, backup]) nodes.stop('a', 'b');
  for (const self of keeper.nodes) replace(backup.folder(self), real.folder(self));
  await backup.start(['a', 'b']);
  await exchange(backup, 'tested');
  backup.stop('a', 'b');
  return [real, backup];
}

describe('a node that is restored from a backup that has run elsewhere', () => {
  test('stops alone, and its peer goes on with the right folder', async () => {
    const [real, backup] = await withTestedBackup();
    await real.start(['a', 'b']);
    await exchange(real, 'later');
    real.stop('b');
    const right = join(temporaryFolder(), 'b');
    renameSync(real.folder('b'), right);
    copyFolder(backup.folder('b'), real.folder('b'));
    await real.start(['b']);
    await soon(() => real.at('b').halts).toEqual([expect.stringContaining(diskRefused)]);
    expect(real.at('a').halts).toEqual([]);

    await real.start(['a', 'b']);
    await soon(() => real.at('a').warnings).toContainEqual(anotherCopy);
    real.stop('b');
    replace(real.folder('b'), right);
    await real.start(['a', 'b']);
    await exchange(real, 'again');
  });

  test('does not stop a peer that has no evidence against it', async () => {
    const [real, backup] = await withTestedBackup();
    replace(real.folder('b'), backup.folder('b'));
    await real.start(['a', 'b']);
    await soon(() => real.at('a').warnings).toEqual([anotherCopy]);
    expect(real.at('a').halts).toEqual([]);
  });
});

test('a folder of another cluster stops alone', async () => {
  const real = await nodesOf(keeper);
  const other = await nodesOf(keeper);
  for (const nodes of [real, other]) await exchange(nodes, 'own');
  for (const nodes of [real, other]) nodes.stop('b');
  replace(real.folder('b'), other.folder('b'));
  await real.start(['b']);
  await soon(() => real.at('b').halts).toEqual([expect.stringContaining(diskRefused)]);
  await real.start(['b']);
  await soon(() => real.at('a').warnings).toContainEqual(anotherCopy);
  expect(real.at('a').halts).toEqual([]);
});

test('a new node that was first tried in another cluster stops no old node', async () => {
  const real = await nodesOf({ ...keeper, nodes: ['a'] });
  const other = await nodesOf(keeper);
  await exchange(other, 'tried');
  other.stop('a', 'b');
  copyFolder(other.folder('b'), real.folder('b'));
  await real.start(['a', 'b'], { protocol: keeper, changesNodes: true });
  await soon(() => real.at('a').warnings).toContainEqual(anotherCopy);
  expect(real.at('a').halts).toEqual([]);
});

test('a copy that starts beside its original is not heard until that has stopped', async () => {
  const nodes = await nodesOf(keeper);
  const folder = temporaryFolder();
  await exchange(nodes, 'original');
  copyFolder(nodes.folder('a'), folder);
  const copy = await startKeeper(folder);
  copy.node.lead(new Map([['b', nodes.at('b').node.port]]));
  await copy.node.call('copy');
  await soon(() => copy.warnings).toEqual([expect.stringContaining('from another folder')]);
  expect([nodes.at('b').node.state, nodes.at('a').halts]).toEqual([['original'], []]);
  nodes.stop('a');
  await soon(() => nodes.at('b').node.state).toEqual(['original', 'copy']);
});

describe.each<[string, (folder: string) => void]>([
  ['deleted', (folder) => rmSync(folder, { recursive: true })],
  ['moved', (folder) => renameSync(folder, `${folder}.old`)],
  [
    'replaced by a copy',
    (folder) => {
      renameSync(folder, `${folder}.old`);
      copyFolder(`${folder}.old`, folder);
    },
  ],
])('a running node confirms no write after', (how, displace) => {
  const stopped = [expect.stringMatching(`^${diskRefused}: .* deleted, moved or replaced`)];

  test(`its folder was ${how}`, async () => {
    const nodes = await nodesOf(keeper);
    await exchange(nodes, 'before');
    displace(nodes.folder('b'));
    expect(await nodes.at('b').node.call('after')).toMatchObject({ type: 'info' });
    expect(nodes.at('b').halts).toEqual(stopped);
  });

  test.each(['checksums', 'files'])(`its entry "%s" was ${how}`, async (name) => {
    const nodes = await nodesOf(raft({ servers: ['s1'], clients: ['app'], attemptsMax: 1e9 }));
    const put = () => nodes.at('app').node.call({ type: 'put', key: 'x', value: '1' });
    await put();
    displace(join(nodes.folder('s1'), name));
    const outcome = put();
    await soon(() => nodes.at('s1').halts).toEqual(stopped);
    nodes.stop('app');
    expect(await outcome).toMatchObject({ type: 'info' });
  });
});

test.each<[string, string, Protocol]>([
  ['app', 'records', { ...keeper, nodes: ['app'] }],
  ['s1', 'checksums', raft({ servers: ['s1'], clients: ['app'], attemptsMax: 1e9 })],
])('%s confirms no write after a backup was copied onto its %s', async (self, name, protocol) => {
  const nodes = await nodesOf(protocol);
  const put = () => nodes.at('app').node.call({ type: 'put', key: 'x', value: '1' });
  const path = join(nodes.folder(self), name);
  const backup = readFileSync(path);
  await put();
  writeFileSync(path, backup);
  const outcome = put();
  await soon(() => nodes.at(self).halts).toEqual([expect.stringContaining(diskRefused)]);
  nodes.stop('app');
  expect(await outcome).toMatchObject({ type: 'info' });
});

test('a node writes nothing into a folder that has replaced its own', async () => {
  const folder = join(temporaryFolder(), 'b');
  const b = await startKeeper(folder, { self: 'b' });
  renameSync(folder, `${folder}.old`);
  copyFolder(temporaryFolder(), folder);
  const a = await startKeeper(temporaryFolder());
  a.node.lead(new Map([['b', b.node.port]]));
  await soon(() => b.halts).toHaveLength(1);
  expect(readdirSync(folder)).toEqual([]);
});

test('a relative folder stays in use when the working directory changes', async () => {
  const before = process.cwd();
  const home = temporaryFolder();
  onTestFinished(() => process.chdir(before));
  process.chdir(home);
  const { node } = await openKeeper('data');
  process.chdir(before);
  node.start(new Map());
  expect(await node.call('stored')).toMatchObject({ type: 'ok' });
});
