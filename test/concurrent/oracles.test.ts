import { describe, expect, test } from 'vitest';
import {
  assertConcurrent,
  blocked,
  driveBySpec,
  type Env,
  type Options,
  queue,
} from '../../concurrent/concurrent.ts';
import { MemoryStore } from '../../examples/concurrent/cache.ts';
import { asStore, check, key, sleep, specFile, summary } from './support.ts';

interface Actor {
  act(): Promise<unknown>;
}

/** A test of a subject whose only method does some work and then `body`. */
function acting(body: (env: Env) => unknown = () => {}): Options<Actor> {
  return { create: (env) => ({ act: () => env.work().then(() => body(env)) }), calls: { act: {} } };
}

const fail = (): never => {
  throw new Error('boom');
};

test.each<[string, Options<Actor>]>([
  ['unexpected error', acting(fail)],
  ['unhandled rejection', acting(() => void Promise.reject(new Error('boom')))],
  ['uncaught exception', acting(() => process.nextTick(fail))],
  ['error in a timer', acting(() => void setTimeout(fail, 60_000))],
  ['hang', acting(() => new Promise(() => {}))],
  ['always', { ...acting(), always: fail }],
  ['always', { ...acting(), always: () => false }],
  ['atEnd', { ...acting(), atEnd: () => sleep(5).then(fail) }],
  ['hang at end', { ...acting(), atEnd: () => new Promise(() => {}) }],
  ['assert wrong', { ...acting(), atEnd: (_, env) => env.assert(false, 'wrong') }],
])('a violation: %s', async (kind, options) => {
  expect(await check(options)).toMatchObject({ verdict: 'violation', kind });
});

test.each<[string, Options<Actor>]>([
  ['No two calls ever overlapped', { ...acting(), clients: 1 }],
  ['No call ever succeeded', { ...acting(fail), refusals: /boom/g }],
  ['env.step was never called', { ...acting(), spec: { file: specFile('Coin') } }],
  [
    'atEnd never ran',
    {
      create: (env) => {
        let calls = 0;
        return { act: () => (calls++ === 0 ? env.work() : new Promise(() => {})) };
      },
      calls: { act: {} },
      object: class {
        calls = 0;
        act = () => (this.calls++ === 0 ? undefined : blocked);
      },
      atEnd: fail,
    },
  ],
])('vacuous: %s', async (reason, options) => {
  await expect(assertConcurrent({ ...options, runs: 30 })).rejects.toThrow(
    new RegExp(`^\\[vacuous].*${reason}`, 's'),
  );
});

test('one call whose own requests overlap is evidence', async () => {
  const create = (env: Env) => ({ act: () => Promise.all([env.work(), env.work()]) });
  expect(summary(await check({ create, calls: { act: {} }, clients: 1 }))).toBe('[ok]');
});

test('a refusal must not have taken effect', async () => {
  const create = (env: Env) => {
    const db = env.wrap('db', new MemoryStore());
    return { get: db.get, put: (key: string, value: number) => db.put(key, value).then(fail) };
  };
  expect((await check({ ...asStore, create, refusals: /boom/ })).kind).toBe('not linearizable');
  expect(summary(await check({ ...asStore, create, indeterminate: /boom/ }))).toBe('[ok]');
});

test.each<[string, (count: number) => unknown]>([
  ['Map', (count) => new Map([['count', count]])],
  ['Set', (count) => new Set([count])],
  ['Date', (count) => new Date(count)],
  ['Buffer', (count) => Buffer.from([count])],
])('a %s is compared with the class by its content', async (_, box) => {
  class Model {
    count = 0;
    act = () => box(++this.count);
  }
  const counting = (step: number) => (env: Env) => {
    let count = 0;
    const increase = async () => {
      count += step;
      return box(count);
    };
    return { act: env.wrap('counter', increase) };
  };
  const options = { calls: { act: {} }, object: Model, runs: 10 };
  expect(summary(await check({ ...options, create: counting(1) }))).toBe('[ok]');
  expect((await check({ ...options, create: counting(2) })).kind).toBe('not linearizable');
});

test('a call that succeeds where the class throws is a violation', async () => {
  const object = class {
    act = fail;
  };
  expect((await check({ ...acting(), object })).story).toContain('throws Error: boom');
});

test('steps are validated against a specification, which may have unlogged actions', async () => {
  const options = acting((env) => env.step('Collect'));
  const file = specFile('Coin');
  const result = await check({ ...options, spec: { file } });
  expect(result).toMatchObject({ kind: 'spec', calls: 2 });
  expect(result.story).toMatch(
    /\[steps:3] Collect.*\n\nno behaviour of Coin explains steps:3, Collect/,
  );
  expect(summary(await check({ ...options, spec: { file, unlogged: ['Toss'] } }))).toBe('[ok]');
});

test('create may be async, and cleanup follows every run, including those that fail', async () => {
  let open = 0;
  const options: Options<Actor> = {
    async create(env) {
      const db = env.wrap('db', new MemoryStore(), { faults: ['error before effect'] });
      await db.put('x', 1);
      await sleep(1000);
      open++;
      return { act: async () => env.assert(await db.get('x').catch(() => 0), 'failed') };
    },
    async cleanup(subject) {
      await subject.act();
      open--;
    },
    calls: { act: {} },
  };
  expect([(await check(options)).kind, open]).toEqual(['assert failed', 0]);
  expect(summary(await check({ ...acting(), cleanup: fail }))).toMatch(
    /^\[unknown] cleanup threw Error: boom/,
  );
  expect(summary(await check({ ...acting(), create: () => new Promise<Actor>(() => {}) }))).toMatch(
    /^\[unknown] create never/,
  );
});

