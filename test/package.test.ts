/**
 * The package as a user gets it: installed with plain npm in an empty folder, from a tarball. The
 * verbs, the library and its types work there, and what `lockstep new` writes is compiled, run and
 * broken.
 */
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { protocolNames, root } from '../scripts/repository.ts';
import { isWhole } from './effort.ts';
import { availableTlc } from './models/available-tlc.ts';
import { installTarballs, run, succeed } from './package/install.ts';

const tlc = isWhole ? await availableTlc() : undefined;
let home = '';
// npm takes as long as the registry does, and a whole verification as long as the machine is busy.
const milliseconds = 1_800_000;
beforeAll(() => {
  home = installTarballs();
}, milliseconds);
afterAll(() => rmSync(home, { recursive: true, force: true }));

const write = (folder: string, texts: Readonly<Record<string, string>>) => {
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text);
};
const tsc = (folder: string, ...words: string[]) =>
  succeed(folder, process.execPath, join(root, 'node_modules/typescript/bin/tsc'), ...words);

/** All files below a folder, with what a write would change. */
function contents(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => {
    const { size, mtimeMs } = statSync(join(folder, name));
    return `${name} ${size} ${mtimeMs}`;
  });
}

describe.runIf(isWhole)('installed from a tarball', () => {
  const folder = () => join(home, 'tarball');
  const lockstep = (...words: string[]) => run(folder(), 'npx', 'lockstep', ...words);

  test('no package that it brings runs code when it is installed', () => {
    const lock = JSON.parse(readFileSync(join(folder(), 'package-lock.json'), 'utf8'));
    const found = Object.keys(lock.packages).flatMap((path) => {
      const file = join(folder(), path, 'package.json');
      // What is for other machines is listed, too.
      const scripts = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).scripts : {};
      return Object.keys(scripts ?? {}).filter((name) => /^(pre|post)?install$/.test(name));
    });
    expect(found).toEqual([]);
    expect(existsSync(join(folder(), 'node_modules/lockstep/dist'))).toBe(true);
  });

  test(
    'the verbs run, and write only into the folder that they are called in',
    () => {
      const modules = join(folder(), 'node_modules');
      const before = contents(modules);
      const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
      expect(lockstep('--version').stdout).toBe(`${version}\n`);
      const put = { process: 'a', input: { type: 'write', value: 1 }, invoke: 1, return: 2 };
      const get = { process: 'a', input: { type: 'read' }, invoke: 3, return: 4, output: 1 };
      const lines = [put, get].map((one) => JSON.stringify({ ...one, outcome: 'ok' }));
      write(folder(), { 'h.ndjson': lines.join('\n') });
      expect(lockstep('judge', 'h.ndjson', '--object', 'register')).toMatchObject({
        status: 0,
        stdout: expect.stringContaining('[ok]'),
      });
      // So few histories are no evidence, which is a verdict.
      expect(lockstep('replay', 'two-phase-commit', '--histories', '5').status).toBe(3);
      const one = ['two-phase-commit', '--config', 'MCTCommit.cfg'];
      expect(lockstep('check', ...one).stdout).toMatch(/^\[ok\] MCTCommit\.cfg +69 distinct/);
      const { status, stdout } = lockstep('verify', 'two-phase-commit');
      expect(stdout).toContain('out/latest/report.html');
      expect(status).toBe(0);
      expect(readdirSync(join(folder(), 'out/latest'))).toContain('verify.json');
      expect(contents(modules)).toEqual(before);
    },
    milliseconds,
  );

  test.runIf(tlc !== undefined)('TLC agrees on a specification of the package', () => {
    const { java, jar } = tlc ?? { java: '', jar: '' };
    const words = ['two-phase-commit', '--config', 'MCTCommit.cfg', '--java', java, '--jar', jar];
    expect(lockstep('tlc', ...words)).toMatchObject({ status: 0 });
  });

  test('the library of the language server is neither installed nor bundled', () => {
    const { status, stderr } = lockstep('lsp');
    expect(stderr).toContain('npm install --save-dev vscode-languageserver');
    expect(status).toBe(66);
  });

  test('the library can be imported and required', () => {
    const told = 'console.log(checkLinearizable([], kv).verdict);';
    write(folder(), {
      'a.mjs': `import { checkLinearizable, kv } from 'lockstep';\n${told}`,
      'b.cjs': `const { checkLinearizable, kv } = require('lockstep');\n${told}`,
      'd.mjs': "import { openNode } from 'lockstep/node';\nconsole.log(typeof openNode);",
      'c.cjs': `import('lockstep').then(({ checkLinearizable, kv }) => ${told.slice(0, -1)});`,
    });
    const answers = ['a.mjs', 'b.cjs', 'c.cjs', 'd.mjs'].map((file) =>
      succeed(folder(), process.execPath, file),
    );
    expect(answers).toEqual(['ok\n', 'ok\n', 'ok\n', 'function\n']);
  });

  test('lockstep/concurrent works under node:test, imported and required, and has types', () => {
    const body = `
      const create = (env) => ({ act: () => env.work().then(() => env.step('Collect')) });
      const options = { create, calls: { act: {} }, runs: 20 };
      test('passes', () => assertConcurrent(options));
      test('fails', () => rejects(assertConcurrent({ ...options, spec: { file: 'Coin.tla' } }), /c.test..js:\\d+.*steps:3/s));
      const throws = () => ({ act: async () => process.nextTick(() => JSON.parse('')) });
      test('survives', () => rejects(assertConcurrent({ ...options, create: throws }), /Uncaught exception/));`;
    const modules = {
      '{ test }': 'node:test',
      '{ rejects }': 'node:assert',
      '{}': 'lockstep/concurrent/setup',
      '{ assertConcurrent }': 'lockstep/concurrent',
    };
    const header = (line: (names: string, from: string) => string) =>
      Object.entries(modules)
        .map(([names, from]) => line(names, from))
        .join('\n');
    const typed = [
      "import { assertConcurrent, blocked, type Env, kv, unique } from 'lockstep/concurrent';",
      'const create = async (env: Env) => ({ put: (key: string) => env.work(key), add: (n: number) => n || blocked });',
      'assertConcurrent({ create, calls: { add: [unique] }, object: kv });',
      '// @ts-expect-error: the key is a string.',
      'assertConcurrent({ create, calls: { put: { key: unique } } });',
    ].join('\n');
    const coin = (ending: string) =>
      readFileSync(join(root, `test/concurrent/specs/Coin.${ending}`), 'utf8');
    write(folder(), {
      'c.test.mjs': header((names, from) => `import ${names} from '${from}';`) + body,
      'c.test.cjs': header((names, from) => `const ${names} = require('${from}');`) + body,
      'Coin.tla': coin('tla'),
      'Coin.cfg': coin('cfg'),
      'calls.mts': typed,
      'calls.cts': typed,
    });
    // Like Jest's, this `require` cannot load an ES module.
    const light = [
      '--no-experimental-require-module',
      '--print',
      "require('lockstep/concurrent').kv.name",
    ];
    expect(succeed(folder(), process.execPath, ...light)).toBe('kv\n');
    for (const file of ['c.test.mjs', 'c.test.cjs'])
      expect(succeed(folder(), process.execPath, '--test-reporter=tap', file)).toContain(
        '# pass 3',
      );
    const options = ['--noEmit', '--strict', '--target', 'es2022', '--module', 'nodenext'];
    expect(tsc(folder(), ...options, 'calls.mts', 'calls.cts')).toBe('');
  });

  test('every protocol can be imported, and has types', () => {
    const imports = protocolNames().map(
      (name, n) => `import * as p${n} from 'lockstep/protocols/${name}';`,
    );
    const all = `[${imports.map((_, n) => `p${n}`)}]`;
    const text = `${imports.join('\n')}\nexport const counts = ${all}.map((one) => Object.keys(one).length);`;
    const wrong = [
      "import { raft } from 'lockstep/protocols/raft';",
      '// @ts-expect-error: `clients` is missing.',
      "raft({ servers: ['s1'] });",
    ].join('\n');
    write(folder(), {
      'all.mjs': `${text}\nconsole.log(Math.min(...counts));`,
      'all.mts': `${text}\n${wrong}`,
    });
    expect(succeed(folder(), process.execPath, 'all.mjs')).toBe('1\n');
    expect(
      tsc(
        folder(),
        '--noEmit',
        '--strict',
        '--target',
        'es2022',
        '--module',
        'nodenext',
        'all.mts',
      ),
    ).toBe('');
  });

  test('the program in docs/running.md fits the types, and finds its data in a second run', () => {
    const [, page = ''] = readFileSync(join(root, 'docs/running.md'), 'utf8').split('## Embedding');
    write(folder(), { 'store.mjs': /```js\n(.*?)```/s.exec(page)?.[1] ?? '' });
    const types = ['--typeRoots', join(root, 'node_modules/@types'), '--types', 'node'];
    const options = [
      '--noEmit',
      '--strict',
      '--target',
      'es2022',
      '--module',
      'nodenext',
      ...types,
    ];
    expect(tsc(folder(), ...options, '--allowJs', '--checkJs', 'store.mjs')).toBe('');
    const outputs = [1, 2].map(() => succeed(folder(), process.execPath, 'store.mjs'));
    expect(outputs.join('')).toBe(/```text\n(.*?)```/s.exec(page)?.[1]);
  });

  test.each([
    ['node16', 'node16'],
    ['nodenext', 'nodenext'],
    ['esnext', 'bundler'],
  ])('its types are found with module %s and moduleResolution %s', (module, moduleResolution) => {
    const text = [
      "import { checkLinearizable, DiagnosticError, kv, type History } from 'lockstep';",
      "import { type Scenario, scenario } from 'lockstep/model';",
      "import type { ProjectPaths } from 'lockstep';",
      "export const built: [Scenario, ProjectPaths] = [scenario('idle').settle(), { specs: '.' }];",
      'const history: History = [];',
      "export const isOk: boolean = checkLinearizable(history, kv).verdict === 'ok';",
      '// @ts-expect-error: an `any` would take everything.',
      'export const never: 1 = checkLinearizable(history, kv).verdict;',
      'export const places = (error: unknown) =>',
      '  error instanceof DiagnosticError ? error.diagnostics.length : 0;',
    ].join('\n');
    write(folder(), { 'typed.mts': text, 'typed.cts': text });
    const modules = ['--module', module, '--moduleResolution', moduleResolution];
    const options = ['--noEmit', '--strict', '--target', 'es2022', ...modules];
    expect(tsc(folder(), ...options, 'typed.mts', 'typed.cts')).toBe('');
  });
});

