/** The bounds of the search and of shrinking do not hide a bug. */
import { describe, expect, test } from 'vitest';
import type { Env } from '../../concurrent/concurrent.ts';
import { check, sleep, specFile, summary } from './support.ts';

async function work(env: Env, times: number): Promise<void> {
  for (let done = 0; done < times; done++) await env.work();
}

const heartbeats: Readonly<Record<string, (env: Env) => unknown>> = {
  'an interval': () => setInterval(() => {}, 50),
  'a loop of sleeps and requests': async (env) => {
    for (;;) await sleep(50).then(() => env.work('ping'));
  },
};

describe.each(Object.entries(heartbeats))('beside %s', (_, beat) => {
  const create = (env: Env) => {
    beat(env);
    return {
      async upload() {
        await work(env, 15);
        const timer = setTimeout(() => env.assert(false, `late at ${Date.now() - start}`), 3.6e6);
        const start = Date.now();
        await env.work();
        clearTimeout(timer);
      },
    };
  };

  test("an hour's timeout fires before an answer, on time, and the run can be replayed", async () => {
    const options = { create, calls: { upload: {} }, clients: 1, callsMax: 1, runs: 300 };
    const { story, token = '' } = await check(options);
    expect(story).toMatch(/a timer fires at \d*50 ms.*late at 3600000/s);
    expect((await check({ ...options, replay: token })).story).toBe(story);
  });
});

test('a stall keeps the order of timers, and a scenario has every stall', async () => {
  const create = (env: Env) => ({
    async act() {
      const fired: number[] = [];
      const timers = [90_000, 30_000, 60_000].map((millis) =>
        setTimeout(() => fired.push(millis), millis),
      );
      timers.push(setInterval(() => {}, 7));
      await env.work();
      for (const timer of timers) clearTimeout(timer);
      seen.add(fired.join());
    },
  });
  const seen = new Set<string>();
  await check({ create, scenario: [[{ type: 'act' }]], earlyTimersMax: 1 });
  expect([...seen].sort()).toEqual(['', '30000', '30000,60000', '30000,60000,90000']);
});

describe('a long delay', () => {
  /** The report is lost if it arrives after the whole batch. */
  const create = (length: number, isSafe: boolean) => (env: Env) => {
    let done = 0;
    return {
      async report() {
        const before = done;
        await env.work('report');
        env.assert(isSafe || done - before < length, 'overtaken');
      },
      async batch() {
        for (; done < length; done++) await env.work();
      },
    };
  };
  const scenario = [[{ type: 'report' }], [{ type: 'batch' }]] as const;

  test('is among the schedules of a scenario', async () => {
    const options = { scenario, shrink: false };
    expect((await check({ ...options, create: create(53, false) })).kind).toBe('assert overtaken');
  });

  test('leaves the scenario incomplete if fairness ends it', async () => {
    const options = { scenario, create: create(53, true), stepsMax: 1000 };
    const result = await check(options);
    expect(result.isComplete).toBe(false);
    expect(summary(result)).toMatch(/^\[unknown] The scenario is not complete.*raise stepsMax/);
  });
});

describe('shrinking', () => {
  /** Two deposits lose one. With fewer, the audit throws for another reason. */
  const create = (env: Env) => {
    const entries = [] as { amount: number }[];
    const bank = { total: 0 };
    const deposit = async () => {
      const { total } = bank;
      await env.work();
      bank.total = total + 1;
      entries.push({ amount: 1 });
    };
    return { deposit, isBalanced: () => entries[1]!.amount * entries.length === bank.total };
  };
  const options = { create, calls: { deposit: {} }, seed: 2 };

  test('does not turn a false result into an error', async () => {
    const result = await check({ ...options, atEnd: ({ isBalanced }) => isBalanced() });
    expect(result).toMatchObject({ calls: 2, story: expect.stringContaining('returned false') });
  });

  test('does not turn one error into another', async () => {
    const result = await check({
      ...options,
      atEnd({ isBalanced }) {
        if (!isBalanced()) throw new RangeError('unbalanced');
      },
    });
    expect(result).toMatchObject({ calls: 2, story: expect.stringContaining('unbalanced') });
  });

  test('keeps one call', async () => {
    expect((await check({ ...options, atEnd: () => false })).calls).toBe(1);
  });
});

describe('a limit is not a violation', () => {
  const once = { calls: { act: {} }, clients: 1, callsMax: 1, stepsMax: 500, shrink: false };

  test('for a call that needs more steps', async () => {
    const create = (env: Env) => ({ act: () => work(env, 3000) });
    expect(summary(await check({ ...once, create }))).toMatch(/^\[unknown].*Raise stepsMax/);
  });

  test('for a call of any length that still makes new requests', async () => {
    const create = (env: Env) => ({
      async act() {
        for (let row = 0; row < 1e9; row++) await env.work(`row ${row}`);
      },
    });
    expect(summary(await check({ ...once, create }))).toMatch(/^\[unknown].*still busy/);
  });

  test.each<[string, (env: Env) => Promise<unknown>]>([
    ['requests', (env) => env.work()],
    ['timers', () => sleep(5)],
  ])('for %s that repeat in a call, a restart or atEnd, and would end', async (_, wait) => {
    const repeat = async (env: Env) => {
      for (let left = 60_000; left > 0; left--) await wait(env);
    };
    const restarting = async (env: Env) => {
      let starts = 0;
      await env.host('a', async () => starts++ > 0 && repeat(env), { faults: ['crash'] });
      return { act() {} };
    };
    const results = [
      await check({ ...once, create: (env) => ({ act: () => repeat(env) }) }),
      await check({ ...once, create: (env) => ({ act: () => repeat(env) }), recoveryMillis: 1e6 }),
      await check({ ...once, create: restarting }),
      await check({ ...once, create: () => ({ act() {} }), atEnd: (_, env) => repeat(env) }),
    ];
    for (const result of results)
      expect(summary(result)).toMatch(/^\[unknown].* in 500 steps.*Raise stepsMax/);
  });

  test('for many unlogged steps', async () => {
    const reading = (time: number, more = {}) =>
      check({
        create: (env) => ({ act: () => env.work().then(() => env.step('Read', time)) }),
        scenario: [[{ type: 'act' }], [{ type: 'act' }]],
        spec: { file: specFile('Ticks'), unlogged: ['Tick'], ...more },
      }).then(summary);
    expect(await reading(7)).toMatch(/^\[unknown].*unloggedMax/);
    expect(await reading(500)).toMatch(/^\[unknown].*unloggedMax/);
    expect(await reading(500, { unloggedMax: 500 })).toBe('[ok]');
  });

  test('for background work that outlasts the wait before atEnd', async () => {
    const create = () => {
      let left = 300;
      const act = (): void => void (--left > 0 && setImmediate(act));
      return { act, isDone: () => left === 0 };
    };
    expect(summary(await check({ ...once, create, atEnd: ({ isDone }) => isDone() }))).toMatch(
      /^\[unknown].*Await that work/,
    );
    expect((await check({ ...once, create, atEnd: () => false })).kind).toBe('atEnd');
  });
});
