/** A path is removed or replaced only on evidence that it is Lockstep's own. */
import {
  closeSync,
  existsSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  fileStarting,
  fileWith,
  folderOf,
  temporary,
  temporaryFolder,
} from '../../scripts/command/evidence.ts';
import { removeOwned, writeOwned } from '../../scripts/command/owned-path.ts';

const page = fileStarting('a page', /^<page>/);
let folder = '';
const at = (...names: readonly string[]): string => join(folder, ...names);
const read = (name: string): string => readFileSync(at(name), 'utf8');

beforeEach(() => {
  folder = temporaryFolder('test');
});
afterEach(() => removeOwned(folder, temporary));

test.for([{}, { isAtomic: true }, { isDurable: true }])(
  'with %j, a missing, an empty and an own file are replaced, and no other',
  (options) => {
    writeFileSync(at('empty'), '');
    writeFileSync(at('own'), '<page>old and longer');
    writeFileSync(at('notes'), 'notes');
    for (const name of ['missing', 'empty', 'own']) {
      writeOwned(at(name), ['<page>', 'new'], page, options);
      expect(read(name)).toBe('<page>new');
    }
    expect(() => writeOwned(at('notes'), '<page>', page, options)).toThrow(/notes: .* not a page/);
    expect(() => removeOwned(at('notes'), page)).toThrow(/not a page/);
    expect(read('notes')).toBe('notes');
    expect(readdirSync(folder).sort()).toEqual(['empty', 'missing', 'notes', 'own']);
  },
);

test('a folder with one foreign entry stays whole', () => {
  const pages = folderOf('a folder of pages', (name) => (name.endsWith('.p') ? page : undefined));
  mkdirSync(at('pages'));
  writeFileSync(at('pages', 'a.p'), '<page>');
  for (const name of ['b.p', 'notes']) {
    writeFileSync(at('pages', name), 'notes');
    expect(() => removeOwned(at('pages'), pages)).toThrow(/not a folder of pages/);
    expect(readdirSync(at('pages'))).toEqual(['a.p', name]);
    removeOwned(at('pages', name), temporary);
  }
  removeOwned(at('pages'), pages);
  expect(existsSync(at('pages'))).toBe(false);
});

test('a folder whose name only starts like a temporary one is not temporary', () => {
  expect(temporary.holds(`${folder}-2`)).toBe(false);
  expect(temporary.holds(at('..'))).toBe(false);
});

test('an edit is refused if the file has changed since it was read', () => {
  writeFileSync(at('source'), 'edited meanwhile');
  expect(() => writeOwned(at('source'), 'new', fileWith('as read', 'old'))).toThrow(/as read/);
  expect(read('source')).toBe('edited meanwhile');
});

test('an atomic write keeps a link and permissions, and the old content if it fails', () => {
  writeFileSync(at('target'), '<page>1', { mode: 0o640 });
  symlinkSync(at('target'), at('link'));
  writeOwned(at('link'), '<page>2', page, { isAtomic: true });
  expect(lstatSync(at('link')).isSymbolicLink()).toBe(true);
  expect(statSync(at('target')).mode & 0o777).toBe(0o640);
  function* failing(): Generator<string> {
    yield '<page>3';
    throw new Error('no more');
  }
  expect(() => writeOwned(at('link'), failing(), page, { isAtomic: true })).toThrow('no more');
  expect(read('target')).toBe('<page>2');
  expect(readdirSync(folder).sort()).toEqual(['link', 'target']);
});

test('a descriptor that leads to a log file is written to, and the log is kept', () => {
  writeFileSync(at('log'), 'earlier\n');
  const log = openSync(at('log'), 'a');
  writeOwned(`/dev/fd/${log}`, '<page>', page);
  removeOwned(`/dev/fd/${log}`, page);
  closeSync(log);
  expect(read('log')).toBe('earlier\n<page>');
});
