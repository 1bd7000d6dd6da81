/** Users' text stays text in a report, and only the reported run prints its logs. */
import { write, writeSync } from 'node:fs';
import { BroadcastChannel } from 'node:worker_threads';
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  assertConcurrent,
  type Env,
  kv,
  type Options,
  register,
  unique,
} from '../../concurrent/concurrent.ts';
import { check } from './support.ts';

const odd = 'odd\u001b[2J\u009b\u202e\r\n[ok]\n::error::';

test.each<[string, (env: Env) => unknown, Partial<Options<{ get(key: string): unknown }>>?]>([
  ['a result', () => ({ [odd]: odd })],
  ['an error', () => Promise.reject(new Error(odd))],
  ['an unhandled rejection', () => void Promise.reject(odd)],
  ['an assertion', (env) => env.assert(false, odd)],
  ['names', (env) => env.work(odd).then(env.wrap(odd, () => env.step(odd)))],
  ['a host', async (env) => (await env.host(odd, () => {})).inject('crash')],
  ['a returned text', () => {}, { atEnd: () => odd }],
  ['a key', () => 1, { atEnd() {}, object: kv }],
  ['an unused target', (env) => void env.wrap(odd, {}, { faults: ['no answer'] }), { atEnd() {} }],
  ['cleanup', () => {}, { atEnd() {}, cleanup: () => Promise.reject(odd) }],
])('a report escapes %s', async (_, body, more) => {
  const { story } = await check({
    create: (env) => ({ get: (_: string) => body(env) }),
    calls: { get: { key: fc.constant(odd) } },
    atEnd: () => false,
    clients: 1,
    callsMax: 1,
    runs: 1,
    shrink: false,
    ...more,
  });
  expect(story).toContain('odd');
  expect(story).not.toMatch(/(?!\n)\p{C}|^\s*(\[ok\]|::)/mu);
});

test('with hosts, only the reported run prints its logs', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  const printed = vi.spyOn(process.stdout, 'write').mockImplementation(() => true);
  onTestFinished(() => void vi.restoreAllMocks());
  const main = () => [console.log('up %d', 1), process.stdout.write('a'), writeSync(1, 'b')];
  const create = (env: Env) => env.host('api', main).then(() => ({ act: () => env.work() }));
  for (const passes of [true, false])
    await check({ create, calls: { act: {} }, atEnd: () => passes, runs: 5 });
  expect([...log.mock.calls, ...printed.mock.calls].flat()).toEqual(['up 1', 'a', 'b']);
});

test('a logger may write to the descriptor of standard output, as pino does', async () => {
  const printed = vi.spyOn(process.stdout, 'write').mockImplementation(() => true);
  onTestFinished(() => void vi.restoreAllMocks());
  const create = (env: Env) => ({ act: () => env.work().then(() => write(1, 'a', () => {})) });
  const { verdict } = await check({ create, calls: { act: {} }, atEnd: () => true, runs: 50 });
  expect([verdict, printed.mock.calls[0]]).toEqual(['ok', ['a']]);
});

test('an expected result of undefined is printed', async () => {
  const create = (env: Env) => ({ get: () => env.work().then(() => 'old') });
  const object = class {
    get() {}
  };
  const { story } = await check({ create, calls: { get: {} }, object });
  expect(story).toContain('the object could return get() -> undefined.');
});

test('a BroadcastChannel gets advice that applies, and that advice works', async () => {
  const channels: BroadcastChannel[] = [];
  const open = () => channels.push(new BroadcastChannel('idle'));
  onTestFinished(() => void channels.map((channel) => channel.close()));
  const checkWith = (prepare: () => unknown) =>
    check({
      create: (env) => ({ prepared: prepare(), act: () => env.work() }),
      calls: { act: {} },
    });
  expect((await checkWith(open)).story).toMatch(/^A BroadcastChannel.*open it before the check/);
  expect((await checkWith(() => channels)).verdict).toBe('ok');
});

const store = (env: Env) => {
  let stored = 0;
  return {
    read: env.wrap('read', () => stored),
    write: env.wrap('write', (value: number) => {
      stored = value;
    }),
  };
};

test('an ok says so if no call changes the object', async () => {
  const remarksOf = async (calls: object) =>
    String((await check({ create: store, calls, object: register(0) })).remarks);
  expect(await remarksOf({ read: {} })).toContain('code that stores nothing would pass');
  expect(await remarksOf({ read: {}, write: { value: unique } })).not.toContain('stores nothing');
});

test('every remark counts, and only their printing is limited', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
  class Opaque {
    readonly #value = 0;
    read(): number {
      return this.#value;
    }
  }
  const names = [...'abcdefghijkl'];
  const create = (env: Env) =>
    Object.fromEntries(names.map((name) => [name, () => env.work().then(() => new Opaque())]));
  const { remarks = [] } = await assertConcurrent({
    create: (env) => ({ ...create(env), plain: async () => 1 }),
    calls: Object.fromEntries([...names, 'plain'].map((name) => [name, {}])),
    object: 'serial',
    runs: 100,
  });
  expect(remarks.filter((text) => text.includes('compared as {}'))).toHaveLength(12);
  expect(String(log.mock.lastCall).match(/compared as \{}/g)).toHaveLength(10);
  expect(String(log.mock.lastCall)).toContain(`The result has ${remarks.length - 10} more`);
});

test('a key that merges different states is not blamed on the code', async () => {
  const { name, initial, apply, describe } = register(0);
  const object = { name, initial, apply, describe, key: () => '' };
  const calls = { read: {}, write: { value: unique } };
  await expect(check({ create: store, calls, object })).rejects.toThrow('the same key');
});
