/** The reports on a client that connects in the background. They need a Redis server. */
import { createClient } from '@redis/client';
import { Redis } from 'ioredis';
import { describe, expect, test } from 'vitest';
import { isInstalled, startRedis } from '../../scripts/dev/bench/databases.ts';
import { serve, url } from './servers.ts';
import { check, summary } from './support.ts';

describe.runIf(isInstalled('redis-server'))('Redis', () => {
  serve(startRedis);

  /** The client connects in the background, and queues its commands until then. */
  const inBackground = (connect: () => Pick<Redis, 'get' | 'set'>, clients: number) =>
    check({
      async create(env) {
        await env.database(url, { reset: 'FLUSHDB' });
        const redis = connect();
        const add = async () => {
          const n = Number(await redis.get('n')) + 1;
          await redis.set('n', n);
          return n;
        };
        return { add };
      },
      calls: { add: {} },
      clients,
      object: class {
        count = 0;
        add = () => ++this.count;
      },
    });
  const nodeRedis = (onError: (error: unknown) => void) => () => {
    const redis = createClient({ url }).on('error', onError);
    redis.connect().catch(() => {});
    return redis as never;
  };

  test.each([
    ['node-redis', nodeRedis(() => {})],
    ['ioredis', () => new Redis(url).on('error', () => {})],
  ])('a command that %s has queued is shown under its caller', async (_, connect) => {
    const { story = '' } = await inBackground(connect, 2);
    const reads = story.split('\n').filter((row) => /GET n -> nil/i.test(row));
    const columns = reads.map((row) => row.split('|').findIndex((cell) => /GET/i.test(cell)));
    expect(columns.toSorted(), story).toEqual([0, 1]);
    for (const row of reads) expect(row).toContain('| background-connections.test.ts:19');
  });

  const rethrow = (error: unknown) => {
    throw error;
  };

  test.each([
    ['a hang', nodeRedis(rethrow)],
    ['an unhandled error', nodeRedis((error) => void Promise.reject(error))],
  ])('a timeout of a background connection gets advice that fits, after %s', async (_, connect) => {
    const report = summary(await inBackground(connect, 1));
    expect(report).toMatch(/^\[violation].*The connection timed out.*await the connection in/s);
    expect(report).not.toContain('reset the data');
  });
});
