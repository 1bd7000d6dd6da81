/**
 * A host that runs a file has its own modules and its own `process`, and they behave as under Node.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Env, HostOptions } from '../../concurrent/concurrent.ts';
import { check, simulate, sleep, summary } from './support.ts';

type Files = Readonly<Record<string, string>>;

const home = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep modules-')));
afterAll(() => rmSync(home, { recursive: true }));

/** Writes a project, and returns the path of its first file. */
function project(files: Files): string {
  const folder = mkdtempSync(join(home, 'p'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return join(folder, Object.keys(files)[0]!);
}

/** What the program has pushed to its export `seen`. */
async function seenIn(file: string): Promise<unknown> {
  let seen: unknown;
  const result = await simulate(
    async (env) => {
      ({ seen } = (await env.host<{ seen: unknown }>('api', file)).app!);
      await sleep(1000);
    },
    { indeterminate: /^Error: (immediate|tick|rejected|again|socket)$/ },
  );
  return result === '[ok]' ? JSON.parse(JSON.stringify(seen)) : result;
}

const get = async (host = 'api'): Promise<unknown> => (await fetch(`http://${host}/`)).json();
const serving = (body: string): string =>
  `require('http').createServer(async (_, r) => r.end(JSON.stringify(${body}))).listen(80);`;

function checkServer(text: string, options?: HostOptions) {
  const file = project({ 'server.js': text });
  const create = (env: Env) => env.host('api', file, options).then(() => ({ get }));
  return check({ create, calls: { get: {} }, runs: 12, shrink: false, stepsMax: 500 });
}

test.each<[string, string, Files]>([
  [
    'live bindings and every form of export',
    `import f, { n, add, self, 'a b' as ab } from './a.mjs'
    add()
    import * as all from './b.mjs'; import C from './c.mjs';
    seen.push(n, f(), self(), self\`\`, ab, { n }, Object.keys(all).sort(), all.a.n, all.default, new C().x, ((add) => add())(() => 7), this, typeof require);
    try { n = 5 } catch (error) { seen.push(error.name) }`,
    {
      'a.mjs': `#!/usr/bin/env node\nexport let n = 0, { p, q: [r = 1, ...s] } = { q: [] }; export const add = () => n++
        export function self() { return typeof this } export default function /* ( */ () { return 'import.meta' } export { r as 'a b' }`,
      'b.mjs': `export * from './a.mjs'; export * as a from './a.mjs'; export { n as m } from './a.mjs'; export default (1, 2)`,
      'c.mjs': 'export default class { x = 3 }\n[1].map(Number); const global = 1, exports = 2;',
    },
  ],
  [
    'cycles and top-level await',
    `import './a.mjs'; import './b.mjs'; export function early() { return 1 } export let late; seen.push(order, (await import('./a.mjs')).x);
    seen.push(String(await WebAssembly.compile(Buffer.from('0061736d01000000', 'hex'))))`,
    {
      'a.mjs': `globalThis.order = ['a']; export const x = await new Promise((go) => setTimeout(go, 5, 4)); order.push('a2')`,
      'b.mjs': `import { early, late } from './main.mjs'; order.push(early()); try { late } catch (error) { order.push(error.name) }`,
    },
  ],
  [
    'CommonJS, JSON and packages',
    `import a, { n } from './a.cjs'; import way from 'dual'; import json from './d.json' with { type: 'json' }; import { createRequire } from 'module';
    const require = createRequire(import.meta.url); a.n++;
    seen.push(a, n, way, require('dual'), json === require('./d.json'), require('./a.cjs') === a, await a.load(), import.meta.url, import.meta.resolve('dual'), process.argv[1]);
    for (const name of ['./none.mjs', './wrong.mjs']) await import(name).catch((error) => seen.push(error.code ?? error.name))`,
    {
      'a.cjs': `exports.n = 1; exports.__esModule = true; this.default = [require.main === module, __filename, require('./e.mjs').e];
        exports.load = async () => (await import('./e.mjs')) === (await new Function('x', 'return import(x)')('./e.mjs')); return`,
      'd.json': '{}',
      'e.mjs': 'export const e = 2',
      'wrong.mjs': "import { f } from './e.mjs'",
      'node_modules/dual/package.json':
        '{ "exports": { "import": "./i.mjs", "require": "./r.js" } }',
      'node_modules/dual/i.mjs': 'export default 1',
      'node_modules/dual/r.js': 'module.exports = 2',
    },
  ],
  [
    'handlers of errors, signals and the exit',
    `import net from 'node:net';
    const fail = (text) => () => { throw new Error(text) };
    const steps = [() => setImmediate(fail('immediate')), () => process.nextTick(fail('tick')), () => void Promise.reject(new Error('rejected')),
      () => { process.once('unhandledRejection', (error) => next('own', error.message)); Promise.reject(new Error('again')) },
      () => { const server = net.createServer(fail('socket')).listen(0, '127.0.0.1', () => net.connect(server.address().port, '127.0.0.1')) },
      () => process.kill(process.pid), () => { setTimeout(() => seen.push('late')); process.exit(); seen.push('after') }];
    const next = (...what) => { seen.push(what); setTimeout(steps.shift(), 2) };
    process.on('uncaughtException', (error, origin) => next(error.message, origin)).on('SIGTERM', next).prependListener('exit', (code) => seen.push(code));
    process.env.N = 1; next(process.env.N, process.listenerCount('SIGTERM'))`,
    {},
  ],
  [
    'the end of a program that has shut down',
    `import net from 'node:net'; import dgram from 'node:dgram'; import fs from 'node:fs/promises'; import { once } from 'node:events';
    const server = net.createServer((socket) => socket.unref().pipe(socket)).listen(0, '127.0.0.1', () => process.kill(process.pid));
    process.once('beforeExit', () => setTimeout(() => seen.push('more'), 2)).prependListener('exit', (code) => seen.push(code));
    process.on('SIGTERM', async () => {
      setTimeout(() => process.exit(1), 50_000).unref(); AbortSignal.timeout(50_000); server.unref();
      const socket = net.connect(server.address().port, '127.0.0.1').setTimeout(50_000); socket.write('a');
      seen.push(String(await once(socket, 'data'))); socket.unref();
      const udp = dgram.createSocket('udp4').bind(0, '127.0.0.1', () => udp.send('b', udp.address().port, '127.0.0.1'));
      seen.push(String((await once(udp, 'message'))[0])); udp.close();
      seen.push((await fs.stat('.')).isDirectory());
    })`,
    {},
  ],
  [
    'its folder, its environment and a replaced emit',
    `import fs from 'node:fs'; import own from 'node:process';
    process.chdir(fs.mkdtempSync(import.meta.dirname + '/d')); fs.writeFileSync('.env', 'FROM_FILE=1'); process.loadEnvFile();
    seen.push(fs.readdirSync(process.cwd()), process.env.FROM_FILE, own === process, global.process === process, Intl.DateTimeFormat().format() === new Date().toLocaleDateString());
    for (const name of ['.env', 'x'.repeat(256)]) await fs.promises.mkdir(name, { recursive: true }).catch(({ code }) => seen.push(code));
    await import('./bare.mjs').catch(({ name }) => seen.push(name));
    const { emit } = process; process.emit = function (event) { if (event === 'exit') seen.push(event); return emit.apply(this, arguments) };
    setTimeout(() => process.exit(), 2)`,
    { 'bare.mjs': "import d from './d.json'", 'd.json': '1' },
  ],
  [
    'the headers and methods of fetch',
    `import http from 'node:http'; import { once } from 'node:events';
    const server = http.createServer(({ headers }, r) => r.end(JSON.stringify({ ...headers, host: 0 }))).listen(0, '127.0.0.1'); await once(server, 'listening');
    const send = (more) => fetch('http://127.0.0.1:' + server.address().port, { method: 'POST', body: 'a', ...more });
    for (const name of ['transfer-encoding', 'keep-alive', 'upgrade', 'expect', 'content-length']) await send({ headers: { [name]: '9' } }).catch(({ cause }) => seen.push(cause.code));
    const answer = await send(); seen.push(answer.clone().url === answer.url, answer.type, await answer.json(), (await send({ method: 'patch' })).status);
    try { answer.headers.delete('date') } catch ({ name }) { seen.push(name) } server.close()`,
    {},
  ],
])('a host agrees with Node on %s', async (_, main, files) => {
  const head =
    "export const seen = []; process.on('exit', () => console.log(JSON.stringify(seen)));";
  const file = project({ 'main.mjs': `${head}\n${main}`, ...files });
  const real = spawnSync(process.execPath, [file], { encoding: 'utf8', timeout: 60_000 });
  expect(real.status, real.stderr).toBe(0);
  expect(await seenIn(file)).toEqual(JSON.parse(real.stdout));
});

test('each host and each restart has its own modules, packages, globals and environment', async () => {
  const file = project({
    'server.js': `let n = 0; globalThis.kept ??= { n: 0 }; const once = global[Symbol.for('once')] ??= { n: 0 };
      if (require.main === module) ${serving("[++n, ++require('dep').n, (await import('./e.mjs')).next(), ++kept.n, ++once.n * ++(process.__kept ??= { n: 0 }).n, process.env.WHO += '!']")}`,
    'node_modules/dep/index.js': 'exports.n = 0',
    'e.mjs': 'let n = 0; export const next = () => ++n',
  });
  const result = await simulate(async (env) => {
    const a = await env.host('a', file, { env: { WHO: 'a' } });
    await env.host('b', file, { env: { WHO: 7 } });
    const answers = [await get('a'), await get('b'), await get('a')];
    a.inject('crash');
    await a.recover();
    await sleep(10);
    answers.push(await get('a'));
    expect(answers.map(String)).toEqual([
      '1,1,1,1,1,a!',
      '1,1,1,1,1,7!',
      '2,2,2,2,4,a!!',
      '1,1,1,1,1,a!',
    ]);
  });
  expect([result, 'WHO' in process.env, 'kept' in globalThis]).toEqual(['[ok]', false, false]);
});

test("a module's mutex protects one replica, and not two", async () => {
  const file = project({
    'server.js': `const fs = require('fs/promises'); let last = fs.writeFile('n', '');
      async function add() { const { length } = await fs.readFile('n'); await fs.appendFile('n', '.'); return length + 1 }
      ${serving('await (last = last.then(add))')}`,
  });
  const run = (second: string) =>
    check({
      async create(env) {
        await env.host('b', file, { diskOf: await env.host('a', file) });
        await sleep(10);
        const hosts = ['a', second];
        return { add: () => get(hosts.reverse()[0]) };
      },
      calls: { add: {} },
      object: class {
        n = 0;
        add = () => ++this.n;
      },
      runs: 20,
      shrink: false,
    });
  expect(summary(await run('a'))).toBe('[ok]');
  expect(summary(await run('b'))).toMatch(/^\[violation].*server\.js:2/s);
});

const typeScript = {
  'node_modules/typescript/index.js': `module.exports = require(${JSON.stringify(createRequire(import.meta.url).resolve('ts-morph'))}).ts`,
  'tsconfig.json':
    '{ "compilerOptions": { "module": "commonjs", "experimentalDecorators": true, "paths": { "@/*": ["./lib/*"] } } }',
};

test.each([{}, { 'package.json': '{ "type": "module" }' }, typeScript])(
  'TypeScript runs, and reports have its lines: %#',
  async (more) => {
    const files = {
      'main.ts': `import { E, T } from './lib'; import { A } from './a.js'; export const seen: T = [new A(E.b).x]`,
      'lib/index.ts': 'export enum E { a, b } export type T = number[]',
      'a.ts': 'export class A { constructor(readonly x: number) {} }',
      ...more,
    };
    expect(await seenIn(project(files))).toEqual([1]);
    const failing = 'interface I {\n}\n\nexport {}; setTimeout(() => { throw new Error() }, 5)';
    expect(await seenIn(project({ ...files, 'main.ts': failing }))).toMatch(/from main\.ts:4/);
  },
);

test.each([
  'export const seen = []; @((_: unknown) => void seen.push(1)) class A {}',
  'namespace N { export const n = 1 } export const seen = [N.n]',
])("the project's compiler is used, or asked for: %s", async (text) => {
  expect(await seenIn(project({ 'main.ts': text }))).toMatch(/^\[unknown].*package typescript/s);
  const files = { 'main.ts': "export * from '@/a'", 'lib/a.ts': text, ...typeScript };
  expect(await seenIn(project(files))).toEqual([1]);
});

test('a start waits for the last port of a server, and not for a worker', async () => {
  const late = `require('net').createServer().listen(9); setTimeout(() => { ${serving('1')} }, 3000)`;
  expect(summary(await checkServer(late, { faults: ['crash'] }))).toBe('[ok]');
  const file = project({ 'worker.js': 'setInterval(() => exports.hasPolled = true, 1)' });
  expect(await simulate(async (env) => expect((await env.host('w', file)).app).toEqual({}))).toBe(
    '[ok]',
  );
});

test('a top-level await may last for ever, and may fail late', async () => {
  const looping = (body: string) =>
    checkServer(`import { createRequire } from 'module'; const require = createRequire(import.meta.url);
      let wake; ${serving('wake() ?? 1')} for (;;) { await new Promise((go) => wake = go); ${body} }`);
  expect(summary(await looping(''))).toBe('[ok]');
  expect(summary(await looping('null.x'))).toMatch(/^\[violation].*server.js:2: TypeError/s);
});

const thrown = 'void setImmediate(() => null.x) ?? 1';
test.each([
  [serving(thrown), /^\[violation].*TypeError/s],
  [serving('process.abort()'), /^\[violation].*api called process.abort\(\)/s],
  [serving('process.reallyExit(3)'), /^\[violation].*api called process.reallyExit\(3\)/s],
  [serving('process.exit(3)'), /^\[violation].*api called process.exit\(3\)/s],
  [
    `process.on('uncaughtException', () => process.exit(1)); ${serving(thrown)}`,
    /^\[violation].*TypeError/s,
  ],
  [
    `process.on('uncaughtException', () => {}); ${serving(thrown)}`,
    /^\[violation].*TypeError.*The uncaughtException handler of api got/s,
  ],
  [`require('http').get = () => {}; ${serving('1')}`, /^\[ok]/],
  [`const fs = require('fs'); ${serving("fs.close(fs.openSync('/dev/null')) ?? 1")}`, /^\[ok]/],
  ['process.exitCode = 2', /^\[violation].*ended with exit code 2/s],
  ["process.env.TZ = 'Pacific/Chatham'", /^\[unknown].*TZ=Pacific/s],
  [
    "require('fs').writeFileSync(__dirname + '/n.json', '1'); require('./n.json')",
    /^\[unknown].*the host has written/s,
  ],
  ["import('./server.js?again')", /^\[unknown].*second instance/s],
  [
    `import http from 'http'; const require = () => http; ${serving('1')} await new Promise((go) => setTimeout(go, 50))`,
    /^\[ok] api listens before/,
  ],
  ['let let', /^\[unknown].*server.js.*does not compile/s],
])('%s gives %s', async (text, expected) => {
  const before = http.get;
  const result = await checkServer(text);
  expect(`${summary(result)} ${result.remarks}`).toMatch(expected);
  expect(http.get).toBe(before);
});

test('a service that exits after a fault is restarted, and must come up', async () => {
  const failing = (times: number) =>
    checkServer(
      `const fs = require('fs'); fs.appendFileSync('starts', '.'); const { size } = fs.statSync('starts');
      if (size > 1 && size <= 1 + ${times}) try { process.exit(1) } finally { fs.rmSync('starts') } ${serving('1')}`,
      { faults: ['crash'] },
    );
  const once = await failing(1);
  expect(summary(once)).toBe('[ok]');
  expect(String(once.remarks)).not.toContain('restarted');
  expect(summary(await failing(Infinity))).toMatch(/^\[violation].*process.exit\(1\)/s);
});

test('a host imports the names of a CommonJS module', async () => {
  const file = project({
    'main.mjs': "import { a } from './plain.cjs'; if (a !== 1) throw new Error('no a')",
    'plain.cjs': 'exports.a = 1',
  });
  const create = (env: Env) => env.host('a', file).then(() => ({ act: () => env.work() }));
  expect(summary(await check({ create, calls: { act: {} }, runs: 8 }))).toBe('[ok]');
});

test('an answer that was written before process.exit arrives', async () => {
  const file = project({
    'server.js':
      "require('http').createServer((_, r) => r.end('1', () => process.exit())).listen(80)",
  });
  async function create(env: Env) {
    await env.host('api', file);
    let answer: Promise<unknown> | undefined;
    return { act: () => (answer ??= get().catch(() => env.assert(false, 'lost'))) };
  }
  expect(summary(await check({ create, calls: { act: {} }, runs: 20, earlyTimersMax: 0 }))).toBe(
    '[ok]',
  );
});

test('a signal reaches one host, and ends it unless it is handled', async () => {
  const file = project({
    'server.js': `let n = 0; process.on('SIGHUP', () => n++); ${serving('n')}`,
  });
  const result = await simulate(async (env) => {
    const [a] = [await env.host('a', file), await env.host('b', file)];
    const send = (name: string) =>
      a.call(() => process.kill(process.pid, name)).then(() => sleep(5));
    await send('SIGHUP');
    expect([await get('a'), await get('b')]).toEqual([1, 0]);
    await send('SIGTERM');
    await expect(get('a')).rejects.toThrow();
    await a.recover();
    expect(await get('a')).toBe(0);
  });
  expect(result).toBe('[ok]');
});

test('a missing file, a missing package and a wrong variable are named', async () => {
  await expect(simulate((env) => env.host('a', './none.js'))).rejects.toThrow(
    join(import.meta.dirname, 'none.js'),
  );
  await expect(checkServer("require('absent')")).rejects.toThrow("'absent'");
  await expect(checkServer('', { env: { A: {} as string } })).rejects.toThrow('env.A must be');
});

test('2,000 runs free their modules', () => {
  const file = project({
    'test.mjs': `import { checkConcurrent } from '${new URL('../../concurrent/concurrent.ts', import.meta.url)}';
      const { verdict, runs } = await checkConcurrent({ create: (env) => env.host('a', './big.mjs').then(() => ({ act: () => env.work() })), calls: { act: {} }, callsMax: 1 });
      console.log(verdict, runs);`,
    'big.mjs': `import { AsyncLocalStorage } from 'node:async_hooks'; export const big = globalThis.big = Array(30_000).fill(0); const keep = () => big;
      Object.assign(new AsyncLocalStorage(), { big }).run(1, keep); process.on('SIGTERM', keep).on('warning', keep).stdout.on('error', keep);
      const { log } = console; console.log = () => log(big); setTimeout(keep, 1e6);`,
  });
  const reader = new URL('../read-typescript.js', import.meta.url).href;
  const args = ['--max-old-space-size=128', '--import', reader, file];
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' }).stdout).toBe('ok 2000\n');
});
