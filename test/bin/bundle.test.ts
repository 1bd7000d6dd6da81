import { isAscii } from 'node:buffer';
import { spawnSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fingerprint } from '../../bin/bundle.js';
import { root } from '../../scripts/repository.ts';
import { isWhole } from '../effort.ts';

let home = '';
let file = '';
beforeAll(() => {
  home = mkdtempSync(join(tmpdir(), 'lockstep-bundle-'));
  mkdirSync(join(home, 'harness', 'tla'), { recursive: true });
  file = join(home, 'harness', 'tla', 'engine.ts');
  writeFileSync(file, 'export const a = 1;\n');
});
afterAll(() => rmSync(home, { recursive: true }));

test('a bundle is used again while no source changes', () => {
  expect(fingerprint(home)).toBe(fingerprint(home));
});

test('a bundle is stale when a source is written, although its size and its time are those of before', async () => {
  const before = fingerprint(home);
  const { atimeMs, mtimeMs } = statSync(file);
  // Clocks of file systems are coarse: what is written in the same tick has the same time.
  await new Promise((resolve) => setTimeout(resolve, 20));
  writeFileSync(file, 'export const a = 2;\n');
  utimesSync(file, atimeMs / 1000, mtimeMs / 1000);
  expect(fingerprint(home)).not.toBe(before);
});

test('a bundle is stale when a source is added, renamed or taken away', () => {
  const before = fingerprint(home);
  const added = join(home, 'harness', 'tla', 'more.ts');
  writeFileSync(added, '');
  const more = fingerprint(home);
  expect(more).not.toBe(before);
  rmSync(added);
  writeFileSync(join(home, 'harness', 'tla', 'other.ts'), '');
  expect(fingerprint(home)).not.toBe(more);
});

test('what was compiled for a verb is kept, and taken the next time', () => {
  const code = join(root, 'node_modules/.cache/lockstep', fingerprint(root), 'repl.code');
  const written = [1, 2].map(() => {
    spawnSync(process.execPath, [join(root, 'bin/lockstep.js'), 'repl', '--help']);
    return statSync(code).mtimeMs;
  });
  expect(written[1]).toBe(written[0]);
});

test('the one script is ASCII, as its reader takes it to be', () => {
  const folder = join(root, 'node_modules/.cache/lockstep', fingerprint(root));
  spawnSync(process.execPath, [join(root, 'bin/lockstep.js'), 'repl', '--help']);
  expect(isAscii(readFileSync(join(folder, 'lockstep.cjs')))).toBe(true);
});

test('a specification is checked by a program without the models', () => {
  const check = ['check', join(root, 'bench/tla/Leaders.tla'), '--states', '1'];
  spawnSync(process.execPath, [join(root, 'bin/lockstep.js'), ...check]);
  const cache = join(root, 'node_modules/.cache/lockstep-check', fingerprint(root, 'check'));
  const text = readFileSync(join(cache, 'check.cjs'), 'latin1');
  expect(text).toContain('// harness/tla/engine.ts');
  expect(text).not.toContain('// models/');
});

test('a history is judged by a program without the TLA+ engine', () => {
  const events = ['invoke', 'ok'].map((type) => `{:type :${type}, :process 0, :f :read, :value 1}`);
  const judge = [join(root, 'bin/lockstep.js'), 'judge', '-', '--object', 'register'];
  expect(spawnSync(process.execPath, judge, { input: events.join('\n') }).status).toBe(12);
  const cache = join(root, 'node_modules/.cache/lockstep-judge', fingerprint(root, 'judge'));
  expect(readFileSync(join(cache, 'judge.cjs'), 'latin1')).not.toContain(
    '// harness/tla/engine.ts',
  );
});

test.runIf(isWhole)('code is changed and marked by the program that is one script, too', () => {
  const lockstep = (...args: string[]) => {
    const { stdout } = spawnSync(process.execPath, [join(root, 'bin/lockstep.js'), ...args]);
    return JSON.parse(stdout.toString());
  };
  const one = ['--automatic', '--side', 'code', '--budget', '1', '--json'];
  expect(lockstep('mutants', 'paxos-commit', ...one).mutants).toHaveLength(1);
  const marked = lockstep('replay', 'paxos-commit', '--histories', '1', '--coverage', '--json');
  expect(marked.coverage.code.taken).toBeGreaterThan(0);
});
