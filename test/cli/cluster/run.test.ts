/**
 * `lockstep run` and `lockstep call` as they are typed: a cluster answers, survives a kill, ends,
 * and is found again.
 */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { root } from '../../../scripts/repository.ts';
import { isWhole } from '../../effort.ts';
import { lockstep } from '../command.ts';
import { freePort } from '../free-port.ts';
import { startRun, timeoutMillis } from './started.ts';

const home = mkdtempSync(join(tmpdir(), 'lockstep-cluster-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

const start = (...words: readonly string[]) => startRun(home, words);

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

const call = async (...words: string[]) =>
  (await lockstep(['call', 'raft', ...words], home)).stdout;
const data = ['--data', 'disks'];

test.runIf(isWhole)('three servers elect a leader, answer, survive its death and end', async () => {
  const cluster = start('raft', ...data);
  const [, leader] = await cluster.until(/: leads in term \d+ \(process (\d+)\)/);
  await cluster.until(/lockstep call raft --data disks get x/);
  expect(await call(...data, 'put', 'x', '1')).toBe('null\n');
  process.kill(Number(leader), 'SIGKILL');
  expect(await call(...data, 'append', 'x', '2')).toBe('null\n');
  expect(await call(...data, 'get', 'x')).toBe('12\n');
  await cluster.until(/stopped: SIGKILL; restarting/);
  expect(await cluster.end()).toBe(0);
  const [, last] = await cluster.until(/\(process (\d+)\)(?!.*process)/s);
  expect(isAlive(Number(last))).toBe(false);
  expect(readdirSync(join(home, 'disks', 'nodes', 's1')).join()).not.toContain('lock.');
  expect((await lockstep(['call', 'raft', ...data, 'get', 'x'], home)).status).toBe(66);
});

test.runIf(isWhole)(
  'a restarted cluster keeps its data, and leaves no process behind if it is killed',
  async () => {
    const again = start('raft', ...data);
    await again.until(/lockstep call raft/);
    expect(await call(...data, 'get', 'x')).toBe('12\n');
    const second = await lockstep(['run', 'raft', ...data], home);
    expect(second).toMatchObject({
      status: 64,
      stderr: expect.stringContaining('a cluster is already running in'),
    });
    const [, node] = await again.until(/process (\d+)/);
    again.child.kill('SIGKILL');
    const end = performance.now() + timeoutMillis;
    while (isAlive(Number(node)) && performance.now() < end)
      await new Promise((resolve) => setTimeout(resolve, 20));
    expect(isAlive(Number(node))).toBe(false);
  },
);

test.runIf(isWhole)('an operator can tell the leader who shall lead', async () => {
  const cluster = start('raft', '--data', 'orders');
  await cluster.until(/lockstep call raft/);
  const asked = (...words: string[]) => call('--data', 'orders', ...words);
  // On a busy machine others may take over meanwhile.
  for (const next of ['s1', 's2', 's3']) {
    const end = performance.now() + timeoutMillis;
    while (!(await asked()).includes(`${next}: leads`) && performance.now() < end)
      await asked('transfer', next);
    expect(await asked()).toContain(`${next}: leads`);
  }
  expect(await cluster.end()).toBe(0);
});

test.runIf(isWhole)(
  'a call with an invalid operation or for another protocol is a usage error',
  async () => {
    const cluster = start('paxos', '--data', 'checked', '--nodes', '1');
    await cluster.until(/lockstep call paxos/);
    const ask = (protocol: string, ...words: string[]) =>
      lockstep(['call', protocol, '--data', 'checked', ...words], home);
    expect(await ask('paxos', '{"type":"put","key":7,"value":"v"}')).toMatchObject({
      status: 64,
      stderr: expect.stringMatching(/invalid operation: .*key/),
    });
    expect(await ask('raft', 'put', 'x', '1')).toMatchObject({
      status: 64,
      stderr: expect.stringContaining('holds a cluster of paxos, not of raft'),
    });
    expect((await ask(join(root, 'models', 'paxos'), 'get', 'x')).stdout).toBe('null\n');
  },
);

test.runIf(isWhole)(
  'a machine of several keeps its disks, and is refused if it loses them',
  async () => {
    const nodes = ['s1', 'c1', 'c2', 'c3'];
    const ports = await Promise.all(nodes.map(freePort));
    const addresses = nodes.map((node, index) => [node, `127.0.0.1:${ports[index]}`]);
    writeFileSync(join(home, 'nodes.json'), JSON.stringify(Object.fromEntries(addresses)));
    writeFileSync(join(home, 'secret'), 'the secret of this test');
    const part = [
      'raft',
      '--nodes',
      '1',
      '--addresses',
      'nodes.json',
      '--secret',
      'secret',
      '--here',
    ];
    const server = start(...part, 's1', '--data', 'server');
    await server.until(/s1: leads/);
    for (const value of ['one', 'two']) {
      const client = start(...part, 'c1');
      await client.until(/lockstep call raft/);
      // With a new disk the client would repeat a request number, and get the answer to its earlier
      // put.
      expect(await call('put', 'x', value)).toBe('null\n');
      expect(await call('get', 'x')).toBe(`${value}\n`);
      expect(await call()).toContain('s1: is on another machine');
      expect(await client.end()).toBe(0);
    }
    expect(await lockstep(['run', 'raft', '--nodes', '1'], home)).toMatchObject({
      status: 64,
      stderr: expect.stringContaining('a cluster on several machines'),
    });
    expect(await lockstep(['run', ...part, 'c1', '--fresh'], home)).toMatchObject({
      status: 153,
      stderr: expect.stringContaining('this node has lost its data: s1 knows it'),
    });
    await server.until(/s1: refuses c1/);
  },
);

test.runIf(isWhole)('a Dynamo store outlives its run', async () => {
  const words = ['dynamo-store', '--data', 'dynamo'];
  const outputOf = async (operation: object) => {
    const cluster = start(...words);
    await cluster.until(/lockstep call dynamo-store/);
    const { stdout } = await lockstep(['call', ...words, JSON.stringify(operation)], home);
    expect(await cluster.end()).toBe(0);
    return JSON.parse(stdout);
  };
  await outputOf({ type: 'put', key: 'cart', value: 'milk', strong: true });
  expect(await outputOf({ type: 'get', key: 'cart', strong: true })).toMatchObject({
    values: ['milk'],
  });
});

test('disks of another protocol are left alone, and so is a file that is of no cluster', async () => {
  const folder = join(home, 'other');
  const file = join(folder, 'cluster.json');
  const refused = async (text: string) => {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder);
    writeFileSync(file, text);
    const { status, stderr } = await lockstep(['run', 'raft', '--data', 'other'], home);
    expect(status).toBe(64);
    expect(readFileSync(file, 'utf8')).toBe(text);
    return stderr;
  };
  const other = { protocol: 'lamp', cluster: 'x', port: 1, pid: 0, starts: [] };
  expect(await refused(JSON.stringify(other))).toContain('other holds the disks of lamp');
  expect(await refused('[]')).toContain('is not a cluster file');
});

test('a protocol with a node that never crashes cannot restart from stored data', async () => {
  const { status, stderr } = await lockstep(['run', 'chain-replication', '--data', 'x'], home);
  expect([status, existsSync(join(home, 'x'))]).toEqual([64, false]);
  expect(stderr).toContain('assumes that some nodes never crash (master)');
});

test.runIf(isWhole)(
  'a client replaces servers of a running cluster, which keeps its data and its members',
  async () => {
    const where = ['raft-reconfig', '--data', 'members'];
    const cluster = start(...where, '--tick', '25');
    await cluster.until(/s4: is not a member/);
    await cluster.until(/: leads in term/);
    const asked = async (words: string) =>
      (await lockstep(['call', ...where, ...words.split(' ')], home)).stdout;
    for (const words of ['put x 1', 'add s4', 'promote s4', 'remove s1', 'add s5', 'voters s4 s5'])
      expect(await asked(words), words).toBe('null\n');
    expect(await asked('remove s1')).toContain('the operation failed: s1 is not a member');
    await cluster.until(/s[45]: leads in term/);
    expect(await cluster.end()).toBe(0);

    const again = start(...where, '--tick', '25');
    await again.until(/s[45]: leads in term/);
    expect(await asked('members')).toBe('{"voters":["s4","s5"],"learners":[]}\n');
    expect(await asked('get x')).toBe('1\n');
    expect(await again.end()).toBe(0);
  },
);

test.each([
  ['raft --listen', 'raft has no adapter for outside clients'],
  ['http --listen 70000', '--listen takes a port'],
  ['http --listen name:80', '--listen takes a port'],
  ['http --listen --addresses nodes.json', '--listen cannot be combined with --addresses'],
  ['http --listen --origin http://127.0.0.1', 'http has no origin'],
  ['http-cache --origin http://127.0.0.1', '--origin needs --listen'],
  ['http-cache --listen --origin http://127.0.0.1/path', '--origin must be a URL without a path'],
])('run %s is refused', async (words, message) => {
  const { status, stderr } = await lockstep(['run', ...words.split(' ')], home);
  expect([status, stderr]).toEqual([64, expect.stringContaining(message)]);
});

test.runIf(isWhole)(
  '--listen serves on loopback, outlives a killed server, and shares its data with a run without it',
  async () => {
    const where = ['http', '--data', join(home, 'listening'), '--tick', '50'];
    const plain = start(...where);
    await plain.until(/To send requests/);
    expect(await plain.end()).toBe(0);

    const cluster = start(...where, '--listen');
    const [, url = ''] = await cluster.until(
      /curl -i (http:\/\/127\.0\.0\.1:\d+\/resources\/list)\n/,
    );
    expect((await fetch(url, { method: 'POST', body: 'milk' })).status).toBe(201);
    const [, pid] = await cluster.until(/server: runs \(process (\d+)\)/);
    process.kill(Number(pid), 'SIGKILL');
    await cluster.until(new RegExp(`server: runs \\(process (?!${pid}\\))`));
    expect(await (await fetch(url)).json()).toEqual(['milk']);

    const second = start('rate-limiter', '--listen', new URL(url).port);
    await second.until(/the listener cannot start: .*EADDRINUSE/);
    expect(await cluster.end()).toBe(0);

    const again = start(...where);
    await again.until(/To send requests/);
    const { stdout } = await lockstep(
      ['call', ...where.slice(0, 3), '{"method":"GET","path":"list"}'],
      home,
    );
    expect(stdout).toContain('milk');
    expect(await again.end()).toBe(0);
  },
);
