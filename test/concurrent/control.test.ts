/**
 * Time, randomness and asynchronous context are under control, and whatever is not gives `unknown`
 * with its line.
 */
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import { pbkdf2, pbkdf2Sync, randomBytes, randomInt, randomUUID } from 'node:crypto';
import { lookup } from 'node:dns';
import { EventEmitter, once } from 'node:events';
import { readFile, stat } from 'node:fs/promises';
import { scheduler, setInterval as ticks, setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gunzip, gzip, gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { type Env, unique } from '../../concurrent/concurrent.ts';
import { MemoryStore } from '../../examples/concurrent/cache.ts';
import { asStore, check, sleep, summary } from './support.ts';

const thisFile = new URL(import.meta.url);
const savedSetTimeout = setTimeout;
const savedPerformance = performance;

/** Checks a subject whose only method is `body`. */
async function run(body: (env: Env) => unknown, runs = 10): Promise<string> {
  const act = async (env: Env) => {
    await env.work();
    await body(env);
  };
  return summary(
    await check({ create: (env) => ({ act: () => act(env) }), calls: { act: {} }, runs }),
  );
}

describe('what escapes control gives unknown', () => {
  const at = (what: string) =>
    new RegExp(`^\\[unknown] .*: ${what} at control\\.test\\.ts:\\d+\\.`);

  test('real I/O that is awaited', async () => {
    expect(await run(() => readFile(thisFile))).toMatch(at('FSREQ(PROMISE|CALLBACK)'));
  });

  test('real I/O that is not awaited', async () => {
    expect(await run(() => void stat(thisFile))).toMatch(at('FSREQPROMISE'));
  });

  test('real I/O on a path that only a late run takes', async () => {
    let calls = 0;
    expect(await run(() => void (++calls === 500 && stat(thisFile)), 200)).toMatch(
      at('FSREQPROMISE'),
    );
  });

  test('work on the thread pool', async () => {
    expect(await run(() => lookup('localhost', () => {}))).toMatch(at('GETADDRINFOREQWRAP'));
  });

  test('a timer function that was saved at import', async () => {
    const result = await run(() => new Promise((resolve) => savedSetTimeout(resolve, 1)));
    expect(result).toMatch(at('Timeout'));
    expect(result).toContain('lockstep/concurrent/setup');
  });

  test('real I/O in a run that also violates an assertion', async () => {
    const body = (env: Env) => {
      env.assert(false, 'wrong');
      return stat(thisFile);
    };
    expect(await run(body)).toMatch(at('FSREQPROMISE'));
  });

  test('a wait for a real event from before the check, which looks like a hang', async () => {
    const events = new EventEmitter().setMaxListeners(0);
    const timer = setInterval(() => events.emit('tick'), 40);
    const result = await run(() => once(events, 'tick')).finally(() => clearInterval(timer));
    expect(result).toMatch(/^\[unknown]/);
  });

  test('real I/O that create does not await, although it may await some', async () => {
    const calls = { act: {} };
    const subject = (env: Env) => ({ act: () => env.work() });
    const starts = (env: Env) => {
      stat(thisFile);
      return subject(env);
    };
    expect(summary(await check({ calls, create: starts }))).toMatch(at('FSREQPROMISE'));
    expect(summary(await check({ calls, create: async (env) => starts(env) }))).toMatch(
      at('FSREQPROMISE'),
    );
    const create = async (env: Env) => {
      await stat(thisFile);
      await sleep(1);
      return subject(env);
    };
    expect(summary(await check({ calls, create, cleanup: () => stat(thisFile), runs: 10 }))).toBe(
      '[ok]',
    );
  });

  test('synchronous system calls, logging and AsyncResource are not escapes', async () => {
    const result = await run(() => {
      pbkdf2Sync('a', 'b', 1, 8, 'sha256');
      gzipSync('a');
      process.stdout.write('');
      AsyncResource.bind(() => {})();
      return new Promise((resolve) => process.nextTick(resolve));
    });
    expect(result).toBe('[ok]');
  });
});

test.each<[string, () => Promise<unknown>, unknown]>([
  [
    'Web Crypto',
    async () => (await crypto.subtle.digest('SHA-256', new Uint8Array(1))).byteLength,
    32,
  ],
  [
    'an error of Web Crypto',
    () => crypto.subtle.digest('none', new Uint8Array(1)).catch(({ name }) => name),
    'NotSupportedError',
  ],
  [
    'pbkdf2',
    () => promisify(pbkdf2)('a', 'b', 1, 8, 'sha256'),
    pbkdf2Sync('a', 'b', 1, 8, 'sha256'),
  ],
  [
    'zlib',
    async () => (await promisify(gunzip)(await promisify(gzip)(Buffer.alloc(40_000)))).length,
    40_000,
  ],
  ['an error of zlib', () => promisify(gunzip)('text').catch(({ code }) => code), 'Z_DATA_ERROR'],
  [
    'a dynamic import',
    async () => typeof (await import(`${new URL('support.ts', thisFile)}?again`)).sleep,
    'function',
  ],
])('%s is deterministic work', async (_, work, result) => {
  expect(await run(async () => expect(await work()).toEqual(result))).toBe('[ok]');
});

describe('state outside of create gives unknown', () => {
  const question = /^\[unknown] .*Is state kept outside of create/;

  test('where it would cause a violation', async () => {
    for (let seed = 1; seed <= 10; seed++) {
      const store = new MemoryStore();
      expect(
        summary(await check({ ...asStore, seed, create: (env) => env.wrap('db', store) })),
      ).toMatch(question);
      const hidden = new MemoryStore();
      const methods = () => ({ get: hidden.get.bind(hidden), put: hidden.put.bind(hidden) });
      expect(
        summary(await check({ ...asStore, seed, create: (env) => env.wrap('db', methods()) })),
      ).toMatch(question);
    }
  });

  test('where it would hide one', async () => {
    let isLoaded = false;
    const create = (env: Env) => ({
      async load() {
        if (!isLoaded) await env.work();
        isLoaded = true;
      },
    });
    expect(summary(await check({ create, calls: { load: {} } }))).toMatch(question);
    isLoaded = false;
    expect(
      summary(await check({ create, scenario: [[{ type: 'load' }], [{ type: 'load' }]] })),
    ).toMatch(question);
  });
});

describe('time is virtual', () => {
  const hour = 3_600_000;
  const clocks = () => [
    Date.now(),
    Date.parse(new Date().toISOString()),
    savedPerformance.now(),
    process.uptime() * 1000,
    process.hrtime()[0] * 1000,
    Number(process.hrtime.bigint()) / 1e6,
  ];

  test.each<[string, () => Promise<unknown>]>([
    ['setTimeout', () => sleep(hour)],
    ['a named import from timers/promises', () => wait(hour)],
    ['promisify(setTimeout)', () => promisify(setTimeout)(hour)],
    ['scheduler.wait', () => scheduler.wait(hour)],
    ['AbortSignal.timeout', () => once(AbortSignal.timeout(hour), 'abort')],
    [
      'an aborted wait',
      () =>
        wait(2 * hour, 0, { signal: AbortSignal.timeout(hour) }).catch((error) =>
          expect(error.code).toBe('ABORT_ERR'),
        ),
    ],
    [
      'an interval iterator',
      async () => {
        for await (const _ of ticks(hour)) return;
      },
    ],
  ])('%s advances every clock, including a saved performance object', async (_, waitAnHour) => {
    const result = await run(async () => {
      const before = clocks();
      await waitAnHour();
      expect(clocks().map((now, at) => Math.round(now - before[at]!))).toEqual(
        before.map(() => hour),
      );
    });
    expect(result).toBe('[ok]');
  });

  test('nextTick precedes promises in a timer, and a cleared timer does not fire', async () => {
    const result = await run(async (env) => {
      const order: string[] = [];
      clearTimeout(setTimeout(() => order.push('timeout'), 1));
      clearImmediate(setImmediate(() => order.push('immediate')));
      setTimeout(() => {
        Promise.resolve().then(() => order.push('promise'));
        process.nextTick(() => order.push('tick'));
      });
      await sleep(5);
      env.assert(order.join() === 'tick,promise', order.join());
    });
    expect(result).toBe('[ok]');
  });

  test('immediates keep their order', async () => {
    const numbers = [...Array(25).keys()];
    const result = await run(async () => {
      const order: number[] = [];
      for (const number of numbers) setImmediate(() => order.push(number));
      await sleep(5);
      expect(order).toEqual(numbers);
    }, 3);
    expect(result).toBe('[ok]');
  });

  test('the globals are restored, even if create throws', async () => {
    const globals = () => [
      setTimeout,
      wait,
      Date,
      Date.now,
      performance.now,
      Math.random,
      randomUUID,
      console.log,
      process.listeners('unhandledRejection'),
    ];
    const before = globals();
    const create = (): { act(): void } => {
      throw new Error('no subject');
    };
    await expect(check({ create, calls: { act: {} } })).rejects.toThrow('no subject');
    expect(globals()).toEqual(before);
  });

  test('fake timers and a second check are refused', async () => {
    vi.useFakeTimers();
    await expect(run(() => {}).finally(() => vi.useRealTimers())).rejects.toThrow(
      'vi.useRealTimers()',
    );
    const [first, second] = await Promise.allSettled([run(() => {}), run(() => {})]);
    expect(first).toMatchObject({ value: '[ok]' });
    expect(second).toMatchObject({ reason: { message: expect.stringContaining('Another check') } });
  });
});

test.each<[string, () => unknown]>([
  ['Math.random', () => Math.random()],
  ['randomUUID', () => randomUUID()],
  ['the global crypto.randomUUID', () => crypto.randomUUID()],
  ['getRandomValues', () => crypto.getRandomValues(new Uint32Array(1))[0]],
  ['randomBytes', () => randomBytes(8).toString('hex')],
  ['randomInt', () => randomInt(1e9)],
])('%s is seeded, so a failure that shows its value repeats', async (_, draw) => {
  const body = async (env: Env) => {
    const values = [draw(), draw()];
    await env.wrap('save', async (_: unknown) => {})(values[0]);
    env.assert(values[0] === values[1], `drew ${values}`);
  };
  const result = await run(body);
  expect(result).toMatch(/^\[violation].*drew/s);
  expect(await run(body)).toBe(result);
});

test("the user's AsyncLocalStorage survives awaits, timers and wrapped targets", async () => {
  const storage = new AsyncLocalStorage<number>();
  const result = await check({
    create(env) {
      const assertContext = (id: number) =>
        env.assert(storage.getStore() === id, 'the context is lost');
      const remote = env.wrap('remote', async (id: number) => assertContext(id), {
        faults: ['effect after error'],
      });
      const handle = async (id: number) => {
        await remote(id).catch(() => {});
        await new Promise((resolve) => setTimeout(() => resolve(assertContext(id)), 5));
        assertContext(id);
      };
      return { request: (id: number) => storage.run(id, handle, id) };
    },
    calls: { request: [unique], sleep: [fc.constant(3)] },
  });
  storage.disable();
  expect(summary(result)).toBe('[ok]');
});
