/** Each example's bug is found, shrunk and explained, and its fix passes. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { assertConcurrent, checkConcurrent, type Options } from '../../concurrent/concurrent.ts';
import { Cache, FixedCache } from '../../examples/concurrent/cache.ts';
import { FixedLock, Lock } from '../../examples/concurrent/lock.ts';
import { Checkout, FixedCheckout } from '../../examples/concurrent/payment.ts';
import { FixedPool, Pool } from '../../examples/concurrent/pool.ts';
import { cacheTest, lockTest, paymentTest, poolTest } from '../../examples/concurrent/tests.ts';
import { root } from '../../scripts/repository.ts';
import { cases } from '../effort.ts';
import { summary } from './support.ts';

const page = readFileSync(new URL('../../docs/concurrent.md', import.meta.url), 'utf8');

// biome-ignore lint/suspicious/noExplicitAny: the subjects have different types.
test.each<[string, Options<any>, Options<any>, number, RegExp]>([
  ['cache', cacheTest(Cache), cacheTest(FixedCache), 3, /get x -> null \(c\d\) is stale/],
  ['lock', lockTest(Lock), lockTest(FixedLock), 3, /same turn.*two tasks hold the lock/s],
  ['pool', poolTest(Pool), poolTest(FixedPool), 2, /FAULT.*Hang: query\(\) of c2/s],
  [
    'payment',
    paymentTest(Checkout),
    paymentTest(FixedCheckout),
    1,
    /FAULT.*a timer fires.*payment\.ts:20.*charged twice/s,
  ],
])('the %s has a bug, which its fix removes', async (_, buggy, fixed, calls, report) => {
  for (let seed = 1; seed <= cases(3, 1); seed++) {
    const result = await checkConcurrent({ ...buggy, seed });
    expect(result).toMatchObject({
      verdict: 'violation',
      calls,
      story: expect.stringMatching(report),
    });
    const replay = result.token ?? '';
    expect(replay.length).toBeLessThan(130);
    expect(await checkConcurrent({ ...buggy, replay })).toMatchObject({
      runs: 1,
      story: result.story,
    });
    expect(summary(await checkConcurrent({ ...fixed, replay }))).toBe('[ok]');
  }
  const { remarks = [] } = await assertConcurrent({ ...fixed, runs: cases(1000, 100) });
  expect(remarks).toEqual([]);
});

test.each([
  ['concurrent', 4],
  ['services', 2],
])('the fixes in examples/%s print no remark while branches are counted', (folder, fixes) => {
  const unset = { LOCKSTEP_COVERAGE: '', NODE_V8_COVERAGE: '' };
  const env = { ...process.env, ...unset, TEST_DATABASE_URL: '', TEST_REDIS_URL: '' };
  const args = ['--import', 'tsx', `examples/${folder}/run.ts`];
  const output = String(execFileSync(process.execPath, args, { cwd: root, env, timeout: 200_000 }));
  expect(output.match(/^\[ok] .* runs$/gm)).toHaveLength(fixes);
});

test('assertConcurrent throws the report that the manual shows, except for its line numbers', async () => {
  const error = await assertConcurrent(cacheTest(Cache)).catch((thrown) => thrown);
  const withoutLines = (text: string) => text.replace(/cache\.\w+:\d+/g, 'cache');
  expect(withoutLines(page)).toContain(withoutLines(error.message));
});

test('a stored token of version 1 repeats its run in a test without hosts', async () => {
  const replay =
    'VckxCoAwEETRuwyWQ3DicYYtLBaxkUgMeHwRbCz_-xZn2hbRxgUaN4hpHPs5EhFBuxJbfu-F5dcRRK9Zi7pSRauKEA8';
  expect(await checkConcurrent({ ...cacheTest(Cache), replay })).toMatchObject({
    verdict: 'violation',
    runs: 1,
  });
});
