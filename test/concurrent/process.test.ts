/**
 * What can only be seen in a new process: the loaded modules, the setup entry, and a loop that
 * never ends.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildSync } from 'esbuild';
import { afterAll, expect, test } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { isWhole } from '../effort.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-concurrent-'));
afterAll(() => rmSync(folder, { recursive: true }));

const address = (path: string) => pathToFileURL(join(root, path)).href;

function runScript(...lines: readonly string[]) {
  writeFileSync(join(folder, 'script.mjs'), lines.join('\n'));
  const args = ['--import', address('test/read-typescript.js'), join(folder, 'script.mjs')];
  return spawnSync(process.execPath, args, { encoding: 'utf8', timeout: 120_000 });
}

test('a host that aborts at its start shows its log, and gets no exit event', () => {
  const server = join(folder, 'server.cjs');
  writeFileSync(
    server,
    "process.on('exit', () => console.log('exit event')); console.log('no DB_KIND'); process.abort()",
  );
  const { signal, stdout } = runScript(
    `import { checkConcurrent } from '${address('concurrent/concurrent.ts')}'`,
    `const create = (env) => env.host('api', ${JSON.stringify(server)}).then(() => ({ act() {} }))`,
    'await checkConcurrent({ create, calls: { act: {} } }).catch(({ message }) => console.log(message))',
  );
  expect([signal, stdout]).toEqual([null, expect.stringMatching(/^no DB_KIND.*process.abort/s)]);
  expect(stdout).not.toContain('exit event');
});

test('the entry does not import the TLA+ engine statically', () => {
  const { metafile } = buildSync({
    absWorkingDir: root,
    entryPoints: ['concurrent/concurrent.ts'],
    external: ['./tla.ts'],
    packages: 'external',
    platform: 'node',
    format: 'esm',
    bundle: true,
    write: false,
    metafile: true,
  });
  const heavy = Object.keys(metafile.inputs).filter((path) =>
    /^harness\/(tla|conformance|simulation)/.test(path),
  );
  // These files have the random choices and the rules of options and of `sometimes`, and import
  // nothing else.
  expect(heavy.sort()).toEqual([
    'harness/conformance/model/check-results.ts',
    'harness/conformance/model/validation/rule.ts',
    'harness/conformance/result/accounts.ts',
    'harness/conformance/run/random.ts',
  ]);
});

test.runIf(isWhole)(
  'after the setup entry, a timer function and a clock that were saved at import are virtual',
  () => {
    const { stdout } = runScript(
      `import '${address('concurrent/setup.ts')}';`,
      `import { checkConcurrent } from '${address('concurrent/concurrent.ts')}';`,
      'const [saved, now] = [setTimeout, Date.now];',
      'const wait = (millis) => new Promise((resolve) => saved(resolve, millis));',
      'const create = (env) => ({ act(start = now()) { return wait(1e7).then(() => env.assert(now() - start === 1e7)); } });',
      'await wait(1);',
      'console.log((await checkConcurrent({ create, calls: { act: {} }, runs: 20 })).verdict);',
    );
    expect(stdout).toBe('ok\n');
  },
);

test('importing the entry leaves the class Date as it is', () => {
  const { stdout } = runScript(
    'const saved = Date;',
    `await import('${address('concurrent/concurrent.ts')}');`,
    'console.log(Date === saved, new Date().constructor === saved);',
  );
  expect(stdout).toBe('true true\n');
});

test.runIf(isWhole).each([
  ['a synchronous loop', 'for (;;);'],
  ['a loop that starts hosts', "for (let n = 0; ; n++) env.host('h' + n, () => {});"],
  ['a loop of microtasks', 'for (;;) await null;'],
])('%s ends the process with its line and the steps so far', (_, loop) => {
  const { stderr, signal } = runScript(
    `import { checkConcurrent } from '${address('concurrent/concurrent.ts')}';`,
    "const create = (env) => ({ async act() { await env.work('load');",
    `${loop} } });`,
    'await checkConcurrent({ create, calls: { act: {} }, timeoutMillis: 300 });',
  );
  expect(signal).toBe('SIGKILL');
  expect(stderr).toMatch(/^\[unknown] One turn .*act\(\).*load ends.*replay: '/s);
  if (!loop.includes('await')) expect(stderr).toContain('is at script.mjs:3.');
});

test('in Bun the entry loads, and a check says that it needs Node', () => {
  const { stdout } = runScript(
    "import util from 'node:util'",
    "import { syncBuiltinESMExports } from 'node:module'",
    "process.versions.bun = '1.3.11'",
    'delete util.getSystemErrorMap',
    'syncBuiltinESMExports()',
    `const { checkConcurrent, driveBySpec } = await import('${address('concurrent/concurrent.ts')}')`,
    'const checks = [checkConcurrent({ create: () => ({ act() {} }), calls: { act: {} } }), driveBySpec()]',
    'for (const { reason } of await Promise.allSettled(checks)) console.log(reason.message)',
  );
  expect(stdout.match(/^lockstep\/concurrent needs Node/gm)).toHaveLength(2);
});

test('a slow start of the inspector does not count as the time of a turn', () => {
  const { signal, stdout } = runScript(
    "import { Session } from 'node:inspector';",
    `import { checkConcurrent } from '${address('concurrent/concurrent.ts')}';`,
    // In a large heap, one request takes many seconds.
    'const { post } = Session.prototype;',
    'let isInTurn = false, delays = 0;',
    'Session.prototype.post = function (method, ...rest) {',
    '  const { user } = process.cpuUsage();',
    '  if (isInTurn && delays++ === 0) while (process.cpuUsage().user < user + 3e6);',
    '  return post.call(this, method, ...rest);',
    '};',
    'async function create(env) {',
    '  isInTurn = true;',
    "  await env.host('api', () => {});",
    '  isInTurn = false;',
    '  return { act() {} };',
    '}',
    'const options = { create, calls: { act: {} }, runs: 1, timeoutMillis: 2000 };',
    'const { verdict } = await checkConcurrent({ ...options, always: () => false });',
    'console.log(verdict, delays > 0);',
  );
  expect([signal, stdout]).toEqual([null, 'violation true\n']);
});
