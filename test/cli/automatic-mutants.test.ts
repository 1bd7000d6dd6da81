/** Automatic mutants of a user's protocol, from the command line. */
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { mutateModel } from '../../harness/parts.ts';
import { locateModel } from '../../scripts/models/located-model.ts';
import { isNightly, isWhole } from '../effort.ts';
import { OwnFolder } from './own-folder.ts';

let own: OwnFolder;
beforeEach(() => {
  own = new OwnFolder();
});
afterEach(() => own.remove());

const withoutTimes = (text: string) =>
  JSON.parse(text, (name, value) => (name === 'seconds' ? undefined : value));
const automatic = async (...flags: string[]) =>
  withoutTimes((await own.run('mutants', 'tally', '--automatic', '--json', ...flags)).stdout);
const defining = (text: string) => ['Tally.tla', 'Init ==', `${text}\nInit ==`] as const;

test('a mutant of a definition that no configuration uses says so', async () => {
  await own.create('tally', defining('Spare == total + 5'));
  const { mutants } = await automatic('--only', 'Spare: + => -');
  expect(mutants).toMatchObject([
    { status: 'survived', reason: 'no configuration that is tried uses this definition' },
  ]);
});

test('--only that matches no mutant is an error, since nothing would be checked', async () => {
  await own.create('tally');
  const { exitCode, error } = await automatic('--only', 'Misspelt');
  expect(exitCode).toBe(64);
  expect(error).toContain('has no mutant whose key contains "Misspelt"');
});

test('a mutant of the specification that recurses without end is killed', async () => {
  await own.create(
    'tally',
    defining('RECURSIVE Same(_)\nSame(n) == IF n = 0 THEN 0 ELSE 1 + Same(n - 1)'),
    ['Tally.tla', '/\\ total < asked', '/\\ total < Same(asked)'],
  );
  const { mutants } = await automatic('--only', 'Same: - => +');
  expect(mutants).toMatchObject([{ status: 'killed' }]);
});

test.runIf(isWhole)('several workers give the result of one', async () => {
  await own.create('tally');
  const one = await automatic('--budget', '21', '--jobs', '1');
  expect(one.mutants).toHaveLength(21);
  expect(await automatic('--budget', '21', '--jobs', '2')).toEqual(one);
});

test.runIf(isNightly)(
  'verify --thorough reports a named mutant once, though one worker has none',
  async () => {
    await own.create('tally', ['model.ts', 'histories: 200', 'histories: 20']);
    const flags = ['--thorough', '--seed', '1', '--json', '--jobs', '2'];
    const [{ mutants }] = withoutTimes(
      (await own.run('verify', 'tally', ...flags)).stdout,
    ).protocols;
    const named = withoutTimes((await own.run('mutants', 'tally', '--seed', '1', '--json')).stdout);
    expect(mutants).toMatchObject({ verdict: 'ok', total: 1, mutants: named.mutants });
  },
);

test.runIf(isWhole)('a share of a thorough run has its part of the automatic mutants', async () => {
  await own.create('tally');
  const model = { ...(await locateModel(join(own.path, 'tally'))), equivalents: {} };
  const options = { thorough: true, share: { index: 1, count: 5 } };
  const { automatic } = await mutateModel(model, { ...model.project, sources: [] }, options);
  expect(automatic?.mutants.length).toBe(Math.ceil((Number(automatic?.generated.spec) - 1) / 5));
});

test('a required score does not pass without code to mutate', async () => {
  await own.create('tally');
  const located = await locateModel(join(own.path, 'tally'));
  const model = { ...located, mutants: [], mutationScore: 'required' as const };
  await expect(
    mutateModel(model, { ...model.project, sources: [] }, { sample: true }),
  ).rejects.toThrow('no code to mutate');
});
