/** The schedules expose real bugs, and are fair enough not to accuse correct code. */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  checkConcurrent,
  client,
  type Env,
  type Fault,
  unique,
} from '../../concurrent/concurrent.ts';
import { Cache, FixedCache, MemoryStore, type Store } from '../../examples/concurrent/cache.ts';
import { FixedLock, Lock } from '../../examples/concurrent/lock.ts';
import { lockTest } from '../../examples/concurrent/tests.ts';
import { cases } from '../effort.ts';
import { asStore, check, sleep, summary } from './support.ts';

const errors: readonly Fault[] = [
  'error before effect',
  'error after effect',
  'effect after error',
];

/** A store whose `put` is replaced. */
function withPut(
  put: (db: Store, key: string, value: number) => Promise<void>,
  faults: readonly Fault[] = [],
) {
  return (env: Env): Store => {
    const db = env.wrap('db', new MemoryStore(), { faults });
    return { get: (key) => db.get(key), put: (key, value) => put(db, key, value) };
  };
}

describe('wrapped dependencies', () => {
  test('a write that is not awaited takes effect late', async () => {
    const result = await check({
      ...asStore,
      create: withPut(async (db, key, value) => void db.put(key, value)),
    });
    expect(result).toMatchObject({ verdict: 'violation', calls: 2 });
    expect(result.story).toMatch(/db\.put\("x", 1\) is sent.*scheduling\.test\.ts:\d+/);
  });

  test('a call that throws for an injected error is indeterminate, even if the code replaces the error', async () => {
    const replace = () => Promise.reject(new Error('could not save'));
    const create = withPut((db, key, value) => db.put(key, value).catch(replace), errors);
    expect(summary(await check({ ...asStore, create, runs: 400 }))).toBe('[ok]');
  });

  test('a mistake in the handling of an injected error is a violation', async () => {
    const create = withPut(
      (db, key, value) => db.put(key, value).catch((error) => error.response.status),
      errors,
    );
    expect(summary(await check({ ...asStore, create }))).toMatch(
      /^\[violation].*Unexpected error from put.*TypeError/s,
    );
  });

  test('a retried write, which needs a fault and several calls, is found with every seed', async () => {
    const create = withPut(
      (db, key, value) => db.put(key, value).catch(() => db.put(key, value)),
      errors,
    );
    for (let seed = 1; seed <= cases(5, 1); seed++)
      expect((await checkConcurrent({ ...asStore, create, seed, shrink: false })).kind).toBe(
        'not linearizable',
      );
  });

  test('an answer that never comes is a hang, unless the code has a timeout', async () => {
    const timeout = () => sleep(30_000).then(() => Promise.reject(new Error('timed out')));
    const create = (hasTimeout: boolean) => (env: Env) => {
      const ping = env.wrap('ping', async () => {}, { faults: ['no answer'] });
      return { ping: () => Promise.race([ping(), ...(hasTimeout ? [timeout()] : [])]) };
    };
    const calls = { ping: {} };
    expect(await check({ calls, create: create(false) })).toMatchObject({ kind: 'hang', calls: 1 });
    expect((await check({ calls, create: create(true) })).kind).toBe('unexpected error');
    expect(summary(await check({ calls, create: create(true), indeterminate: /timed out/ }))).toBe(
      '[ok]',
    );
  });

  test('the option error supplies the injected error', async () => {
    const error = () => Object.assign(new Error('reset'), { code: 'ECONNRESET' });
    const create = (env: Env) => {
      const ping = env.wrap('ping', async () => {}, { faults: errors, error });
      return { ping: () => ping().catch(({ code }) => env.assert(code !== 'ECONNRESET', 'seen')) };
    };
    expect((await check({ create, calls: { ping: {} } })).kind).toBe('assert seen');
  });

  test('requests overtake each other, unless the target is ordered', async () => {
    const create = (ordered: boolean) => (env: Env) => {
      const db = env.wrap('db', new MemoryStore(), { ordered });
      return { put: async (key: string, value: number) => void db.put(key, value), get: db.get };
    };
    expect((await check({ ...asStore, create: create(false) })).verdict).toBe('violation');
    expect(summary(await check({ ...asStore, create: create(true), runs: 200 }))).toBe('[ok]');
  });

  test('the target receives an argument as it was sent, and a handle as itself', async () => {
    const create = (env: Env) => {
      const handle = { uses: 0 };
      const remote = env.wrap('remote', {
        open: async () => handle,
        write: async (to: object, batch: number[]) =>
          env.assert(to === handle && batch.length === 1, 'changed'),
      });
      const flush = async () => {
        const opened = await remote.open();
        const batch = [1];
        const written = remote.write(opened, batch);
        [batch.length, opened.uses] = [0, opened.uses + 1];
        await written;
      };
      return { flush };
    };
    expect(summary(await check({ create, calls: { flush: {} } }))).toBe('[ok]');
  });
});

