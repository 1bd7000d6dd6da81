import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { isWhole } from '../effort.ts';
import { lockstep } from './command.ts';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-cli-'));
});
afterAll(() => rmSync(folder, { recursive: true }));

const lamp = join(root, 'test/cli/tlc/recorded/specs/Lamp.tla');
const lampConfig = lamp.replace('.tla', 'Ok.cfg');

describe('arguments that mean nothing', () => {
  test.each([
    [[], 64],
    [['fly'], 64],
    [['verify', '--seed', '-1'], 64],
    [['verify', '--seed', '1e99'], 64],
    [['replay'], 64],
    [['replay', 'a', 'b'], 64],
    [['check', '--frobnicate', 'x'], 64],
    [['check', '../../etc/passwd'], 64],
    [['verify', '__proto__'], 64],
    [['check', 'two-phase-commit', '--states', '5'], 64],
    [['check', 'two-phase-commit', '--no-deadlock'], 64],
    [['replay', 'two-phase-commit', '--hide', 'log'], 64],
    [['replay', 'two-phase-commit', '--token', '[]', '--seed', '1'], 64],
    [['drive', 'nowhere'], 64],
    [['refine', '\u001b[2J'], 64],
    [['check', 'nowhere.tla'], 66],
    [['judge', 'nowhere.json', '--object', 'kv'], 66],
    [['judge', 'package.json', '--object', 'kv'], 64],
    [['judge', 'package.json', '--object', 'toString'], 64],
  ])('%j is refused', async (args, status) => {
    const run = await lockstep(args);
    expect(run.status).toBe(status);
    expect(run.stdout).toBe('');
    expect(run.stderr).not.toBe('');
    expect(run.stderr).not.toContain('\u001b');
    expect(run.stderr).not.toMatch(/^\s+at /m);
  });

  test('with --json a refusal is one JSON object, and nothing else', async () => {
    for (const args of [['fly'], ['check', 'nowhere.tla'], ['verify', 'nowhere']]) {
      const { status, stdout, stderr } = await lockstep([...args, '--json']);
      expect(JSON.parse(stdout)).toMatchObject({ verdict: 'unknown', exitCode: status });
      expect(stdout.trimEnd().split('\n')).toHaveLength(1);
      expect(stderr).toBe('');
    }
  });
});

test('--help leads with four commands, and then groups all by task, with an example', async () => {
  const { status, stdout } = await lockstep(['--help']);
  expect(status).toBe(0);
  const [start = '', rest = ''] = stdout.split('Options:');
  expect(start.match(/(?<=\$ lockstep )\w+/g)).toEqual(['verify', 'tlc', 'study', 'new']);
  const groups = [...rest.matchAll(/^(\S.*):\n {2}\$ lockstep (\S+).*\n((?: .*\n)+)/gm)].map(
    ([, title, example, rows = '']) => [title, example, rows.match(/(?<=^ {2})\S+/gm)?.join(' ')],
  );
  expect(groups).toEqual([
    ['Verify a protocol', 'verify', 'list verify analyze new'],
    ['Run one part of verify', 'replay', 'replay fuzz refine drive soak mutants'],
    ['Check a TLA+ specification', 'check', 'check tlc translate repl lsp'],
    ['Study', 'study', 'study'],
    ['Run a cluster', 'run', 'run call test-drive'],
    ['Test a service', 'race', 'race'],
    ['Check logs or a history', 'judge', 'validate judge'],
  ]);
});

describe('tlc', () => {
  const run = ['tlc', lamp, '--config', lampConfig, '--no-compare'];

  test('without Java it says so, and does not pass', async () => {
    vi.stubEnv('PATH', folder);
    vi.stubEnv('JAVA_HOME', undefined);
    const { status, stdout, stderr } = await lockstep(run);
    vi.unstubAllEnvs();
    expect(status).toBe(69);
    expect(stdout).toBe('');
    expect(stderr).toContain('Java was not found');
  });

  test('with a jar that is not there it says so, and does not pass', async () => {
    const java = join(folder, 'java');
    writeFileSync(java, '#!/bin/sh\nexit 0\n', { mode: 0o755 });
    const jar = join(folder, 'nowhere.jar');
    const { status, stderr } = await lockstep([...run, '--java', java, '--jar', jar]);
    expect(status).toBe(66);
    expect(stderr).toContain('nowhere.jar');
  });

  test('a Java that says nothing has not agreed', async () => {
    const java = join(folder, 'java');
    writeFileSync(java, '#!/bin/sh\nexit 0\n', { mode: 0o755 });
    const jar = join(folder, 'fake.jar');
    writeFileSync(jar, 'not a jar');
    const { status, stdout, stderr } = await lockstep([...run, '--java', java, '--jar', jar]);
    expect(stderr).toContain('warning');
    expect(stdout).toContain('[unknown]');
    expect(status).toBe(2);
    expect(stdout.trimEnd().split('\n').at(-1)).toMatch(/^npx lockstep tlc .*LampOk\.cfg/);
  });
});