test.runIf(isWhole).each([
  ['tarball', 'lockstep/concurrent'],
  ['light', 'lockstep-concurrent'],
])('installed as %s, %s simulates hosts, imported and required, and has types', (way, name) => {
  const folder = join(home, way);
  const example = readFileSync(join(root, 'examples/services/torn-file.ts'), 'utf8');
  const text = `import '${name}/setup';
    import { checkConcurrent } from '${name}';
    ${example.replace('lockstep/concurrent', name)}
    checkConcurrent(tornFileTest(false)).then(({ story }) => console.log(story));`;
  write(folder, { 'torn.mts': text, 'torn.cts': text });
  const types = ['--typeRoots', join(root, 'node_modules/@types'), '--types', 'node'];
  const options = ['--strict', '--target', 'es2022', '--module', 'nodenext', ...types];
  expect(tsc(folder, ...options, 'torn.mts', 'torn.cts')).toBe('');
  for (const file of ['torn.mjs', 'torn.cjs'])
    expect(succeed(folder, process.execPath, file)).toMatch(/rename .* torn\..js:\d+.*power loss/s);
  write(folder, {
    'service.mts': "import { n } from './n.mjs'; export const port: string = process.env.PORT + n;",
    'n.mjs': 'export const n = 0;',
    'host.cjs': `require('${name}').checkConcurrent({ calls: { read: {} }, runs: 1, atEnd: ({ read }) => read(),
      create: (env) => env.host('a', './service.mts', { env: { PORT: 8 } }).then(({ app }) => ({ read: () => 'port ' + app.port })),
    }).then(({ story }) => console.log(story));`,
  });
  expect(succeed(folder, process.execPath, 'host.cjs')).toContain('port 80');
});

