/** Code outside a host does not repeat a synchronous effect in every run. */
import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Env } from '../../concurrent/concurrent.ts';
import { temporaryFolder } from '../runtime/temporary-folder.ts';
import { check, summary } from './support.ts';

let outbox = '';
let temporary = '';
beforeEach(() => {
  const folder = temporaryFolder();
  [outbox, temporary] = [join(folder, 'outbox'), join(folder, 'tmp')];
  mkdirSync(`${temporary}-real`);
  symlinkSync(`${temporary}-real`, temporary);
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, temporary);
});
afterEach(() => vi.unstubAllEnvs());

const send = (file = outbox) => appendFileSync(file, 'x');

async function verdictOf(effectOf: (env: Env) => () => unknown): Promise<string> {
  function create(env: Env) {
    const effect = effectOf(env);
    return { act: () => env.work().then(effect) };
  }
  return summary(await check({ create, calls: { act: {} }, atEnd: () => true, runs: 50 }));
}

test.each([
  ['appends to a file', () => send()],
  [
    'replaces a file',
    () => [send(join(temporary, 'new')), renameSync(join(temporary, 'new'), outbox)],
  ],
  ['runs a program', () => execFileSync('sh', ['-c', 'printf x >> "$0"', outbox])],
])('a call that %s does so in one run only', async (_, effect) => {
  expect(await verdictOf(() => effect)).toMatch(
    /^\[unknown] .* at repeated-effects\.test\.ts:\d+ is real/,
  );
  expect(readFileSync(outbox, 'utf8')).toMatch(/^x{1,20}$/);
});

test('a call that makes ever new folders is stopped', async () => {
  let count = 0;
  const make = () => [1, 2, 3].map(() => mkdirSync(`${outbox}/${count++}`, { recursive: true }));
  expect(await verdictOf(() => make)).toMatch(/^\[unknown] .* is real/);
  expect(readdirSync(outbox)).toHaveLength(100);
});

let cachedCount = 0;
test.each<[string, (env: Env) => () => unknown]>([
  ['in the temporary folder', () => () => send(join(temporary, 'log'))],
  ['that is wrapped as real', (env) => env.wrap('mail', async () => send(), { real: true })],
  ['that fills a cache', () => () => cachedCount < 40 && send(outbox + cachedCount++)],
  [
    'in the real place of the temporary folder',
    () => () => send(join(realpathSync(temporary), 'log')),
  ],
  [
    'of create, if the calls only read',
    () => {
      writeFileSync(outbox, '');
      return () => readFileSync(outbox).length;
    },
  ],
])('an effect %s passes', async (_, effectOf) => {
  expect(await verdictOf(effectOf)).toBe('[ok]');
});
