/** A failure that needs the state of earlier runs is no violation, but a bug beside it is. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { expect, onTestFinished, test } from 'vitest';
import type { Result } from '../../concurrent/concurrent.ts';
import { summary } from './support.ts';

const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

/** The entry as the package has it, which loads much faster than the sources. */
const [entry] = buildSync({
  entryPoints: [pathOf('../../concurrent/concurrent.ts')],
  bundle: true,
  platform: 'node',
  packages: 'external',
  external: ['./tla.ts'],
  define: { 'import.meta.url': '__filename' },
  write: false,
}).outputFiles;

const code = `
  let tail = Promise.resolve();
  export const exclusively = (task) => (tail = tail.then(task));
  export const door = new (class {
    #isShut = false;
    use(way) {
      if (way === 7) this.#isShut = true;
      if (way === 13 && this.#isShut) throw new Error('shut');
    }
  })();
  let ids = 0;
  const unreadable = { get [Symbol.toStringTag]() { throw new Error('unreadable'); } };
  export const never = () => new Promise(() => unreadable && ids++);
  const keys = new Set();
  export const isNew = (key) => !keys.has(key) && keys.add(key);
  export const forget = () => keys.clear();
  const seats = new Set();
  export async function book(work) {
    const seat = seats.size;
    await work();
    if (seats.has(seat)) throw new Error('sold twice');
    seats.add(seat);
  }`;

/** `log` appends to a file, so a process that went beyond its check would show. */
const preamble = `
  import { appendFileSync, mkdirSync } from 'node:fs';
  import { createRequire } from 'node:module';
  import fc from 'fast-check';
  import { book, door, exclusively, forget, isNew, never } from './code.mjs';
  const { checkConcurrent } = createRequire(import.meta.url)('./concurrent.cjs');
  const log = (line) => appendFileSync('results.ndjson', JSON.stringify(line) + '\\n');
  const check = (act, options) => checkConcurrent({
    create: (env) => ({ act: (way) => act(env, way) }), calls: { act: {} }, runs: 99, ...options,
  });
  // No single run can fail, and the first runs do not notice what later ones leave behind.
  const checkDoor = () => check((_, way) => door.use(way), {
    calls: { act: { way: fc.nat(40) } }, clients: 1, callsMax: 1, runs: 1000,
  });`;

/** Runs `main.test.mjs` in a new project. */
function run(program: string, args: readonly string[] = ['main.test.mjs']): readonly Result[] {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-modules-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  symlinkSync(pathOf('../../node_modules'), join(folder, 'node_modules'), 'junction');
  const files = {
    'code.mjs': code,
    'main.test.mjs': preamble + program,
    'concurrent.cjs': entry!.text,
    'once.mjs': `import { appendFileSync } from 'node:fs';
      export default () => appendFileSync('results.ndjson', '{"verdict":"set up"}\\n');`,
    'vitest.config.mjs': `export default {
      cacheDir: 'cache', test: { globalSetup: 'once.mjs', testTimeout: 120000 } };`,
    'staging.config.mjs': `export default {
      cacheDir: 'cache', test: { env: { STAGE: 'staging' }, testTimeout: 120000 } };`,
    'results.ndjson': '',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const env = { ...process.env, LOCKSTEP_COVERAGE: '', NODE_V8_COVERAGE: '' };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: folder,
    env,
    timeout: 240_000,
    encoding: 'utf8',
  });
  expect(status, stdout + stderr).toBe(0);
  const lines = readFileSync(join(folder, 'results.ndjson'), 'utf8').trim().split('\n');
  return lines.map((line) => JSON.parse(line));
}

const inherited = (name: string): unknown =>
  expect.stringMatching(
    `^\\[unknown] This run passes on fresh modules.* outside create: ${name} \\(code.mjs\\)`,
  );

test('a failure that repeats, but needs what an earlier run did, names the state', () => {
  const results = run(`log(await checkDoor());`);
  expect(results.map(summary)).toEqual([inherited('door')]);
  expect(results[0]!.story).not.toContain('replay:');
});

test('a race on the state of a module is a violation, whose token works in a new process', () => {
  const [found] = run(`log(await check((env) => book(env.work)));`);
  expect(summary(found!)).toMatch(/^\[violation].*sold twice/s);
  const [again] = run(`log(await check((env) => book(env.work), { replay: '${found!.token}' }));`);
  expect(summary(again!)).toMatch(/^\[violation].*sold twice/s);
});

test('under node:test, a lock that an earlier check has left held is not a second bug', () => {
  const program = `import { test } from 'node:test';
    const results = [];
    test('stuck', async () => results.push(await check(() => exclusively(never))));
    test('correct', async () => results.push(await check((env) => exclusively(env.work))));
    test('log', () => results.forEach(log));`;
  expect(run(program).map(summary)).toEqual([
    expect.stringMatching(/^\[violation](?!.*fresh modules).*Hang/s),
    inherited('tail'),
  ]);
});