test.runIf(isWhole).each([
  ['tarball', 'lockstep/dist'],
  ['light', 'lockstep-concurrent/bin'],
])('installed as %s, the package has the command race, and its agent in %s', (way, place) => {
  const folder = join(home, way);
  const agent = join(folder, 'node_modules', place, 'race-agent.cjs');
  const help = succeed(
    folder,
    process.execPath,
    '-r',
    agent,
    'node_modules/.bin/lockstep',
    'help',
    'race',
  );
  expect(help).toContain('--database <url>');
});

test.runIf(isWhole)('spec.observe works in the package, imported and required', () => {
  const folder = join(home, 'tarball');
  const file = JSON.stringify(join(root, 'test/concurrent/specs/Stock.tla'));
  const body = `checkConcurrent({
    create: () => ({ left: 2, sold: [], async buy(buyer) { this.left--; this.sold.push(buyer); } }),
    calls: { buy: { client } },
    spec: { file: ${file}, observe: ({ left, sold }) => ({ left, sold }) },
  }).then(({ story }) => console.log(story));`;
  write(folder, {
    'shop.mjs': `import { checkConcurrent, client } from 'lockstep/concurrent'; ${body}`,
    'shop.cjs': `const { checkConcurrent, client } = require('lockstep/concurrent'); ${body}`,
  });
  for (const name of ['shop.mjs', 'shop.cjs'])
    expect(succeed(folder, process.execPath, name)).toMatch(/left > 0.*before shop\..js:2\./s);
});

