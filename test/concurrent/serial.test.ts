/** `object: 'serial'` accepts what some serial order of the same code gives, and nothing else. */
import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { type Env, kv, type Options } from '../../concurrent/concurrent.ts';
import { MemoryStore } from '../../examples/concurrent/cache.ts';
import { asStore, check, sleep, summary } from './support.ts';

const serial = (
  open: (env: Env) => () => unknown,
  more: Partial<Options<{ act(): unknown }>> = {},
) =>
  check({
    create: (env) => ({ act: open(env) }),
    calls: { act: {} },
    object: 'serial',
    runs: 30,
    ...more,
  }).then(summary);

test.each([false, true])(
  'it fails in the same run as the bundled object (cached: %s)',
  async (isCached) => {
    const create = (env: Env) => {
      const db = env.wrap('db', new MemoryStore(), {
        faults: ['error before effect', 'effect after error'],
      });
      const cache = new Map<string, unknown>();
      return {
        get: async (key: string) =>
          (isCached && cache.has(key) ? cache : cache.set(key, await db.get(key))).get(key),
        put: (key: string, value: number) => db.put(key, value).then(() => void cache.delete(key)),
      };
    };
    for (const seed of [1, 2]) {
      const options = {
        ...asStore,
        create,
        seed,
        callsMax: 2,
        runs: isCached ? 1000 : 100,
        shrink: false,
      };
      const { verdict, runs } = await check({ ...options, object: kv });
      expect(verdict).toBe(isCached ? 'violation' : 'ok');
      expect(await check({ ...options, object: 'serial' })).toMatchObject({ verdict, runs });
    }
  },
);

test('a generated id may have any value, but calls must agree on it', async () => {
  const open = (isFixed: boolean) => (env: Env) => {
    let id: string | undefined;
    return async () => {
      const found = id;
      await env.work();
      id = (isFixed ? id : found) ?? randomUUID();
      return { id, at: Date.now() };
    };
  };
  expect(await serial(open(false))).toMatch(/^\[violation].*No serial order/s);
  expect(await serial(open(true))).toBe('[ok]');
});

test.each<[string, (old?: string) => string]>([
  ['a text with times', (old = '') => `${old}${new Date().toISOString()} ${randomUUID()} paid; `],
  ['an expiry', (old) => `${Number(old ?? Date.now()) + 3_600_000}`],
])('a lost update of %s is found', async (_, next) => {
  const open = (isFixed: boolean) => (env: Env) => {
    let value: string | undefined;
    return async () => {
      await sleep(10 * Math.random());
      const found = value;
      await env.work().then(() => sleep(20));
      value = next(isFixed ? value : found);
      return value;
    };
  };
  expect(await serial(open(false))).toMatch(/^\[violation].*No serial order/s);
  expect(await serial(open(true))).toBe('[ok]');
});

test.each<[string, () => unknown]>([
  ['jitter', () => Date.now() + Math.floor(15_000 * Math.random())],
  ['rare jitter', () => Date.now() + (Math.random() < 0.1 ? 60_000 : 0)],
  ['rounding', () => 60 * Math.ceil(Date.now() / 60_000)],
  ['a random word', () => `${Date.now()}-${Math.random().toString(36)}`],
])('a time with %s is no violation', async (_, draw) => {
  expect(await serial((env) => () => env.work().then(draw))).toBe('[ok]');
});

test('a result that depends on time is compared at its time', async () => {
  const create = (env: Env) => {
    const end = Date.now() + 60_000;
    return { isOver: () => env.work().then(() => Date.now() > end) };
  };
  const scenario = [
    [{ type: 'isOver' }],
    [{ type: 'sleep', ms: 90_000 }, { type: 'isOver' }],
  ] as const;
  expect(summary(await check({ create, scenario, object: 'serial' }))).toBe('[ok]');
});

test('a cooldown that is shorter than its call is no violation', async () => {
  const open = () => {
    let until = 0;
    return () => {
      const isFree = Date.now() >= until;
      if (isFree) until = Date.now() + 50;
      return sleep(60).then(() => isFree);
    };
  };
  expect(await serial(open, { earlyTimersMax: 0 })).toMatch(/^\[unknown].*a slow call/s);
});

test('a result by chance is unknown, and nothing to compare is vacuous', async () => {
  expect(await serial((env) => () => env.work().then(() => Math.random() < 0.5))).toMatch(
    /^\[unknown].*cannot check/,
  );
  expect(await serial((env) => () => env.work())).toMatch(/^\[vacuous].*no result was compared/);
});

test('a rare random branch is no violation', async () => {
  const open = () => () => (Math.random() < 0.02 ? ['audited'] : []);
  expect(await serial(open, { runs: 200, callsMax: 1 })).not.toContain('[violation]');
});
