/** `unknown` and `vacuous` come with a reason code, in the report and in `--json`. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { checkConcurrent, type Options } from '../../concurrent/concurrent.ts';
import { type ReasonCode, reasonLine } from '../../harness/reasons.ts';
import { OwnFolder } from './own-folder.ts';

const own = new OwnFolder();
afterAll(() => own.remove());

const counting = (name: string, init: string): string =>
  `---- MODULE ${name} ----\nEXTENDS Naturals\nVARIABLE x\nInit == ${init}\nNext == x' = x + 1\n====\n`;

beforeAll(async () => {
  await own.create('tally');
  writeFileSync(join(own.path, 'Endless.tla'), counting('Endless', 'x = 0'));
  writeFileSync(join(own.path, 'Empty.tla'), counting('Empty', 'x \\in {}'));
});

test.each<[ReasonCode, string]>([
  ['search-limit', 'check Endless.tla --states 10'],
  ['holds-vacuously', 'check Empty.tla'],
  ['too-little-evidence', 'replay tally --histories 1'],
  ['events-skipped', 'replay tally --token []'],
])('%s is the reason of %s', async (reasonCode, line) => {
  const words = line.split(' ');
  expect((await own.run(...words)).stdout).toContain(`\n${reasonLine(reasonCode)}\n`);
  expect(JSON.parse((await own.run(...words, '--json')).stdout)).toMatchObject({ reasonCode });
});

test('a command that fails has a code, and one that passes has none', async () => {
  const jsonOf = async (name: string) =>
    JSON.parse((await own.run('check', name, '--json')).stdout);
  expect(await jsonOf('Missing.tla')).toMatchObject({ reasonCode: 'no-result' });
  expect(await jsonOf('tally')).not.toHaveProperty('reasonCode');
});

const never = (): Promise<never> => new Promise(() => {});

test.each<[ReasonCode, Partial<Options<{ act(): unknown }>>]>([
  ['no-overlap', { clients: 1 }],
  ['never-reached', { sometimes: { impossible: () => false } }],
  ['create-hangs', { create: never }],
  ['cleanup-failed', { cleanup: never }],
])('%s ends the report of an async test', async (reasonCode, options) => {
  const result = await checkConcurrent<{ act(): unknown }>({
    create: (env) => ({ act: () => env.work() }),
    calls: { act: {} },
    runs: 20,
    ...options,
  });
  expect(result.reasonCode).toBe(reasonCode);
  expect(result.story?.split('\n').at(-1)).toBe(reasonLine(reasonCode));
});
