/** The habits of drivers and libraries raise no alarm, and hide no bug. */
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import https from 'node:https';
import { createRequire } from 'node:module';
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Env, Fault, HostFault } from '../../concurrent/concurrent.ts';
import { check, few, simulate, sleep, summary } from './support.ts';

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
      remarks: expect.arrayContaining([expect.stringContaining('indeterminate: /Error: no luck/')]),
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
  expect(summary(warming)).toBe('[ok]');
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

test('the report on a text that always returns by chance says how to drop it', async () => {
  const create = (env: Env) => ({ state: 'idle', work: () => env.work() });
  const seen: string[] = [];
  const byChance = await check({ ...few, create, always: ({ state }) => (seen[0] = state) });
  expect(summary(byChance)).toMatch(/^\[violation].*braces around/s);
  const settled = await check({
    ...few,
    create,
    always: ({ state }) => {
      seen[0] = state;
    },
  });
  expect(summary(settled)).toBe('[ok]');
  type State = { state: string };
  const problemOf = (state: string) => state === '' || `the state is ${state}`;
  for (const always of [
    ({ state }: State) => state === '' || 'too many',
    ({ state }: State) => state === '' || `state=${state}`,
    ({ state }: State) => (state === '' ? true : state),
    ({ state }: State) => problemOf(state),
    function explicit({ state }: State) {
      return state;
    },
  ])
    expect(summary(await check({ ...few, create, always }))).toMatch(/^\[violation](?!.*braces)/s);
});

test('the report on a fault that no call meets says how to drop it', async () => {
  const withFaults = (faults: readonly Fault[]) =>
    check({
      ...few,
      create(env) {
        env.wrap('mail', () => {}, { faults });
        return { work: () => env.work() };
      },
    });
  expect(summary(await withFaults(['no answer']))).toMatch(/^\[vacuous].*remove it from faults/);
  expect(summary(await withFaults([]))).toBe('[ok]');
});

describe('code that awaits only microtasks', () => {
  type Lock = (task: () => Promise<number>) => Promise<number>;
  const chain = (): Lock => {
    let tail = Promise.resolve(0);
    return (task) => (tail = tail.then(task));
  };
  const queue = (): Lock => {
    const waiters: (() => void)[] = [];
    let holders = 0;
    return async (task) => {
      if (holders++ > 0) await new Promise<void>((wake) => waiters.push(wake));
      return task().finally(() => --holders > 0 && waiters.shift()!());
    };
  };
  const counter = (lock: Lock) => {
    let count = 0;
    const increase = async (): Promise<number> => (count = (await count) + 1);
    return { work: () => lock(increase) };
  };
  const object = class {
    count = 0;
    work = () => ++this.count;
  };
  const calls = { work: {} };

  test.each([chain, queue])('is ok with a remark if its calls wait in a %o', async (lock) => {
    const result = await check({ calls, create: () => counter(lock()), object });
    expect(summary(result)).toBe('[ok]');
    expect(result.remarks).toContainEqual(expect.stringContaining('only microtasks'));
  });

  test('is vacuous even with a check of its own, unless the test says microtasks: true', async () => {
    const create = () => ({ work: async () => void (await null) });
    const options = { calls, create, always: () => true };
    expect((await check(options)).reasonCode).toBe('nothing-wrapped');
    expect(summary(await check({ ...options, microtasks: true }))).toBe('[ok]');
  });
});
