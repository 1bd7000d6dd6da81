/** `lockstep fuzz` of a test of async code. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { specFile } from '../concurrent/support.ts';
import { OwnFolder } from './own-folder.ts';

const own = new OwnFolder();
mkdirSync(join(own.path, 'node_modules'));
symlinkSync(join(root, 'examples'), join(own.path, 'node_modules', 'lockstep'));
afterAll(() => own.remove());

/** A shop that may sell more than it has. */
function fuzz(more: string, ...flags: string[]) {
  const text = `import { client } from 'lockstep/concurrent';
    export const test = {
      create: (env) => ({ left: 2, sold: [], async buy(buyer) {
        if (this.left === 0) return;
        globalThis.hasLogged ??= process.stdout.write('a line of the log\\n');
        await env.work();
        this.left--;
        this.sold.push(buyer);
      } }),
      calls: { buy: { client } },
      runs: 1,
      ${more}
    };`;
  writeFileSync(join(own.path, 'shop.ts'), text);
  return own.run('fuzz', 'shop.ts', '--seed', '1', '--jobs', '2', ...flags);
}

test('a violation stops all processes, and its token repeats it', async () => {
  const spec = `spec: { file: ${JSON.stringify(specFile('Stock'))}, observe: ({ left, sold }) => ({ left, sold }) }`;
  const found = JSON.parse((await fuzz(spec, '--seconds', '3600', '--json')).stdout);
  expect(found).toMatchObject({ verdict: 'violation', kind: 'spec', calls: 3, exitCode: 12 });
  expect(await fuzz(`${spec}, replay: '${found.token}'`)).toMatchObject({
    status: 12,
    stdout: expect.stringMatching(/1 run,.*left > 0/s),
  });
}, 240_000);

test('a corpus repeats an old failure, survives the fix, and is left alone if it cannot be used', async () => {
  const always = 'always: ({ left }) => left >= 0,';
  const flags = ['--corpus', 'kept', '--json'];
  const search = async (more: string, events: string) =>
    JSON.parse((await fuzz(more, ...flags, '--events', events, '--jobs', '1')).stdout);
  const found = await search(always, '100000');
  expect(found).toMatchObject({ verdict: 'violation', corpus: { read: 0 } });
  const passed = JSON.parse((await fuzz('', ...flags, '--events', '1000')).stdout);
  expect(passed).toMatchObject({ verdict: 'ok', corpus: { repeated: found.corpus.kept } });
  expect(Math.floor(passed.steps / 100)).toBe(10);
  expect(await search(always, '1')).toMatchObject({
    verdict: 'violation',
    corpus: { read: passed.corpus.kept },
  });

  const [name, ...others] = readdirSync(join(own.path, 'kept'));
  expect(others).toEqual([]);
  const file = join(own.path, 'kept', name!);
  const text = readFileSync(file, 'utf8');
  for (const [bad, message] of [
    [text.slice(0, 50), 'not JSON'],
    [text.replace('"format":1', '"format":2'), 'A newer Lockstep'],
    [text.replace('"client":[', '"client":[-'), 'damaged'],
    ['{"format":1,"trails":[]}', 'another kind of search'],
    [text.replaceAll('"buy"', '"constructor"'), 'no run of the corpus in kept fits'],
  ] as const) {
    writeFileSync(file, bad);
    expect(await fuzz('', '--corpus', 'kept')).toMatchObject({
      status: 64,
      stderr: expect.stringContaining(message),
    });
    expect(readFileSync(file, 'utf8')).toBe(bad);
  }
}, 240_000);

test('with a corpus, the same seed gives new runs', async () => {
  const failure = async () =>
    JSON.parse(
      (
        await fuzz(
          'atEnd: () => false',
          '--corpus',
          'seeds',
          '--jobs',
          '1',
          '--no-shrink',
          '--json',
        )
      ).stdout,
    ).token;
  expect(await failure()).not.toBe(await failure());
}, 240_000);

test('the file of a test may await, unlike its imports, and must export the options', async () => {
  const run = (file: string, text: string) => {
    writeFileSync(join(own.path, file), text);
    return own.run('fuzz', file, '--jobs', '1');
  };
  const waits = `const always = await new Promise((resolve) => setTimeout(resolve, 1, () => false));
    export const test = { create: () => ({ go() {} }), calls: { go: {} }, always };`;
  expect((await run('waits.ts', waits)).status).toBe(12);
  writeFileSync(join(own.path, 'inner.ts'), waits);
  expect((await run('outer.ts', "export { test } from './inner.ts';")).stderr).toContain(
    'outer.ts cannot be loaded: inner.ts uses top-level await',
  );
  expect((await run('made.ts', 'export const test = () => ({});')).stderr).toContain(
    'a `test` that is a function',
  );
}, 240_000);

test('an await that never ends is a mistake in the test', () => {
  writeFileSync(join(own.path, 'stuck.ts'), 'export const test = await new Promise(() => {});');
  const args = [join(root, 'bin', 'lockstep.js'), 'fuzz', 'stuck.ts'];
  expect(spawnSync(process.execPath, args, { cwd: own.path }).status).toBe(64);
}, 240_000);

test('a server that the processes would share is refused', async () => {
  expect(await fuzz("create: (env) => env.wrap('db', {}, { real: true })")).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('add --jobs 1'),
  });
}, 240_000);

test('a host that calls process.send and then loops is reported with its line', () => {
  const text = `export const test = {
    create: (env) => env.host('a', () => { process.send?.('ready'); for (;;); }),
    calls: { recover: {} },
    timeoutMillis: 3000,
  };`;
  writeFileSync(join(own.path, 'loop.ts'), text);
  const args = [join(root, 'bin', 'lockstep.js'), 'fuzz', 'loop.ts', '--jobs', '1'];
  const options = { cwd: own.path, encoding: 'utf8', timeout: 200_000 } as const;
  expect(spawnSync(process.execPath, args, options)).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('exited'),
    stderr: expect.stringMatching(/One turn has used .* loop\.ts/),
  });
}, 240_000);

test('the command exits although the test has started a timer on import', () => {
  const text = `setInterval(() => {}, 1000);
    export const test = { create: () => ({ go() {} }), calls: { go: {} }, always: () => false };`;
  writeFileSync(join(own.path, 'timer.ts'), text);
  const args = [join(root, 'bin', 'lockstep.js'), 'fuzz', 'timer.ts', '--jobs', '1'];
  expect(spawnSync(process.execPath, args, { cwd: own.path, timeout: 200_000 }).status).toBe(12);
}, 240_000);