test.each<[string, object]>([
  ['unknown option atend (did you mean atEnd?)', { atend: fail }],
  ['runs must be a whole number of at least 1, not 0', { runs: 0 }],
  ['give either calls or scenario', { calls: undefined }],
  ['calls.act.size must be a fast-check arbitrary', { calls: { act: { size: 1 } } }],
  ['calls.act must list the arguments', { calls: { act: key } }],
  ['rename the argument "type"', { calls: { act: { type: key } } }],
  ['the result of create has no method other', { calls: { other: {} } }],
  ['the class Empty has no method act', { object: class Empty {} }],
  ['queue has no operation act(); it has enqueue(value), dequeue()', { object: queue }],
  ['BlockingMutex has no action Act', { object: specFile('BlockingMutex') }],
  ['there is no file', { object: specFile('Missing') }],
  [
    'Spin is not an action of Coin',
    { ...acting((env) => env.step('Spin')), spec: { file: specFile('Coin') } },
  ],
  ['always must be synchronous', { always: async () => {} }],
  ['was given a promise', acting((env) => env.assert(Promise.resolve(false), 'unseen'))],
  [
    'faults must be a list of',
    { create: (env: Env) => env.wrap('db', {}, { faults: ['error' as never] }) },
  ],
  ['replay is not a token of this test', { replay: 'abc' }],
])('refused: %s', async (message, mistake) => {
  await expect(check({ ...acting(), ...mistake })).rejects.toThrow(message);
});

describe('driveBySpec', () => {
  const coin =
    (toss: () => string, collect: () => unknown = () => {}) =>
    () => {
      let side = 'tails';
      const actions = {
        Toss() {
          side = toss();
        },
        Collect() {
          side = side === 'heads' ? 'gone' : 'stolen';
          return collect();
        },
      };
      return { actions, state: () => ({ side }) };
    };
  const drive = (create: Parameters<typeof driveBySpec>[1], options = {}) =>
    driveBySpec(specFile('Coin'), create, options);
  const fair = () => (Math.random() < 0.5 ? 'heads' : 'tails');

  test('follows the code through nondeterministic actions and several initial states', async () => {
    expect((await drive(coin(fair))).verdict).toBe('ok');
    expect((await drive(coin(() => 'edge'))).story).toMatch(
      /^After Toss:\n\nside: "\w+" in Coin, "edge" in the code$/,
    );
  });

  test('reports errors, escapes and limits', async () => {
    const saved = setTimeout;
    expect((await drive(coin(() => 'heads', fail))).story).toMatch(/Toss, Collect.*boom/s);
    expect(
      (
        await drive(
          coin(
            () => 'heads',
            () => saved(() => {}, 1),
          ),
        )
      ).verdict,
    ).toBe('unknown');
    expect((await drive(coin(fair), { runs: 3 })).verdict).toBe('unknown');
    await expect(drive(() => ({ actions: {}, state: () => ({ side: 'tails' }) }))).rejects.toThrow(
      'no action Toss',
    );
    await expect(drive(() => ({ actions: {}, state: () => ({}) }))).rejects.toThrow(
      'at least one variable',
    );
  });

  test('pass runs the microtasks between two timers', async () => {
    const result = await drive((pass) => {
      let side = 'tails';
      const spin = async () => {
        side = 'spinning';
        await sleep(50);
        await sleep(50);
        side = 'tails';
      };
      return { actions: { Toss: () => Promise.all([spin(), pass(100)]) }, state: () => ({ side }) };
    });
    expect(result).toEqual({ verdict: 'ok', runs: 7 });
  });
});

test('nobody is told to read the state of an object that has none', async () => {
  const create = (env: Env) => ({
    echo: (value: number) => env.work().then(() => value),
    ping: () => env.work().then(() => true),
  });
  const Stateless = class {
    echo = (value: number) => value;
    ping = () => true;
  };
  const remarksOn = async (options: object) => {
    const result = await check({ create, calls: { ping: {} }, runs: 20, ...options });
    return [summary(result), ...(result.remarks ?? [])].join();
  };
  const echo = { value: asStore.calls.put.value };
  expect(await remarksOn({ object: Stateless, calls: { echo } })).toBe('[ok]');
  expect(await remarksOn({ object: Stateless })).toMatch(/^\[vacuous].*has no state/);
  const Lazy = class {
    echo(value: number) {
      (this as { value?: number }).value = value;
      return value;
    }
  };
  expect(await remarksOn({ object: Lazy, calls: { echo } })).toMatch(/^\[vacuous].*Read the state/);
  for (const object of [Stateless, 'serial'])
    expect(await remarksOn({ object, atEnd: () => true })).toBe('[ok]');
});

test('an object that could not have failed is a remark', async () => {
  const create = (env: Env) => {
    const rows = new Map<string, number>();
    const get = async (key: string) => rows.get(key) ?? null;
    const put = async (key: string, value: number) => void rows.set(key, value);
    return env.wrap('db', { get, put });
  };
  const Store = class {
    rows = new Map<string, number>();
    get = (key: string) => this.rows.get(key);
    put = (key: string, value: number) => void this.rows.set(key, value);
  };
  for (const object of [asStore.object, Store]) {
    const writing = { create, object, calls: { put: asStore.calls.put } };
    expect(summary(await check(writing))).toMatch(/^\[vacuous].*could not have failed/);
    expect(await check({ ...writing, atEnd: () => true })).toMatchObject({
      verdict: 'ok',
      remarks: [expect.stringContaining('could not have failed')],
    });
    expect((await check({ create, object, calls: asStore.calls })).remarks).toBeUndefined();
  }
});