describe('judge', () => {
  function judged(history: unknown, ...args: string[]) {
    const file = join(folder, 'history.json');
    writeFileSync(file, JSON.stringify(history));
    return lockstep(['judge', file, '--object', 'register', ...args]);
  }
  const operation = (process: string, input: object, invoke: number, output: unknown) => {
    return { process, input, invoke, return: invoke + 1, outcome: 'ok', output };
  };
  const write = operation('a', { type: 'write', value: 1 }, 1, null);

  test('a history of the object is ok', async () => {
    const { status, stdout } = await judged([write, operation('b', { type: 'read' }, 3, 1)]);
    expect(status).toBe(0);
    expect(stdout).toMatch(/\n\[ok\] 2 operations on a register in [\d.]+ s\n$/);
  });

  test('a non-linearizable history is a violation, explained, with the command that reproduces it', async () => {
    const { status, stdout } = await judged([write, operation('b', { type: 'read' }, 3, null)]);
    expect(status).toBe(12);
    expect(stdout).toContain('[violation]');
    expect(stdout.trimEnd().split('\n').at(-1)).toMatch(
      /^npx lockstep judge .* --object register$/,
    );
  });

  test("an object of one's own is a TypeScript file", async () => {
    const own = join(folder, 'last.ts');
    const text = `import type { Any } from './nowhere.ts';
      type Input = { readonly type: 'read' } | { readonly type: 'write'; readonly value: number };
      export const object = { name: 'last', initial: 0, key: String, describe: JSON.stringify,
        apply: (state: number, input: Input) =>
          [input.type === 'read' ? { state, output: state } : { state: input.value, output: null }] };`;
    writeFileSync(own, text);
    const read = (output: number) => operation('b', { type: 'read' }, 3, output);
    expect((await judged([write, read(1)], '--object', own)).status).toBe(0);
    expect((await judged([write, read(0)], '--object', own)).status).toBe(12);
  });

  test('a history in which nothing happened, as far as is known, is evidence of nothing', async () => {
    const { output: _, ...failed } = { ...write, outcome: 'fail' };
    const { status, stdout } = await judged([failed], '--json');
    expect(status).toBe(3);
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'vacuous', operations: 1 });
  });

  test('an operation that the object does not have is refused', async () => {
    const { status, stderr } = await judged([operation('a', { type: 'pop' }, 1, null)]);
    expect([status, stderr]).toEqual([
      64,
      expect.stringContaining('operation 0: there is no operation "pop"'),
    ]);
  });

  test('a module of TLA+ is an object, and a violation is drawn', async () => {
    const file = join(folder, 'queue.ndjson');
    const picture = join(folder, 'queue.html');
    const enqueue = operation('a', { type: 'enqueue', value: 1 }, 1, null);
    const lines = [enqueue, operation('b', { type: 'dequeue' }, 3, null)];
    writeFileSync(file, lines.map((line) => JSON.stringify(line)).join('\n'));
    const object = join(root, 'specs', 'lib', 'objects', 'Queue.tla');
    const run = await lockstep(['judge', file, '--object', object, '--html', picture, '--json']);
    expect(run.status).toBe(12);
    expect(JSON.parse(run.stdout)).toMatchObject({
      verdict: 'violation',
      exitCode: 12,
      object: 'Queue',
      weakestViolated: 'linearizable',
      witness: { operations: [0, 1] },
    });
    expect(readFileSync(picture, 'utf8')).toContain('<title>Queue: not linearizable</title>');
  });

  test('a level of registers is checked, explained and drawn as well', async () => {
    const picture = join(folder, 'causal.html');
    const again = { type: 'write', value: 2 };
    const history = [
      write,
      operation('a', again, 3, null),
      operation('b', { type: 'read' }, 5, 2),
      operation('b', { type: 'read' }, 7, 1),
    ];
    const level = ['--level', 'causal-memory', '--html', picture, '--json'];
    const { status, stdout } = await judged(history, ...level);
    expect(status).toBe(12);
    const { witness, ...data } = JSON.parse(stdout);
    expect(data).toMatchObject({ verdict: 'violation', exitCode: 12, level: 'causal-memory' });
    expect(witness.operations.length).toBeGreaterThan(1);
    expect(witness.words).toContain('a contradiction');
    expect(readFileSync(picture, 'utf8')).toContain(`<title>${witness.level} is violated</title>`);
  });
});

test.runIf(isWhole)('Ctrl-C ends a search, which says how far it came', async () => {
  const endless =
    'VARIABLE x\nInit == x = 0 /\\ PrintT("begun")\nNext == x\' = (x + 1) % 999999999';
  writeFileSync(
    join(folder, 'On.tla'),
    `---- MODULE On ----\nEXTENDS Naturals, TLC\n${endless}\n====\n`,
  );
  const program = [join(root, 'bin', 'lockstep.js'), 'check', 'On.tla'];
  const child = spawn(process.execPath, program, { cwd: folder });
  let said = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    if (said === '') child.kill('SIGINT');
    said += text;
  });
  const [status] = await once(child, 'close');
  expect(status).toBe(130);
  expect(said).toMatch(/\[unknown\].* distinct [\s\S]*\n {2}interrupted: the counts show how far/);
});

test.runIf(isWhole)('a run whose output pipe is closed fails', async () => {
  const ticks = "VARIABLE x\nInit == x = 0\nNext == x < 9999 /\\ x' = x + 1 /\\ PrintT(x)";
  writeFileSync(
    join(folder, 'Tick.tla'),
    `---- MODULE Tick ----\nEXTENDS Naturals, TLC\n${ticks}\n====\n`,
  );
  const command = `"${process.execPath}" "${join(root, 'bin', 'lockstep.js')}" check Tick.tla | head -1; echo "\${PIPESTATUS[0]}"`;
  const { stdout } = spawnSync('bash', ['-c', command], { cwd: folder, encoding: 'utf8' });
  expect(stdout.trim().split('\n').at(-1)).toBe('153');
});
