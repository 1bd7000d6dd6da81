/** Users' text stays text in a report, and only the reported run prints its logs. */
import { writeSync } from 'node:fs';
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type Env, kv, type Options } from '../../concurrent/concurrent.ts';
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
  const write = vi.spyOn(process.stdout, 'write').mockImplementation(() => true);
  onTestFinished(() => void vi.restoreAllMocks());
  const main = () => [console.log('up %d', 1), process.stdout.write('a'), writeSync(1, 'b')];
  const create = (env: Env) => env.host('api', main).then(() => ({ act: () => env.work() }));
  for (const passes of [true, false])
    await check({ create, calls: { act: {} }, atEnd: () => passes, runs: 5 });
  expect([...log.mock.calls, ...write.mock.calls].flat()).toEqual(['up 1', 'a', 'b']);
});
