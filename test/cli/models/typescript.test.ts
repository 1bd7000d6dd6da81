/** Modules of a user's own are loaded as they write them, in whatever kind of project they are. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import Module from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadOwnModule } from '../../../scripts/models/own-module.ts';
import { requireTypeScript } from '../../../scripts/models/typescript.ts';
import { root } from '../../../scripts/repository.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-typescript-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Returns the path of the first file. */
function write(files: Readonly<Record<string, string>>): string {
  const home = mkdtempSync(join(folder, 'project-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, name)), { recursive: true });
    writeFileSync(join(home, name), text);
  }
  const [first = ''] = Object.keys(files);
  return join(home, first);
}

function load(files: Readonly<Record<string, string>>): unknown {
  const file = write(files);
  return requireTypeScript(file, file);
}

const lamp =
  "import { Colour } from './colour.js';\nexport const lamp = Colour.Red satisfies number;";
const colour = 'export enum Colour { Green, Red }';

test.each(['module', 'commonjs'])('TypeScript is loaded in a project of type %s', (type) => {
  const files = { 'lamp.ts': lamp, 'colour.ts': colour, 'package.json': `{"type":"${type}"}` };
  expect(load(files)).toMatchObject({ lamp: 1 });
});

test.each([
  ['an ES module', "import { two } from './two.ts';\nexport const all = [1, two];"],
  ['a CommonJS module', "module.exports = { all: [1, require('./two.ts').two] };"],
])('%s of JavaScript can import TypeScript', (_, text) => {
  expect(load({ 'one.js': text, 'two.ts': 'export const two: number = 2;' })).toMatchObject({
    all: [1, 2],
  });
});

test('a module can ask for its own address', () => {
  const text = "export const at = import.meta.url;\nexport const told = 'import.meta.url';";
  const address = expect.stringMatching(/^file:.*\/place\.ts$/);
  expect(load({ 'place.ts': text })).toMatchObject({ at: address, told: 'import.meta.url' });
});

test('a module can resolve a specifier, and is not the main module', () => {
  const text = "export const all = [import.meta.resolve('./Lamp.tla'), import.meta.main];";
  const address = expect.stringMatching(/^file:.*\/Lamp\.tla$/);
  expect(load({ 'place.ts': text })).toMatchObject({ all: [address, false] });
});

test('a namespace is refused by name if it has values, and loads if it has only types', () => {
  const text = (member: string) =>
    `namespace Limits {\n  export ${member};\n}\nexport const a = 1;`;
  expect(() => load({ 'one.ts': text('const max = 3') })).toThrow('has a namespace with values');
  expect(load({ 'one.ts': text('type Max = 3') })).toMatchObject({ a: 1 });
});

test.each(['module', 'exports', 'require', '__dirname', '__filename'])(
  'an ES module may declare %s',
  (name) => {
    const text = `#!/usr/bin/env node
import { two } from './two.ts';
const ${name} = '${name}';
export const all = { ${name}, two }; // no line feed follows`;
    const loaded = load({ 'one.ts': text, 'two.ts': 'export const two = 2;' });
    expect(loaded).toMatchObject({ all: { [name]: name, two: 2 } });
  },
);

test('a package that exports only for import is loaded, but not its private files', () => {
  const importing = (specifier: string) => ({
    'one.ts': `import one, { two } from '${specifier}';\nexport const all = [one, two];`,
    'node_modules/numbers/package.json': '{"type":"module","exports":{"import":"./main.js"}}',
    'node_modules/numbers/main.js': 'export default 1;\nexport const two = 2;',
  });
  expect(load(importing('numbers'))).toMatchObject({ all: [1, 2] });
  expect(() => load(importing('numbers/main.js'))).toThrow('is not defined by "exports"');
});

test('an error is reported with its file and position', () => {
  expect(() => load({ 'wrong.ts': 'export const a =\n  ;' })).toThrow(/wrong\.ts.*\(2:3\)/);
});

test('Node loads modules afterwards as it did before', () => {
  const node = Module as unknown as { _extensions: object; _resolveFilename: unknown };
  const before = { ...node._extensions };
  const resolver = node._resolveFilename;
  load({ 'lamp.ts': lamp, 'colour.ts': colour });
  expect(node._extensions).toEqual(before);
  expect(node._resolveFilename).toBe(resolver);
});

test('one statement may export several variables', () => {
  const text = 'export const a: number = Math.max(0, 1),\n  b = a + 1, { c } = { c: b + 1 };';
  expect(load({ 'list.ts': text })).toMatchObject({ a: 1, b: 2, c: 3 });
});

test('imports and exports may be named by strings', () => {
  const files = {
    'one.ts': `import { "max-size" as size, 'all of' as all, "default" as first } from './two.js';
export { "it's" } from './two.js';
export const seen = [size, all.a, first, 'text' as const];`,
    'two.js': `const size = 2;
export { size as "max-size", size as "default" };
export { a as "it's" } from './three.js';
export * as "all of" from './three.js';`,
    'three.js': 'export const a = 3;',
  };
  expect(load(files)).toMatchObject({ seen: [2, 3, 2, 'text'], "it's": 3 });
});

const slow = (name: string) => ({
  [`node_modules/${name}/package.json`]: '{"type":"module","exports":"./main.js"}',
  [`node_modules/${name}/main.js`]: `export let count = await Promise.resolve(1);
export default () => count++;`,
});

test.each(['', 'await null;'])('packages may use top-level await, beside "%s"', async (more) => {
  const file = write({
    'one.ts': `import add, { count } from 'a';\nimport { other } from './two.ts';
${more} add();\nexport const all = [count, other];`,
    'two.ts': "export { count as other } from 'b';",
    ...slow('a'),
    ...slow('b'),
  });
  expect(await loadOwnModule(file, { mayAwait: true })).toMatchObject({ all: [2, 1] });
});

test('the bundled command loads such a package too', () => {
  const file = write({
    'one.ts': `import { count } from 'a';
export const object = { name: 'one', initial: 0, key: String, describe: String,
  apply: (state) => [{ state, output: count }] };`,
    'run.ndjson': '{"process":"a","input":{},"invoke":0,"return":1,"outcome":"ok","output":2}',
    ...slow('a'),
  });
  const args = [join(root, 'bin/lockstep.js'), 'judge', 'run.ndjson', '--object', file];
  const { stderr, status } = spawnSync(process.execPath, args, { cwd: dirname(file) });
  expect([String(stderr), status]).toEqual(['', 12]);
});

test.each(['replay', 'verify'])('%s refuses a package whose await never ends', (command) => {
  const file = write({
    'model.ts': "export { model } from 'a';",
    ...slow('a'),
    'node_modules/a/main.js': 'export const model = await new Promise(() => {});',
  });
  const args = [join(root, 'bin/lockstep.js'), command, file];
  const options = { cwd: dirname(file), timeout: 60_000 };
  const { stderr, status } = spawnSync(process.execPath, args, options);
  expect(String(stderr)).toMatch(/top-level await of \S+main\.js never ends/);
  expect(status).toBe(64);
});

test('an unchanged module loses its state, and sees its edited import, when it is loaded again', () => {
  const file = write({
    'tickets.ts':
      "import { step } from './step.ts';\nlet last = 0;\nexport const next = () => (last += step);",
    'step.ts': 'export const step = 1;',
  });
  const next = () => (requireTypeScript(file, file) as { next(): number }).next();
  expect([next(), next()]).toEqual([1, 2]);
  const step = join(dirname(file), 'step.ts');
  writeFileSync(step, 'export const step = 5;');
  for (const each of [file, step]) delete Module.createRequire(file).cache[realpathSync(each)];
  expect(next()).toBe(5);
});