describe('fairness', () => {
  const act = (body: (env: Env) => () => Promise<unknown>, options = {}) =>
    check({ create: (env) => ({ act: body(env) }), calls: { act: {} }, runs: 20, ...options });

  test('an interval does not keep an answer waiting', async () => {
    const result = await act((env) => {
      setInterval(() => {}, 1);
      return () => env.work();
    });
    expect(summary(result)).toBe('[ok]');
  });

  test('a hang is found although an interval keeps firing', async () => {
    const result = await act(() => () => new Promise(() => setInterval(() => {}, 1000)), {
      recoveryMillis: 60_000,
    });
    expect(result).toMatchObject({ verdict: 'violation', kind: 'hang', calls: 1, rows: 2 });
  });

  test('a long wait behind an interval is not a hang', async () => {
    const wait = (millis: number) => () => () => {
      const timer = setInterval(() => {}, 1);
      return sleep(millis).then(() => clearInterval(timer));
    };
    expect(summary(await act(wait(500), { runs: 3 }))).toBe('[ok]');
    expect(summary(await act(wait(1e6), { stepsMax: 200 }))).toMatch(/^\[unknown].*Raise stepsMax/);
  });

  test('a spinning caller starves neither the lock holder nor its timer', async () => {
    const result = await act(
      (env) => {
        let isHeld = false;
        const tryLock = env.wrap('tryLock', async () => {
          const wasFree = !isHeld;
          isHeld = true;
          return wasFree;
        });
        return async () => {
          while (!(await tryLock()));
          await env.work();
          await sleep(10);
          isHeld = false;
        };
      },
      { earlyTimersMax: 0, runs: 5 },
    );
    expect(summary(result)).toBe('[ok]');
  });

  test('a loop of immediates does not starve a timeout', async () => {
    const result = await act(() => async () => {
      const deadline = Date.now() + 3;
      while (Date.now() < deadline) await new Promise(setImmediate);
    });
    expect(summary(result)).toBe('[ok]');
  });

  test('a retry loop that never ends is a hang, with a table of bounded length', async () => {
    const spin = (env: Env) => async () => {
      for (;;) await env.work().then(() => sleep(10));
    };
    const result = await act(spin, { recoveryMillis: 1000 });
    expect(result).toMatchObject({
      kind: 'hang',
      rows: 76,
      story: expect.stringContaining('more rows'),
    });
  });

  test('atEnd gets no faults and no early timeouts', async () => {
    const result = await check({
      create: (env) => env.wrap('db', new MemoryStore(), { faults: errors }),
      calls: asStore.calls,
      atEnd: (db) => Promise.race([db.get('x'), sleep(5).then(() => false)]),
    });
    expect(summary(result)).toBe('[ok]');
  });
});

