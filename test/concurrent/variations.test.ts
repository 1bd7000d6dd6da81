/** The schedules that real Node has: time passes without a timer, and calls share turns. */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  type Env,
  kv,
  type Options,
  type Result,
  register,
  unique,
} from '../../concurrent/concurrent.ts';
import { check, key, sleep, summary } from './support.ts';

/** The ok has a remark on a failure, whose token gives the violation. */
async function expectRemark<T>(options: Options<T>, remark: RegExp): Promise<Result> {
  const result = await check(options);
  expect(summary(result)).toBe('[ok]');
  const [, replay = ''] =
    /replay: '(.*?)'/.exec(result.remarks?.find((one) => remark.test(one)) ?? '') ?? [];
  const replayed = await check({ ...options, replay });
  expect(replayed.verdict).toBe('violation');
  return replayed;
}

describe('a lease without a timer', () => {
  const leasing = (millis: number, isFenced: boolean) => (env: Env) => {
    const row = { until: 0, token: 0, total: 0 };
    const db = env.wrap('db', {
      lease: async () =>
        row.until > Date.now()
          ? undefined
          : { ...Object.assign(row, { until: Date.now() + millis, token: row.token + 1 }) },
      save: async (token: number, total: number) =>
        (!isFenced || token === row.token) && Object.assign(row, { until: 0, total }),
    });
    let saved = 0;
    const add = async (): Promise<void> => {
      const lease = await db.lease();
      await env.work();
      if (lease && (await db.save(lease.token, lease.total + 1))) saved++;
    };
    return { add, isWhole: () => saved === row.total };
  };
  const testOf = (millis: number, isFenced: boolean) => ({
    create: leasing(millis, isFenced),
    calls: { add: {} },
    atEnd: ({ isWhole }: { isWhole(): boolean }) => isWhole(),
    runs: 200,
  });

  test.each([50, 300_000, 86_400_000])('of %i ms expires during the work', async (millis) => {
    const { story, token = '' } = await check(testOf(millis, false));
    expect(story).toMatch(/a delay of .*atEnd returned false.*earlyTimersMax: 0/s);
    expect((await check({ ...testOf(millis, false), replay: token })).story).toBe(story);
    expect(summary(await check(testOf(millis, true)))).toBe('[ok]');
  });

  test('does so in a scenario, but not with earlyTimersMax: 0', async () => {
    const { create, atEnd } = testOf(300_000, false);
    const scenario = [[{ type: 'add' }], [{ type: 'add' }]] as const;
    expect((await check({ create, atEnd, scenario })).kind).toBe('atEnd');
    expect(summary(await check({ ...testOf(300_000, false), earlyTimersMax: 0 }))).toBe('[ok]');
  });
});

test('an expiry that needs no race is a remark', async () => {
  const create = (env: Env) => {
    const rows = new Map<string, readonly [number, number]>();
    return env.wrap('cache', {
      put: async (name: string, value: number) => void rows.set(name, [value, Date.now() + 60_000]),
      get: async (name: string) =>
        (rows.get(name)?.[1] ?? 0) > Date.now() ? rows.get(name)?.[0] : null,
    });
  };
  const calls = { get: { key }, put: { key, value: unique } };
  await expectRemark({ create, calls, object: kv, runs: 200 }, /after a delay of/);
});

