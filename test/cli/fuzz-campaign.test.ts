/** Campaigns of `lockstep fuzz`: shards, their merged report, and signals. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { isNightly } from '../effort.ts';
import { OwnFolder } from './own-folder.ts';

let own: OwnFolder;
beforeEach(() => {
  own = new OwnFolder();
});
afterEach(() => own.remove());

const common = ['fuzz', 'tally', '--corpus', 'kept', '--json'];
const fuzz = async (flags: string) =>
  JSON.parse((await own.run(...common, ...flags.split(' '))).stdout);
const shard = (index: number, seed = 1) =>
  fuzz(`--seed ${seed} --shard ${index}/2 --jobs 1 --events 1500`);
const files = (): string[] =>
  existsSync(join(own.path, 'kept')) ? readdirSync(join(own.path, 'kept')) : [];

test('shards in one folder merge into one report, which is unknown while one is missing', async () => {
  await own.run('new', 'tally', '--no-spec');
  const first = await shard(1);
  expect(await fuzz('--merge')).toMatchObject({
    verdict: 'unknown',
    shortfalls: ['shard 2/2 has no result with seed 1'],
  });
  const second = await shard(2);
  const merged = await fuzz('--merge');
  expect(merged).toMatchObject({ verdict: 'ok', shards: 2, events: first.events + second.events });
  expect(merged.states).toBeGreaterThanOrEqual(Math.max(first.states, second.states));
  expect(merged.states).toBeLessThan(first.states + second.states);
  const later = await shard(2, 2);
  expect(await fuzz('--merge')).toMatchObject({ verdict: 'unknown', events: later.events });
  expect(files()).toHaveLength(2);
});

test('a result for earlier code is left out, even if it has the same seed', async () => {
  await own.run('new', 'tally', '--no-spec');
  await shard(2);
  own.change('tally/tally.ts', 'export ', '// A later version.\nexport ');
  const later = await shard(1);
  expect(await fuzz('--merge')).toMatchObject({
    verdict: 'unknown',
    events: later.events,
    shortfalls: ['shard 2/2 ran another version of the code'],
  });
});

test('shards make different runs, and the violation of one is that of the campaign', async () => {
  await own.create('tally', ['tally.ts', 'id !== total + 1', 'id > total + 1']);
  const flags = '--seed 1 --jobs 1 --seconds 600 --shard';
  const first = await fuzz(`${flags} 1/2 --corpus other`);
  const second = await fuzz(`${flags} 2/2`);
  expect([first.events, first.operations]).not.toEqual([second.events, second.operations]);
  expect(await fuzz('--merge')).toMatchObject({ exitCode: 12, failure: second.failure });
});

test.runIf(isNightly && process.platform !== 'win32')(
  'the corpus is saved during a search, and at SIGTERM with the result',
  async () => {
    await own.run('new', 'tally', '--no-spec');
    const words = [join(root, 'bin', 'lockstep.js'), ...common, '--seconds', '600', '--jobs', '1'];
    const child = spawn(process.execPath, words, { cwd: own.path, timeout: 100_000 });
    const closed = once(child, 'close');
    const output = Promise.all([child.stdout.toArray(), child.stderr.toArray()]);
    while (files().length === 0 && child.exitCode === null) await setTimeout(200);
    const early = await fuzz('--merge');
    expect(early).toMatchObject({ verdict: 'unknown', shortfalls: ['shard 1/1 did not finish'] });
    child.kill('SIGTERM');
    await closed;
    const [stdout, stderr] = await output;
    const result = JSON.parse(stdout.join(''));
    expect([result.verdict, child.exitCode, stderr]).toEqual(['unknown', 130, []]);
    expect(result.events).toBeGreaterThan(early.events);
    expect([(await fuzz('--merge')).events, files().length]).toEqual([result.events, 1]);
  },
  120_000,
);
