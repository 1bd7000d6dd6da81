/** What `reset` prepares and cleans on Redis. The tests are skipped if it is missing. */
import { Redis } from 'ioredis';
import { describe, expect, test } from 'vitest';
import type { Options } from '../../concurrent/concurrent.ts';
import { isInstalled, startRedis } from '../../scripts/dev/bench/databases.ts';
import { serve, url } from './servers.ts';
import { check, few, summary } from './support.ts';

describe.runIf(isInstalled('redis-server'))('Redis', () => {
  serve(startRedis);
  const run = (reset: string, db: number, more: Partial<Options<{ redis: Redis }>> = {}) =>
    check({
      ...few,
      ...(more as object),
      object: class {
        hits = 0;
        work = () => ++this.hits;
      },
      async create(env) {
        await env.database(url, { reset });
        const redis = new Redis(url, { db, disableClientInfo: true });
        return { redis, work: () => redis.incr('hits') };
      },
    });

  test('atEnd closes its client', async () => {
    expect(summary(await run('FLUSHDB', 0, { atEnd: ({ redis }) => redis.quit() }))).toBe('[ok]');
  });

  test('the URL has no number, and the code uses database 1 while that is empty', async () => {
    for (const reset of ['FLUSHALL', 'SELECT 1; FLUSHDB'])
      expect(summary(await run(reset, 1))).toBe('[ok]');
    const other = new Redis(url, { db: 1 });
    await other.set('kept', 'yes');
    expect(summary(await run('FLUSHALL', 1))).toMatch(/^\[unknown].*uses database "1"/);
    expect(await other.get('kept').finally(() => other.quit())).toBe('yes');
  });

  test('a reset stores JSON without quotes around it', async () => {
    const atEnd = async ({ redis }: { redis: Redis }) => (await redis.get('user')) === '{"id":"7"}';
    expect(summary(await run('FLUSHDB; SET user {"id":"7"}', 0, { atEnd }))).toBe('[ok]');
  });
});