describe('an error after a delay', () => {
  test('is a violation if it needs a race', async () => {
    const create = (env: Env) => {
      const jobs = new Map<symbol, { readonly until: number; result?: number }>();
      const act = async (): Promise<void> => {
        for (const [id, { until }] of jobs) if (until < Date.now()) jobs.delete(id);
        const id = Symbol();
        jobs.set(id, { until: Date.now() + 60_000 });
        await env.work();
        jobs.get(id)!.result = 1;
      };
      return { act };
    };
    const options = { create, calls: { act: {} }, runs: 200 };
    expect(summary(await check(options))).toMatch(/^\[violation].*TypeError.*earlyTimersMax: 0/s);
    expect(summary(await check({ ...options, earlyTimersMax: 0 }))).toBe('[ok]');
  });

  test('passes with the line that the report prints, if the code throws it on purpose', async () => {
    const create = (env: Env) => {
      const lease = { until: 0, token: 0 };
      const act = async (): Promise<void> => {
        if (lease.until > Date.now()) return;
        const { token } = Object.assign(lease, { until: Date.now() + 50, token: lease.token + 1 });
        await env.work();
        if (token !== lease.token) throw new Error(`lease ${token} lost`);
        lease.until = 0;
      };
      return { act };
    };
    const options = { create, calls: { act: {} }, runs: 200 };
    const [, pattern] = /^refusals: \/(.+)\/$/m.exec(summary(await check(options))) ?? [];
    expect(pattern).toContain('lost');
    expect(summary(await check({ ...options, refusals: new RegExp(pattern!) }))).toBe('[ok]');
  });

  test('is a remark if it needs none', async () => {
    const create = (env: Env) => {
      const until = Date.now() + 60_000;
      const act = async (): Promise<void> => {
        await env.work();
        if (Date.now() > until) throw new Error('the token has expired');
      };
      return { act };
    };
    await expectRemark({ create, calls: { act: {} }, runs: 200 }, /after a delay of/);
  });
});

test("a client's next call may start in the turn of the timer that ended its last one", async () => {
  const create = (env: Env) => {
    let endedInThisTurn = false;
    const act = async (): Promise<void> => {
      env.assert(!endedInThisTurn, 'at once');
      await sleep(5);
      endedInThisTurn = true;
      process.nextTick(() => (endedInThisTurn = false));
    };
    return { act };
  };
  const options = { create, calls: { act: {} } };
  const { story, token = '' } = await check(options);
  expect(story).toContain('at once');
  expect((await check({ ...options, replay: token })).story).toBe(story);
  expect(summary(await check({ ...options, microtasks: false }))).toBe('[ok]');
});

describe('a scenario starts its clients in one turn too', () => {
  const scenario = [[{ type: 'act' }], [{ type: 'act' }]] as const;
  const sharing = (fail: (env: Env) => void) => (env: Env) => {
    let isStarting = false;
    const act = (): Promise<void> => {
      if (isStarting) fail(env);
      isStarting = true;
      queueMicrotask(() => (isStarting = false));
      return env.work();
    };
    return { act };
  };

  test('and finds an error there', async () => {
    const create = sharing(() => JSON.parse('{'));
    expect((await check({ create, scenario })).kind).toBe('unexpected error');
  });

  test('and a false assertion, whose report has the option with which the test passes', async () => {
    const options = { create: sharing((env) => env.assert(false, 'no')), scenario };
    expect(summary(await check(options))).toMatch(/^\[violation].*microtasks: false/s);
    expect(summary(await check({ ...options, microtasks: false }))).toBe('[ok]');
  });
});

test.each([
  ['early', (waited: number) => waited >= 20],
  ['late', (waited: number) => waited <= 20],
])('a timer that fires %s by the clock is a remark', async (_, holds) => {
  const create = (env: Env) => ({
    async act() {
      const start = Date.now();
      await sleep(20);
      env.assert(holds(Date.now() - start), 'inexact');
    },
  });
  await expectRemark({ create, calls: { act: {} }, runs: 100 }, /early or late/);
});

test('a write that an early timer loses is a violation', async () => {
  const create = () => {
    let row: number | null = null;
    async function write(value: number): Promise<void> {
      const deadline = Date.now() + 50;
      await sleep(50);
      if (Date.now() >= deadline) row = value;
    }
    return { write, read: () => row };
  };
  const calls = { read: {}, write: { value: unique } };
  const result = await check({ create, calls, object: register(), runs: 300 });
  expect(summary(result)).toMatch(/^\[violation].*1 ms early/s);
});