describe('shared turns', () => {
  test('the race in the lock needs them', async () => {
    expect(summary(await check({ ...lockTest(Lock), microtasks: false, runs: 300 }))).toBe('[ok]');
  });

  test('a check that only holds between turns is marked, and passes with microtasks: false', async () => {
    const create = (env: Env) => {
      let isBusy = false;
      const touch = async () => {
        env.assert(!isBusy, 'busy');
        isBusy = true;
        await Promise.resolve();
        isBusy = false;
      };
      return { touch, idle: () => env.work() };
    };
    const options = { create, calls: { touch: {}, idle: {} }, runs: 200 };
    expect((await check(options)).story).toMatch(
      /\(same turn, 0 microtasks later\).*microtasks: false/s,
    );
    expect(summary(await check({ ...options, microtasks: false }))).toBe('[ok]');
  });
});

test('env.work takes the caller, for a task that a queue runs in the context of another', async () => {
  const create = (env: Env) => {
    const queue: (() => Promise<void>)[] = [];
    const drain = async () => {
      for (; queue[0] !== undefined; queue.shift()) await queue[0]();
      env.assert(tasks < 2 || !hasQueued, 'done');
    };
    let tasks = 0;
    let hasQueued = false;
    const submit = (caller: string) =>
      new Promise<void>((resolve) => {
        tasks++;
        if (queue.push(() => env.work(`task of ${caller}`, caller).then(resolve)) === 1) drain();
        else hasQueued = true;
      });
    return { submit };
  };
  const { story } = await check({ create, calls: { submit: [client] } });
  expect(story).toMatch(/^ +\| +task of c2 begins/m);
});

describe('a scenario', () => {
  const get = { type: 'get', key: 'x' } as const;
  const put = { type: 'put', key: 'x', value: unique } as const;
  const { object } = asStore;
  const plain = (env: Env) => env.wrap('db', new MemoryStore());

  test('has every interleaving of starts, effects and answers', async () => {
    // The binomial coefficients C(6, 3) and C(12, 6).
    expect(await check({ create: plain, object, scenario: [[get], [put]] })).toMatchObject({
      verdict: 'ok',
      runs: 20,
      isComplete: true,
    });
    expect(
      (
        await check({
          create: plain,
          object,
          scenario: [
            [get, put],
            [put, get],
          ],
        })
      ).runs,
    ).toBe(924);
  });

  test('has every fault', async () => {
    const create = (env: Env) => env.wrap('db', new MemoryStore(), { faults: errors });
    // The late effect comes before or after its error.
    expect(await check({ create, scenario: [[put]] })).toMatchObject({
      verdict: 'ok',
      runs: 5,
    });
  });

  test('finds the stale cache, replays it, and keeps the numbers of its clients', async () => {
    const options = { object, scenario: [[put], [get, get]] };
    const result = await check({ ...options, create: (env) => new Cache(plain(env)) });
    expect(result.story).toContain('get x -> null (c2) is stale');
    const replay = result.token ?? '';
    expect(
      (await check({ ...options, replay, create: (env) => new Cache(plain(env)) })).story,
    ).toBe(result.story);
    expect(summary(await check({ ...options, create: (env) => new FixedCache(plain(env)) }))).toBe(
      '[ok]',
    );
  });

  test('is unknown if it has more schedules than runs', async () => {
    const options = { create: plain, scenario: [[get], [put]] };
    expect(await check({ ...options, runs: 19 })).toMatchObject({
      verdict: 'unknown',
      isComplete: false,
    });
    expect((await check({ ...options, runs: 20 })).verdict).toBe('ok');
  });
});

test('millisMax ends a search that has no other limit', async () => {
  const result = await checkConcurrent({ ...lockTest(FixedLock), runs: 1e12, millisMax: 50 });
  expect(result.runs).toBeLessThan(1e12);
});

test('arguments are shrunk, and a token replays values that JSON cannot hold', async () => {
  const create = (env: Env) => ({
    add: async (amount: number, _: bigint) =>
      env.work().then(() => env.assert(amount < 700, 'too much')),
  });
  const options = {
    create,
    calls: { add: { amount: fc.nat(5000), tag: fc.bigInt({ min: 1n, max: 99n }) } },
  };
  const { story, token = '' } = await check(options);
  expect(story).toMatch(/add\(700, \d+n\)/);
  expect((await check({ ...options, replay: token })).story).toBe(story);
});
