/** Mutants test the model. They give no verdict on the code. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { problemsOf } from '../../../harness/conformance/report/findings.ts';
import { verify } from '../../../harness/verify.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { OwnFolder } from '../own-folder.ts';

let own: OwnFolder;
beforeEach(() => {
  own = new OwnFolder();
});
afterEach(() => own.remove());

const junit = () => readFileSync(join(own.path, 'out/latest/junit.xml'), 'utf8');

test('an outdated patch is a warning in verify, and an error in mutants', async () => {
  await own.create('tally', ['tally.ts', 'id !== total + 1', 'total + 1 !== id']);
  const verified = await own.run('verify', 'tally');
  expect(verified.stdout).toMatch(/warning: the mutant "counts a request .*" is outdated/);
  expect(verified.status).toBe(0);
  expect(junit()).toMatch(/failures="0".*<skipped message=/s);
  const planted = await own.run('mutants', 'tally', '--json');
  expect(JSON.parse(planted.stdout).verdict).toBe('unknown');
  expect(planted.status).not.toBe(0);
});

test('an outdated entry of equivalents is a warning in verify, and an error in mutants', async () => {
  const listed = "equivalents: { 'tally.ts gone: 1 => 2': 'why' },\n  mutants: [";
  await own.create('tally', ['model.ts', 'mutants: [', listed]);
  const verified = await own.run('verify', 'tally');
  expect(verified.stdout).toContain('warning: listed as equivalent, but there is no such mutant');
  expect(verified.status).toBe(0);
  expect((await own.run('mutants', 'tally', '--automatic', '--budget', '1')).status).toBe(3);
});

test('verify skips the mutants after a violation', async () => {
  await own.create('tally', ['tally.ts', 'id !== total + 1', 'id > total + 1']);
  const skipped = { verdict: 'violation', mutants: { skipped: true, mutants: [] } };
  const { stdout } = await own.run('verify', 'tally', '--json');
  expect(JSON.parse(stdout).protocols).toMatchObject([skipped]);
  expect(junit()).toMatch(/name="mutants"[^>]*><skipped/);
  const model = await locateModel(join(own.path, 'tally'));
  const result = await verify(model, model.project);
  expect(result).toMatchObject(skipped);
  expect(problemsOf(result)).not.toMatch(/survived|no mutants/);
});
