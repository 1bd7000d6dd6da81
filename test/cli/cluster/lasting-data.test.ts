/**
 * Where `lockstep run` keeps lasting data, and what it does when the operator has changed that
 * folder.
 */
import { execSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { systemCalls } from '../../../impl/runtime/file-calls.ts';
import { lockFolder } from '../../../impl/runtime/folder-lock.ts';
import { call } from '../../../scripts/call.ts';
import { folderOf } from '../../../scripts/cluster/cluster.ts';
import { askControl } from '../../../scripts/cluster/control.ts';
import {
  type ClusterFile,
  readClusterFile,
  writeClusterFile,
} from '../../../scripts/cluster/data-folder.ts';
import { clusterToCall } from '../../../scripts/cluster/default-folder.ts';
import { root } from '../../../scripts/repository.ts';
import type { RunCommandOptions } from '../../../scripts/run.ts';
import { temporaryFolder } from '../../runtime/temporary-folder.ts';
import { freePort } from '../free-port.ts';
import { runHere, timeoutMillis } from './started.ts';

type Options = Partial<RunCommandOptions>;

const remove = (path: string): void => rmSync(path, { recursive: true });
const copy = (from: string, to: string): void => cpSync(from, to, { recursive: true });
const start = (options: Options) => runHere('raft', { tick: 5, nodes: 1, ...options });
const disks = { data: 'disks' };

function enterNewFolder(): void {
  const before = process.cwd();
  const home = temporaryFolder();
  process.chdir(home);
  onTestFinished(() => process.chdir(before));
}

/**
 * Runs the cluster for one call, and returns what it has printed. The call is repeated if it times
 * out.
 */
async function runFor(options: Options, words: string, answer = '"ok"'): Promise<string> {
  const cluster = await start(options);
  const file = clusterToCall('raft', options.data) as ClusterFile;
  const ask = () => askControl(file, { words: words.split(' ') }, timeoutMillis);
  await expect.poll(async () => JSON.stringify(await ask())).toMatch(/"ok"/);
  if (answer !== '"ok"') expect(JSON.stringify(await ask())).toContain(answer);
  await cluster.end();
  return cluster.printed();
}

async function oneMachineOfSeveral(): Promise<Options> {
  enterNewFolder();
  const nodes = ['s1', 'c1', 'c2', 'c3'];
  const ports = await Promise.all(nodes.map(freePort));
  const addresses = nodes.map((node, index) => [node, `127.0.0.1:${ports[index]}`]);
  writeFileSync('nodes.json', JSON.stringify(Object.fromEntries(addresses)));
  writeFileSync('secret', 'the secret of this test');
  return { addresses: 'nodes.json', secret: 'secret', here: ['s1', 'c1'] };
}

test('the data of a machine outlives its cluster file', async () => {
  const machine = await oneMachineOfSeveral();
  await runFor(machine, 'put x kept');
  remove('lockstep-data/raft/cluster.json');
  await runFor(machine, 'get x', '"kept"');
});

test('lasting data in out/ is found, never deleted, and not confused with a second folder', async () => {
  const machine = await oneMachineOfSeveral();
  await runFor({ ...machine, data: 'out/run/raft' }, 'put x kept');
  await expect(start({})).rejects.toThrow('holds the disks of a cluster on several machines');
  remove('out/run/raft/cluster.json');
  expect(await runFor(machine, 'get x', '"kept"')).toContain('move it to lockstep-data/raft');
  copy('out/run/raft', 'lockstep-data/raft');
  await expect(start(machine)).rejects.toThrow('both out/run/raft and lockstep-data/raft');
});

test('a run keeps its data by default, and says where', async () => {
  enterNewFolder();
  expect(await runFor({}, 'put x kept')).toContain('keeps its data in lockstep-data/raft');
  expect(await runFor({}, 'get x', '"kept"')).toContain('earlier run in lockstep-data/raft');
  expect(existsSync('out')).toBe(false);
});

test('a protocol that cannot restart says that it keeps nothing', async () => {
  enterNewFolder();
  for (const _ of ['first', 'again']) {
    const cluster = await runHere('chain-replication', { tick: 10 });
    await cluster.end();
    expect(cluster.printed()).toContain('keeps no data');
    expect(readClusterFile('out/run/chain-replication')?.starts).toContainEqual(['master', 1]);
  }
});

test('the data that version 0.5.0 marked as temporary is kept until --fresh', async () => {
  enterNewFolder();
  const old = 'out/run/raft';
  await runFor({ data: old }, 'put x kept');
  writeClusterFile(old, { ...(readClusterFile(old) as ClusterFile), isKept: false });
  await runFor({}, 'get x', '"kept"');
  expect(await runFor({ fresh: true }, 'get x', '"output":null')).toContain('lockstep-data/raft');
  expect(existsSync(`${old}/nodes`)).toBe(false);
});

test.each([true, false])(
  '--fresh deletes the disks, and nothing else (with a cluster file: %s)',
  async (hasFile) => {
    enterNewFolder();
    await runFor(disks, 'put x old');
    if (!hasFile) remove('disks/cluster.json');
    writeFileSync('disks/notes.txt', 'mine');
    copy('disks/nodes/c1', 'disks/nodes/c1.old');
    await expect(runHere('paxos', { ...disks, tick: 5, fresh: true })).rejects.toThrow('of raft');
    const printed = await runFor({ ...disks, fresh: true }, 'get x', '"output":null');
    expect(printed).not.toMatch(/has run here before|earlier run/);
    expect(['disks/notes.txt', 'disks/nodes/c1.old/records'].every(existsSync)).toBe(true);
  },
);

test.each(['disks', 'disks/nodes/s1'])(
  '--fresh deletes nothing while %s is in use',
  async (path) => {
    enterNewFolder();
    await runFor(disks, 'put x kept');
    const lock = await lockFolder(path, systemCalls);
    await expect(start({ ...disks, fresh: true })).rejects.toThrow(`${path} is in use`);
    lock?.release();
    await runFor(disks, 'get x', '"kept"');
  },
);

test('a folder without its cluster file is still refused to another protocol or size', async () => {
  enterNewFolder();
  await (await start(disks)).end();
  remove('disks/cluster.json');
  await expect(start({ ...disks, nodes: 3 })).rejects.toThrow('the disks of raft with s1, c1');
  await expect(runHere('paxos', { ...disks, tick: 5 })).rejects.toThrow('the disks of raft');
  expect(existsSync('disks/cluster.json')).toBe(false);
});

test("a call on the copy of a running cluster's folder does not reach the original", async () => {
  enterNewFolder();
  const running = await start(disks);
  execSync('cp -a disks copy');
  await expect(call('raft', ['put', 'x', '1'], { data: 'copy' })).rejects.toThrow(
    'no raft cluster',
  );
  await running.end();
});

test("the manual's commands restore the last backup, however often each is run", async () => {
  const [, section = ''] = readFileSync(join(root, 'impl/runtime/README.md'), 'utf8').split(
    '## Backup and restore',
  );
  const [backUp = '', restore = ''] = [...section.matchAll(/```sh\n([^`]*)```/g)].map(
    ([, commands]) => commands,
  );
  enterNewFolder();
  for (const day of ['monday', 'tuesday']) {
    await runFor(disks, `put x ${day}`);
    execSync(backUp);
  }
  await runFor(disks, 'put x wednesday');
  execSync(restore);
  execSync(restore);
  remove('disks');
  expect(() => execSync(backUp, { stdio: 'ignore' }), 'without disks').toThrow();
  execSync(restore);
  expect(await runFor(disks, 'get x', '"tuesday"')).not.toContain('another cluster');
  execSync('cp -a backup disks');
  expect(await runFor(disks, 'get x')).toContain('disks/backup holds another cluster');
});

test('a node whose folder is deleted is not restarted, and a later run reports it', async () => {
  enterNewFolder();
  const cluster = await start(disks);
  await cluster.until(/s1: leads/);
  remove('disks/nodes');
  void askControl(
    clusterToCall('raft', 'disks') as ClusterFile,
    { words: ['put', 'x', '1'] },
    9_000,
  );
  await cluster.until(/stopped: this node has lost its data: .*stays down/);
  await cluster.end();
  expect(existsSync('disks/nodes')).toBe(false);
  expect((await start(disks)).printed()).toContain('s1: has run here before');
});

test('run names the folder from a tested backup or another cluster, and no healthy one', async () => {
  enterNewFolder();
  const real = { ...disks, nodes: 3 };
  await runFor(real, 'put x monday');
  copy('disks', 'backup');
  await runFor({ ...real, data: 'backup' }, 'get x');
  await runFor(real, 'put x tuesday');
  remove(folderOf('disks', 's3'));
  renameSync(folderOf('backup', 's3'), folderOf('disks', 's3'));
  await expect(start(real)).rejects.toThrow('s3 cannot start');

  await runFor({ ...real, data: 'other' }, 'put x other');
  remove(folderOf('disks', 's3'));
  copy(folderOf('other', 's3'), folderOf('disks', 's3'));
  const printed = await runFor(real, 'get x', '"tuesday"');
  expect(printed.match(/^\w+: stopped/gm)).toEqual(['s3: stopped']);
});