describe.runIf(isWhole)('a bundled protocol, copied into an empty project', () => {
  const folder = () => join(home, 'copy');
  const lockstep = (...words: string[]) =>
    run(folder(), process.execPath, 'node_modules/lockstep/bin/lockstep.js', ...words);

  beforeAll(() => {
    mkdirSync(join(folder(), 'node_modules'), { recursive: true });
    symlinkSync(
      join(home, 'tarball/node_modules/lockstep'),
      join(folder(), 'node_modules/lockstep'),
    );
    write(folder(), { 'package.json': '{ "type": "module" }' });
    expect(lockstep('new', 'saga', '--copy').status).toBe(0);
  });

  test('fits the types of the package', () => {
    const modules = ['--module', 'NodeNext', '--target', 'ES2023', '--allowImportingTsExtensions'];
    expect(tsc(folder(), '--noEmit', '--strict', ...modules, 'models/saga/model.ts')).toBe('');
  });

  test(
    'verifies, and fails once its code is broken',
    () => {
      expect(lockstep('verify', 'saga', '--jobs', '1')).toMatchObject({ status: 0 });
      const file = join(folder(), 'impl/saga/company.ts');
      writeFileSync(file, readFileSync(file, 'utf8').replaceAll("'held'", "'final'"));
      const { status, stdout } = lockstep('replay', 'saga');
      expect([status === 0, stdout]).toEqual([false, expect.stringContaining('[violation]')]);
    },
    milliseconds,
  );
});

describe.runIf(isWhole)('what `lockstep new` writes with the installed package', () => {
  const folder = () => join(home, 'own');
  const code = () => join(folder(), 'counter', 'counter.ts');
  const vitest = () =>
    succeed(folder(), process.execPath, join(root, 'node_modules/vitest/vitest.mjs'), 'run');

  beforeAll(() => {
    mkdirSync(join(folder(), 'node_modules', '@types'), { recursive: true });
    for (const name of ['vitest', '@types/node']) {
      symlinkSync(join(root, 'node_modules', name), join(folder(), 'node_modules', name));
    }
    const installed = join(home, 'tarball/node_modules/lockstep');
    symlinkSync(installed, join(folder(), 'node_modules/lockstep'));
    write(folder(), {
      'package.json': '{ "type": "module" }',
      'vitest.config.js':
        'export default { test: { testTimeout: 300000, watch: false, environment: "node" } };',
    });
    succeed(folder(), process.execPath, join(installed, 'bin/lockstep.js'), 'new', 'counter');
  });

  test('fits the types of the package, with the strictest compiler', () => {
    const strict = ['--strict', '--exactOptionalPropertyTypes', '--noUncheckedIndexedAccess'];
    const modules = ['--module', 'NodeNext', '--target', 'ES2022', '--allowImportingTsExtensions'];
    const own = ['counter.ts', 'model.ts', 'counter.test.ts'].map((name) => `counter/${name}`);
    expect(tsc(folder(), '--noEmit', ...strict, ...modules, '--types', 'node', ...own)).toBe('');
  });

  test('passes its tests', () => {
    expect(vitest()).toMatch(/2 passed/);
  });

  test('fails with the story when the code is broken', () => {
    const honest = readFileSync(code(), 'utf8');
    writeFileSync(code(), honest.replace('id !== total + 1', 'id > total + 1'));
    expect(vitest).toThrow(/The first conjunct that is false.*Counter\.tla[\s\S]*total < asked/);
    writeFileSync(code(), honest);
  });
});
