/** Users' code that never returns is stopped, and a worker process ends with its parent. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { isNightly } from '../effort.ts';
import { OwnFolder } from './own-folder.ts';

let own: OwnFolder;
beforeEach(async () => {
  own = new OwnFolder();
  await own.run('new', 'counter');
});
afterEach(() => own.remove());

const bin = join(root, 'bin/lockstep.js');
const lockstep = (...words: string[]) =>
  spawnSync(process.execPath, [bin, ...words], {
    cwd: own.path,
    encoding: 'utf8',
    env: { ...process.env, NODE_OPTIONS: '--max-old-space-size=600' },
    timeout: 250_000,
  });

const guard = '  if (id !== total + 1) return undefined;';
const allocating = 'for (const all = []; ; ) all.push(new Array(1000).fill(0.5));';
const inAdd = (loop: string) =>
  own.change('counter/counter.ts', guard, `  if (id === 2) ${loop}\n${guard}`);

function reportPattern(why: string): RegExp {
  const report = `server: the program did not return${why}.* at \\S+counter.ts:39:.*deliver Add`;
  return new RegExp(report.replaceAll(' ', '\\s+'), 's');
}

function expectStopped(why: string): void {
  const pattern = reportPattern(why);
  const found = lockstep('replay', 'counter', '--no-shrink');
  expect([found.status, found.stdout]).toEqual([12, expect.stringMatching(pattern)]);
  const [, , ...saved] = found.stdout.trimEnd().split('\n').at(-1)!.split(' ');
  const again = lockstep(...saved, '--no-shrink');
  expect([again.status, again.stdout]).toEqual([12, expect.stringMatching(pattern)]);
}

test('a handler that fills the memory is reported with its node, line and run', () => {
  inAdd(allocating);
  expectStopped(', and was filling the memory');
});

test.runIf(isNightly)('an endless loop in a handler is reported in the same way', () => {
  inAdd('while (true) total += 0;');
  expectStopped(' within 4 seconds');
});

test.runIf(isNightly).each(['fuzz', 'verify'])('%s stops such a handler too', (command) => {
  inAdd(allocating);
  const { status, stdout } = lockstep(command, 'counter');
  const pattern = reportPattern(', and was filling the memory');
  expect([status, stdout]).toEqual([12, expect.stringMatching(pattern)]);
});

test.runIf(isNightly)('study stops such a handler, and writes its page', () => {
  inAdd(allocating);
  const { status, stdout } = lockstep('study', 'counter');
  expect([status, stdout]).toEqual([0, expect.stringContaining('counter.html')]);
});

test.each([
  ['a workload', 'world, 3', `(() => { ${allocating} })(), 3`],
  ['`settled`', 'replay: {', `replay: { settled() { ${allocating} },`],
  ['a condition', 'replay: {', `condition: { name: 'c', judge() { ${allocating} } }, replay: {`],
  ['`mayCrash`', 'replay: {', `replay: { mayCrash() { ${allocating} },`],
])('%s that does not return is a mistake in the model, with its line', (_, text, endless) => {
  own.change('counter/model.ts', text, endless);
  const { status, stderr } = lockstep('replay', 'counter');
  expect([status, stderr]).toEqual([64, expect.stringMatching(/model.ts:\d+.*did not return/s)]);
});

test.runIf(process.platform === 'linux')('a busy worker ends with its parent', async () => {
  const words = [bin, 'replay', 'counter', '--histories', '100000000'];
  const parent = spawn(process.execPath, words, { cwd: own.path, stdio: 'ignore', detached: true });
  // The worker is in the process group of its parent.
  const group = () =>
    execFileSync('ps', ['-e', '-o', 'pgid=,stat=,time=,args='], { encoding: 'utf8' })
      .split('\n')
      .filter((line) => new RegExp(`^\\s*${parent.pid} +[^Z ]`).test(line));
  try {
    // A worker that is still loading would notice by itself.
    const isBusy = (line: string) => /part-process/.test(line) && !/ 00:00:0[01] /.test(line);
    await expect.poll(() => group().some(isBusy), { interval: 200 }).toBe(true);
    parent.kill('SIGKILL');
    await expect.poll(group, { interval: 200 }).toEqual([]);
  } finally {
    if (group().length > 0) process.kill(-parent.pid!, 'SIGKILL');
  }
});
