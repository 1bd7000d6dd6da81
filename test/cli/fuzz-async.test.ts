/** `lockstep fuzz` of a test of async code. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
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

test('a corpus is refused, and so is a server that the processes would share', async () => {
  expect(await fuzz('', '--corpus', 'kept')).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('does not support --corpus'),
  });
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
  expect(spawnSync(process.execPath, args, { cwd: own.path, encoding: 'utf8' })).toMatchObject({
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