/** The hooks and the other tests log in both processes. `rest` ends the file. */
const withHooks = (rest: string): string => `import * as runner from 'node:test';
  const { after, afterEach, before, describe, test } = runner;
  const say = (verdict) => () => log({ verdict });
  before(say('before'));
  after(say('after'));
  test('earlier', () => check(() => {}).then(say('earlier')));
  describe('other', () => {
    before(say('other suite'));
    test('shut?', say('namesake'));
  });
  describe('a (suite)', () => {
    afterEach(say('afterEach'));
    test('shut?', say('twin'));
    test('shut?', async () => {
      await new Promise(setImmediate);
      await check(() => {});
      log(await checkDoor());
    });
  });
  ${rest}`;

test.each([
  ['and its teardown', '', ['before', 'afterEach', 'after'], ['after']],
  [
    'but no teardown that a later test must wait for',
    `test('later', say('later'));`,
    ['before', 'afterEach'],
    ['later', 'after'],
  ],
])('under node:test, only the failing test runs again, %s', (_, rest, again, end) => {
  const start = ['before', 'earlier', 'other suite', 'namesake', 'twin', 'afterEach'];
  const results = run(withHooks(rest), ['--test', 'main.test.mjs']);
  const verdicts = results.map(({ verdict }) => verdict);
  // The failure is replayed twice: after shrinking, and as it was found.
  expect(verdicts.join()).toMatch(
    new RegExp(`^${start},(${again},){1,2}unknown,afterEach,${end}$`),
  );
  expect(summary(results[verdicts.indexOf('unknown')]!)).toEqual(inherited('door'));
});

test('under node:test, a test that the file awaits is replayed, and nothing after it', () => {
  const program = `import { test } from 'node:test';
    await test('earlier', () => log({ verdict: 'earlier' }));
    await new Promise((resolve) => setTimeout(resolve, 20));
    await test('shut?', () => checkDoor().then(log));
    await test('later', () => {});
    log({ verdict: 'end' });`;
  expect(run(program).map(summary)).toEqual(['[earlier]', inherited('door'), '[end]']);
});

test('under Vitest, neither another test nor the global setup runs again', () => {
  const program = `import { describe, test } from 'vitest';
    test('other', () => log({ verdict: 'other' }));
    describe('a (suite)', () => test('shut?', () => checkDoor().then(log)));`;
  expect(run(program, ['node_modules/vitest/vitest.mjs', 'run']).map(summary)).toEqual([
    '[set up]',
    '[other]',
    inherited('door'),
  ]);
});

test.each([
  ['--mode', 'staging'],
  ['--config', 'staging.config.mjs'],
])('under Vitest, a race that needs %s stays a violation', (...flags) => {
  const program = `import { test } from 'vitest';
    const isStaging = [import.meta.env.MODE, process.env.STAGE].includes('staging');
    test('books', () => check((env) => book(isStaging ? env.work : () => {})).then(log));`;
  const results = run(program, ['node_modules/vitest/vitest.mjs', 'run', ...flags]);
  expect(summary(results.at(-1)!)).toMatch(/^\[violation].*sold twice/s);
});

test('a hang beside a mere counter stays a violation if the file cannot be run again', () => {
  const program = `mkdirSync('only-once'); await check(() => {}); log(await check(never));`;
  expect(summary(run(program)[0]!)).toMatch(/^\[violation].*Hang/s);
});

test("the value of a reporter's option is not taken for the script", () => {
  const results = run(`log(await checkDoor());`, ['--test-reporter', 'tap', 'main.test.mjs']);
  expect(results.map(summary)).toEqual([inherited('door')]);
});

test('a violation says so if the file cannot be run again', () => {
  expect(summary(run(`mkdirSync('only-once'); log(await checkDoor());`)[0]!)).toMatch(
    /^\[violation].*not confirmed on fresh modules: a new process did not reach.*replay: /s,
  );
});

test('a file is not run again for a bug whose runs change no module', () => {
  const program = `log({ verdict: 'started' }); log(await check((env) => env.assert(false, 'no')));`;
  expect(run(program).map(({ verdict }) => verdict)).toEqual(['started', 'violation']);
});

test.each([
  ['Node', 'const test = (_, body) => body();', undefined],
  ['Vitest', "import { test } from 'vitest';", ['node_modules/vitest/vitest.mjs', 'run']],
])("under %s, a module's Set must not survive the crash of a host", (_, head, args) => {
  const program = `${head}
    const crashing = (mainOf) => checkConcurrent({
      async create(env) {
        forget();
        const api = await env.host('api', mainOf(), { faults: ['crash'] });
        return { pay: () => env.work().then(() => api.call((pay) => pay())) };
      },
      calls: { pay: {} },
      runs: 40,
    });
    test('hosts', async () => {
      log(await crashing(() => () => () => isNew(1)));
      log(await crashing((recorded = []) => () => () => recorded.push(1)));
    });`;
  expect(run(program, args).slice(-2).map(summary)).toEqual([
    expect.stringMatching(/^\[unknown] The variable keys \(code.mjs\).*when api crashes/),
    '[ok]',
  ]);
});

test('under Vitest, a branch that never ran has its line in the source file', () => {
  const program = `import { test } from 'vitest';
    const act = (env) => env.work().then(() => door.use(7));
    test('branches', async () => log(await check(act, { runs: 100 })));`;
  const line = code.split('\n').findIndex((text) => text.includes('way === 13')) + 1;
  expect(run(program, ['node_modules/vitest/vitest.mjs', 'run']).at(-1)?.neverRan).toEqual([
    `code.mjs:${line}`,
  ]);
});