test('a call that fails only if it starts in a callback is a violation', async () => {
  const create = (env: Env) => ({
    async act() {
      let hasTicked = false;
      process.nextTick(() => (hasTicked = true));
      await undefined;
      env.assert(!hasTicked, 'nextTick came first');
      await env.work();
    },
  });
  const result = await check({ create, calls: { act: {} }, microtasks: false });
  expect(summary(result)).toMatch(/^\[violation].*start in a callback/s);
});

describe('an outage exhausts the retries', () => {
  const create = (env: Env) => {
    const send = env.wrap('send', async () => {}, { faults: ['error before effect'] });
    const attempt = (left: number): Promise<void> =>
      send().catch(() => (left > 1 ? attempt(left - 1) : env.assert(false, 'dropped')));
    return { act: () => attempt(5) };
  };
  const options = { create, calls: { act: {} }, runs: 100 };

  test('as a violation, whose report has the faultsMax with which the test passes', async () => {
    const { story, token = '' } = await check(options);
    expect(story).toMatch(/dropped.*has 5 faults.*^faultsMax: 4$/ms);
    expect((await check({ ...options, replay: token })).story).toBe(story);
    expect((await check({ ...options, faultsMax: 5 })).kind).toBe('assert dropped');
    expect(summary(await check({ ...options, faultsMax: 4 }))).toBe('[ok]');
  });
});

test('an error in a timer long after the calls is found', async () => {
  const create = (env: Env) => {
    let ticks = 0;
    setInterval(() => ++ticks === 100 && JSON.parse('{'), 1000);
    return { act: () => env.work() };
  };
  expect((await check({ create, calls: { act: {} } })).kind).toBe('error in a timer');
});

test('an always that a timer breaks long after the calls is a violation', async () => {
  const create = (env: Env) => {
    let ticks = 0;
    setInterval(() => ticks++, 1000);
    return { act: () => env.work(), isWhole: () => ticks < 100 };
  };
  const result = await check({ create, calls: { act: {} }, always: ({ isWhole }) => isWhole() });
  expect(summary(result)).toMatch(/^\[violation].*always returned false/s);
});

describe('a class that reads the clock', () => {
  const quota = (millis: number) =>
    class {
      until = 0;
      take(): boolean {
        const isFree = Date.now() >= this.until;
        if (isFree) this.until = Date.now() + millis;
        return isFree;
      }
    };
  const testOf = (millis: number) => ({
    create: (env: Env) => env.wrap('quota', new (quota(millis))()),
    calls: { take: {}, sleep: { ms: fc.constantFrom(400, 1000) } },
    object: quota(1000),
    runs: 150,
  });

  test('passes against itself', async () => {
    expect(summary(await check(testOf(1000)))).toBe('[ok]');
  });

  test.each([300, 5000])('fails against a window of %i ms', async (millis) => {
    expect((await check(testOf(millis))).kind).toBe('not linearizable');
  });
});

describe('a doubt that only a run beyond the enumeration of a scenario has rules out ok', () => {
  const scenario = [[{ type: 'act' }], [{ type: 'act' }]] as const;
  /** A synchronous method of a nested object cannot be scheduled, which raises a doubt. */
  const databaseOf = (env: Env) => env.wrap('db', { ping: async () => {}, cache: { peek() {} } });

  async function expectDoubt(create: Options<{ act(): unknown }>['create']) {
    const report = summary(await check({ create, scenario }));
    expect(report).toMatch(/^\[unknown].*db.cache.peek is not scheduled/s);
  }

  test('in a variation', () =>
    expectDoubt((env) => {
      const db = databaseOf(env);
      let isStarting = false;
      const act = (): Promise<void> => {
        if (isStarting) db.cache.peek();
        isStarting = true;
        queueMicrotask(() => (isStarting = false));
        return db.ping();
      };
      return { act };
    }));

  test('in a random schedule, whose steps take time', () =>
    expectDoubt(async (env) => {
      await env.host('api', () => {});
      const db = databaseOf(env);
      const act = async (): Promise<void> => {
        const began = Date.now();
        await db.ping();
        await env.work();
        // Longer times are left to the variation with a delay.
        if (Date.now() > began && Date.now() < began + 10) db.cache.peek();
      };
      return { act };
    }));
});
