/** `lockstep fuzz`, as a user runs it. */

import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { OwnFolder } from './own-folder.ts';

let own: OwnFolder;
beforeEach(() => {
  own = new OwnFolder();
});
afterEach(() => own.remove());

const fuzz = (...flags: string[]) =>
  own.run('fuzz', 'tally', '--seed', '1', '--jobs', '2', ...flags);

test('a failure stops all processes, and the last line replays it', async () => {
  await own.create('tally', ['tally.ts', 'id !== total + 1', 'id > total + 1']);
  const { status, stdout } = await fuzz('--seconds', '3600');
  expect([status, stdout]).toEqual([12, expect.stringContaining('Add')]);
  const [, , ...again] = stdout.trimEnd().split('\n').at(-1)?.split(' ') ?? [];
  expect([again[0], (await own.run(...again)).status]).toEqual(['replay', 12]);
});

test('a search continues from its corpus, and replaces only its own files', async () => {
  await own.run('new', 'tally', '--no-spec');
  const first = await fuzz('--events', '2000', '--corpus', 'kept');
  expect(first).toMatchObject({ status: 0, stderr: '' });
  expect(first.stdout).toMatch(
    /abstract states, \d+% of them found in the second half.*no specification was checked/s,
  );
  own.write('kept/notes.json', {});
  const second = await fuzz('--events', '1', '--corpus', 'kept', '--json');
  const states = Number(/(\d+) abstract states/.exec(first.stdout)?.[1]);
  expect(JSON.parse(second.stdout).states).toBeGreaterThanOrEqual(states);
  const files = readdirSync(join(own.path, 'kept'));
  expect([files.length <= 3, files.includes('notes.json')]).toEqual([true, true]);
  own.write('kept/tally-corpus-0123456789ab.json', { format: 1, trails: [[0, []]] });
  expect(await fuzz('--corpus', 'kept')).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('0123456789ab.json is not a corpus'),
  });
});

const corpora = join(root, 'test/recorded/corpora');

test.each(readdirSync(corpora))(
  'a search continues from a corpus of version %s',
  async (version) => {
    await own.run('new', 'tally', '--no-spec');
    cpSync(join(corpora, version), join(own.path, 'kept'), { recursive: true });
    const { stdout } = await fuzz('--events', '1', '--corpus', 'kept', '--json');
    // The search that wrote the corpus reported this number.
    expect(JSON.parse(stdout).states).toBeGreaterThanOrEqual(15);
  },
);

test('a search in which no operation completes is vacuous', async () => {
  await own.run('new', 'tally', '--no-spec');
  own.change('tally/model.ts', 'world, 5', 'world, 0');
  const { status, stdout } = await fuzz('--events', '200');
  expect([status, stdout]).toEqual([3, expect.stringContaining('no operation completed')]);
});
