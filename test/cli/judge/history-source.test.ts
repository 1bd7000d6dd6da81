/**
 * `judge` reads histories as they are stored: several files, folders, pipes, Porcupine's
 * operations, and very large files.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { root } from '../../../scripts/repository.ts';
import { isWhole } from '../../effort.ts';
import { lockstep } from '../command.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-sources-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, lines: readonly (string | object)[]): string {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  const texts = lines.map((line) => (typeof line === 'string' ? line : JSON.stringify(line)));
  writeFileSync(join(folder, name), texts.map((text) => `${text}\n`).join(''));
  return name;
}

const judge = (...args: string[]) => lockstep(['judge', ...args], folder);
const ok = (process: string, input: object, invoke: number, output: unknown = null) => ({
  process,
  input,
  invoke,
  return: invoke + 1,
  outcome: 'ok',
  output,
});
const put = (value: number) => ({ type: 'put', key: 'k', value });
const get = { type: 'get', key: 'k' };
const pair = (process: number, f: string, value: string, result = value, more = '') => [
  `{:type :invoke, :process ${process}, :f :${f}, :value ${value}${more}}`,
  `{:type :ok, :process ${process}, :f :${f}, :value ${result}${more}}`,
];

describe('several files', () => {
  const writer = write('clients/writer.ndjson', [ok('w', put(7), 0), ok('w', put(8), 10)]);
  const reader = write('clients/reader.ndjson', [ok('r', get, 20, 7)]);
  write('clients/idle.ndjson', ['# no operations']);

  test.each([[[writer, reader]], [['clients']]])('%j is one history', async (files) => {
    const { status, stdout } = await judge(...files, '--object', 'kv');
    expect(status).toBe(12);
    expect(stdout).toContain('clients/writer.ndjson:2');
    expect(stdout).toContain('clients/reader.ndjson:1');
  });

  test('timestamps beyond 2^53 have one origin for all files', async () => {
    const at = (line: object, time: number) =>
      JSON.stringify(line).replace(
        /"invoke":\d+,"return":\d+/,
        `"invoke":17000000000000000${time}1,"return":17000000000000000${time}3`,
      );
    const late = write('late.ndjson', [at(ok('r', get, 0), 5)]);
    const early = write('early.ndjson', [at(ok('w', put(1), 0), 1)]);
    expect((await judge(late, early, '--object', 'kv')).status).toBe(12);
  });

  test('an error names its file and line', async () => {
    const bad = write('bad.ndjson', [ok('b', get, 30), { process: 'b' }]);
    const { stderr } = await judge(writer, bad, '--object', 'kv');
    expect(stderr).toContain('bad.ndjson:2: input is missing');
  });

  test('events are merged by time, and a tie between files is refused', async () => {
    const timed = (lines: string[], from: number) =>
      lines.map((line, at) => line.replace('{', `{:time ${from + at}, `));
    const first = write('first.edn', timed(pair(0, 'write', '4'), 10));
    const run = (from: number) =>
      judge(
        first,
        write('second.edn', timed(pair(1, 'read', 'nil'), from)),
        '--object',
        'register',
      );
    // A read before the only write is linearizable, and observes nothing.
    expect((await run(0)).status).toBe(3);
    expect((await run(20)).status).toBe(12);
    expect((await run(11)).stderr).toContain('the same :time as an event of another file');
  });

  test('mixed formats are refused', async () => {
    const { stderr } = await judge(
      writer,
      write('other.edn', pair(0, 'read', 'nil')),
      '--object',
      'kv',
    );
    expect(stderr).toContain('must have one format');
  });
});

test('a store folder stands for its history.edn, and a hint names the objects that fit', async () => {
  write('store/latest/history.edn', [...pair(0, 'write', '1'), ...pair(0, 'cas', '[1 2]')]);
  write('store/latest/history.txt', ['not read']);
  expect((await judge('store', '--object', 'cas-register')).status).toBe(0);
  expect((await judge('store/latest')).stderr).toContain('write, cas: cas-register, kv\n');
  write('binary/test.jepsen', []);
  const { status, stderr } = await judge('binary');
  expect(status).toBe(66);
  expect(stderr).toContain('test.jepsen is a binary format');
});

test("Porcupine's operations may share a ClientId, and may never return", async () => {
  const one = (input: object, call: number, end: string, output: unknown = null) =>
    `{"ClientId":0,"Input":${JSON.stringify(input)},"Call":${call},"Output":${output},"Return":${end}}`;
  const lines = [one(put(1), 0, '9223372036854775807'), one(get, 2, '9'), one(get, 3, '8', 1)];
  expect((await judge(write('go.json', lines), '--object', 'kv')).status).toBe(0);
  const stale = write('go-stale.json', [...lines, one(get, 10, '11')]);
  expect((await judge(stale, '--object', 'kv')).status).toBe(12);
});

test('ndjson has transactions, errors and nodes, and converts to EDN and back', async () => {
  const txn = (...accesses: unknown[]) => ({ type: 'txn', accesses });
  const append = ['append', 1, 5];
  const file = write('txn.ndjson', [
    ok('1', txn(['r', 1, null]), 10, [['r', 1, [5]]]),
    { ...ok('0', txn(append), 0), outcome: 'fail', output: undefined, error: '40001', node: 'n1' },
  ]);
  const anomalies = async (name: string) =>
    JSON.parse((await judge(name, '--json')).stdout).anomalies;
  const edn = write('txn.edn', [(await judge(file, '--convert', 'jepsen-edn')).stdout]);
  const again = write('again.ndjson', [(await judge(edn, '--convert', 'ndjson')).stdout]);
  for (const name of [file, edn, again]) expect(await anomalies(name)).toEqual(['G1a']);
});

describe("Maelstrom's workloads", () => {
  const sent = [...pair(0, 'broadcast', '5'), ...pair(1, 'read', 'nil', '[]')];
  const final = (result: string) => pair(0, 'read', 'nil', result, ', :final? true');

  test('a late message satisfies eventual consistency, and a lost one does not', async () => {
    const late = write('late.edn', [...sent, ...final('[5]')]);
    expect((await judge(late, '--object', 'set')).stdout).toContain('satisfies --level eventual');
    expect(await judge(late, '--object', 'set', '--level', 'eventual')).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('0 lost, 1 visible only after a delay'),
    });
    const lost = write('lost.edn', [...sent, ...final('[]')]);
    expect((await judge(lost, '--object', 'set', '--level', 'eventual')).status).toBe(12);
  });

  test('a repeated identifier is a violation', async () => {
    const ids = (last: string) =>
      write('ids.edn', [
        ...pair(0, 'generate', 'nil', '["a" 1]'),
        ...pair(1, 'generate', 'nil', last),
      ]);
    expect((await judge(ids('["a" 2]'), '--object', 'unique-ids')).status).toBe(0);
    expect((await judge(ids('["a" 1]'), '--object', 'unique-ids')).status).toBe(12);
  });

  test.each([[[]], [['--object', 'log']]])('kafka is refused by name, with %j', async (flags) => {
    const file = write('kafka.edn', pair(0, 'send', '[[:send "t" 9]]'));
    expect((await judge(file, ...flags)).stderr).toContain('kafka workload');
  });
});

describe('large files', () => {
  const writes = (count: number) =>
    Array.from({ length: count }, (_, value) => pair(0, 'write', `${value}`).join('\n'));

  test('a file of several pieces keeps its line numbers', async () => {
    const lines = writes(12_000);
    const stale = write('long.edn', [...lines, ...pair(1, 'read', 'nil', '3')]);
    expect((await judge(stale, '--object', 'register')).stdout).toContain('line 24002');
    const cut = write('cut.edn', [...lines, '{:type :invoke, :pro']);
    expect((await judge(cut, '--object', 'register')).stderr).toContain('cut.edn:24001: {');
  });

  const command = (args: string[], input = '', flags: string[] = []) =>
    spawnSync(process.execPath, [...flags, join(root, 'bin/lockstep.js'), 'judge', ...args], {
      cwd: folder,
      encoding: 'utf8',
      input,
    });

  test.runIf(isWhole)('- reads standard input', () => {
    const input = pair(0, 'read', 'nil', '3').join('\n');
    expect(command(['-', '--object', 'register'], input).status).toBe(12);
  });

  test.runIf(isWhole)('a full heap gives one line and exit code 153', () => {
    const args = [write('huge.edn', writes(300_000)), '--object', 'register'];
    const { status, stderr } = command(args, '', ['--max-old-space-size=40']);
    expect(stderr).toMatch(/^lockstep: out of memory: the heap of \d+ MB is full .*\n$/);
    expect(status).toBe(153);
  });
});
