/** The habits of drivers and libraries raise no alarm, and hide no bug. */
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import https from 'node:https';
import { createRequire } from 'node:module';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import type { Env, HostFault } from '../../concurrent/concurrent.ts';
import { check, simulate, sleep, summary } from './support.ts';

function withApi(act: (env: Env) => Promise<unknown>, faults: readonly HostFault[] = []) {
  const main = () => http.createServer((_, response) => response.end()).listen(80);
  return check({
    create: (env) => env.host('api', main, { faults }).then(() => ({ act: () => act(env) })),
    calls: { act: {} },
    clients: 2,
    callsMax: 1,
    runs: 25,
    shrink: false,
    ...(faults.length > 0 && { earlyTimersMax: 0 }),
  });
}

const giveUp = (error: Error) => () =>
  Promise.race([fetch('http://api/'), sleep(2000).then(() => Promise.reject(error))]);

test.each<[HostFault[]]>([[[]], [['partition']]])(
  'an error after a delay is indeterminate in any wording, and is named (%j)',
  async (faults) => {
    expect(await withApi(giveUp(new Error('no luck')), faults)).toMatchObject({
      verdict: 'ok',
      remarks: expect.arrayContaining([expect.stringContaining('no luck')]),
    });
  },
);

test('so is an error after a crashed host has refused the connection', async () => {
  const act = () => fetch('http://api/').catch(() => Promise.reject(new Error('no luck')));
  expect(summary(await withApi(act, ['crash']))).toBe('[ok]');
});

test.each([
  new TypeError('a mistake'),
  Object.assign(new Error('a duplicate key'), { code: '23505' }),
])('a delay does not explain %s', async (error) => {
  expect((await withApi(giveUp(error))).kind).toBe('unexpected error');
});

test('a cache that fills in the first runs is ok, but a violation in those runs is not', async () => {
  let calls = 0;
  const warming = await withApi((env) =>
    env.work().then(() => (++calls < 7 ? env.work() : undefined)),
  );
  expect([warming.verdict, warming.remarks?.[0]]).toEqual([
    'ok',
    expect.stringContaining('began again'),
  ]);
  calls = 0;
  expect(
    (await withApi((env) => env.work().then(() => env.assert(++calls !== 7, 'cold')))).kind,
  ).toBe('not repeatable');
});

test('in some runs a step takes a millisecond', async () => {
  const result = await withApi(async (env) => {
    const start = Date.now();
    await env.work();
    env.assert(Date.now() === start, 'later');
  });
  expect(summary(result)).toMatch(/^\[violation].*each step takes a millisecond/s);
});

test('node:https reaches a host', async () => {
  const result = await simulate(async (env) => {
    const answer: http.RequestListener = ({ url }, response) => response.end(url);
    await env.host('plain', () => http.createServer(answer).listen(443));
    await env.host('secure', () => https.createServer(answer).listen(443));
    for (const host of ['plain', 'secure', 'secure'])
      for (const options of [{}, { agent: new https.Agent() }])
        expect(
          await text((await once(https.get(`https://${host}/a`, options), 'response'))[0]),
        ).toBe('/a');
  });
  expect(result).toBe('[ok]');
});

test('the static methods of a wrapped class are requests', async () => {
  class Model {
    id = 1;
    static find = async () => new Model();
  }
  expect(await simulate((env) => env.wrap('Model', Model).find())).toBe('[ok]');
  expect(await simulate(async (env) => new (env.wrap('Model', Model))())).toMatch(
    /^\[unknown] new Model/,
  );
});

test('what is not supported is unknown, with advice that applies', async () => {
  for (const [url, advice] of Object.entries({
    'sqlite:app.db': /^\[unknown] SQLite.*settings can choose PostgreSQL/,
    './data/app.sqlite': /^\[unknown] SQLite/,
    'mysql://127.0.0.1:1/x?ssl=true': /^\[unknown] A database with TLS.*without it/,
    'mongodb://127.0.0.1:1,127.0.0.1:2/x': /^\[unknown] MongoDB on several hosts.*one server/,
  }))
    expect(await simulate((env) => env.database(url, { reset: '' }))).toMatch(advice);
  expect(summary(await withApi(async () => once(http2.connect('http://api'), 'connect')))).toMatch(
    /^\[unknown] HTTP\/2/,
  );
});

/** Stands in for a module of a package that the project does not install. */
function install<T>(path: string, exports: T): T {
  const { cache } = createRequire(import.meta.url);
  cache[path] = { exports } as NodeJS.Module;
  onTestFinished(() => void Reflect.deleteProperty(cache, path));
  return exports;
}

test("other calls may run while bcrypt's addon hashes", async () => {
  const addon = install('/bcrypt/bcrypt.node', {
    encrypt(..._: unknown[]) {},
    encrypt_sync: (word: string) => `#${word}`,
  });
  const create = (env: Env) => {
    const users: unknown[] = [];
    return {
      async signUp() {
        if (users.length === 0)
          users.push(
            await new Promise((done) =>
              addon.encrypt('a', (_: unknown, hash: string) => done(hash)),
            ),
          );
        env.assert(users.length === 1, users.join());
      },
    };
  };
  expect((await check({ create, calls: { signUp: {} }, clients: 2 })).kind).toBe('assert #a,#a');
});

test("each host has its own copy of undici's global agent", async () => {
  class Agent {
    dispatch(): Agent {
      return this;
    }
  }
  install('/undici/lib/dispatcher/agent.js', Agent);
  // This makes Node install its own global agent, as importing undici would.
  new Response();
  const dispatch = () =>
    Reflect.get(globalThis, Symbol.for('undici.globalDispatcher.1')).dispatch();
  const result = await simulate(async (env) => {
    const a = await env.host('a', dispatch);
    const b = await env.host('b', dispatch);
    expect([a.app === b.app, a.app === (await a.call(dispatch))]).toEqual([false, true]);
  });
  expect(result).toBe('[ok]');
});
