/**
 * `lockstep new <name> --copy`. test/package.test.ts verifies a copy against the installed package.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { locateModel } from '../../scripts/models/located-model.ts';
import { isWhole } from '../effort.ts';
import { selectedProtocols } from '../selected-protocols.ts';
import { OwnFolder } from './own-folder.ts';

let own: OwnFolder;
beforeEach(() => {
  own = new OwnFolder();
});
afterEach(() => own.remove());

test('the name of a copied protocol means the copy, not the bundled one', async () => {
  const { status, stdout } = await own.run('new', 'saga', '--copy');
  expect([status, stdout.trimEnd().split('\n').at(-1)]).toEqual([0, 'npx lockstep verify saga']);
  own.change('models/saga/recorded.ts', '[2163,', '[2164,');
  const checked = await own.run('check', 'saga', '--config', 'MCSaga.cfg');
  expect(checked.status).not.toBe(0);
  expect(checked.stdout).toMatch(/2,?164/);
});

test('so does the name of its textbook version', async () => {
  await own.run('new', 'saga', '--copy');
  own.change('impl/saga/textbook.ts', 'saga.step === 1', 'saga.step >= 1');
  expect((await own.run('replay', 'saga/textbook', '--no-shrink')).status).toBe(12);
});

test('`verify` without a name finds the copy', async () => {
  await own.run('new', 'saga', '--copy');
  own.change('models/saga/model.ts', 'export const model', 'const model');
  expect((await own.run('verify')).stderr).toContain('models/saga/model.ts exports no `model`');
});

test('a second copy keeps the changes to shared files, and no protocol is copied over itself', async () => {
  await own.run('new', 'saga', '--copy');
  own.change('impl/protocol.ts', '/**', '/** Changed.');
  expect((await own.run('new', 'tcp', '--copy')).status).toBe(0);
  expect(readFileSync(join(own.path, 'impl/protocol.ts'), 'utf8')).toContain('Changed.');
  expect(await own.run('new', 'saga', '--copy')).toMatchObject({ status: 64, stdout: '' });
});

test.each(['sage', '../specs', 'lib'])(
  '%j is not a bundled protocol, and nothing is written',
  async (name) => {
    const { status, stderr } = await own.run('new', name, '--copy');
    expect([status, stderr]).toEqual([64, expect.stringContaining('there is no bundled protocol')]);
    expect(readdirSync(own.path)).toEqual([]);
  },
);

test.each(isWhole ? selectedProtocols : ['snapshot-isolation'])(
  'a copy of %s loads, and has every file that its mutants patch',
  async (name) => {
    await own.run('new', name, '--copy');
    const { mutants, project } = await locateModel(join(own.path, 'models', name));
    const patched = mutants.flatMap(({ code = [] }) => code.map(({ file }) => file));
    expect(project.root).toBe(own.path);
    expect(patched.filter((file) => !existsSync(join(own.path, file)))).toEqual([]);
  },
);
