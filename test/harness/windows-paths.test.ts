/**
 * The paths of Windows, on every system. test/wine/wine.test.ts runs the commands with real ones.
 */
import { posix, win32 } from 'node:path';
import { expect, test } from 'vitest';
import { placesIn } from '../../harness/conformance/lib/stack-places.ts';
import { fileName, moduleOfFile } from '../../harness/file-name.ts';
import { grammarFiles, isInside, pathFrom, withSlashes } from '../../harness/files.ts';
import { loadSpec } from '../../harness/tla/engine.ts';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';

const checkout = 'C:\\Users\\Ada Lovelace\\lockstep';

test('a path gets slashes on Windows, and keeps a backslash in a name elsewhere', () => {
  expect(withSlashes(win32.join(checkout, 'specs'), win32)).toBe(
    'C:/Users/Ada Lovelace/lockstep/specs',
  );
  expect(withSlashes('specs/a\\b.tla', posix)).toBe('specs/a\\b.tla');
});

test.each([
  [`${checkout}\\models\\raft\\model.ts`, 'models/raft/model.ts', true],
  ['c:/users/ada lovelace/lockstep/specs', 'specs', true],
  [checkout, '', true],
  [`${checkout}\\..notes`, '..notes', true],
  [`${checkout}-old\\specs`, '../lockstep-old/specs', false],
  ['C:\\Users\\Ada Lovelace', '..', false],
  ['D:\\work\\Spec.tla', 'D:/work/Spec.tla', false],
  ['\\\\server\\share\\Spec.tla', '//server/share/Spec.tla', false],
])('from the checkout, %s is %j', (path, relative, inside) => {
  expect(pathFrom(checkout, path, win32)).toBe(relative);
  expect(isInside(checkout, path, win32)).toBe(inside);
});

test.each([win32, posix])('a module is named after its file (%#)', (paths) => {
  const path = paths.join('my specs', 'raft', 'Raft.tla');
  expect([fileName(path), moduleOfFile(path)]).toEqual(['Raft.tla', 'Raft']);
});

test('the engine knows the modules that it has read from paths with backslashes', async () => {
  await loadGrammar(grammarFiles);
  const pathOf = (name: string) => win32.join(checkout, `${name}.tla`);
  const texts = new Map([
    [
      pathOf('Lamp'),
      "---- MODULE Lamp ----\r\nVARIABLE x\r\nInit == x = 0\r\nNext == x' = x\r\n====",
    ],
    [pathOf('MCLamp'), '---- MODULE MCLamp ----\r\nEXTENDS Lamp\r\n===='],
  ]);
  const spec = loadSpec({
    resolver: { read: (path) => texts.get(path), find: pathOf },
    specPath: pathOf('MCLamp'),
    config: { text: 'INIT Init\r\nNEXT Next\r\n', file: 'MCLamp.cfg' },
  });
  expect(spec.modules).toEqual(expect.arrayContaining(['Lamp', 'MCLamp']));
});

test.each([
  [
    'at read (C:\\Program Files (x86)\\my app\\model.ts:3:7)',
    'C:/Program Files (x86)/my app/model.ts:3:7',
  ],
  ['at C:\\Program Files (x86)\\model.ts:3:7', 'C:/Program Files (x86)/model.ts:3:7'],
  ['at async file:///C:/my%20app/model.ts?again=1:3:7', 'C:/my app/model.ts:3:7'],
  ['at Object.read [as get] (/home/my app/model.ts:3:7)', '/home/my app/model.ts:3:7'],
  ['at eval (eval at load (/app/loader.ts:1:2), <anonymous>:3:7)', undefined],
])('the frame "%s" has the place %s', (frame, place) => {
  const error = Object.assign(new Error(), { stack: `Error\n    ${frame}` });
  expect(placesIn(error)[0]).toBe(place);
});
