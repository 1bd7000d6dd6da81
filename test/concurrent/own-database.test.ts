/** `env.database` changes only a database that is the test's own. A test is skipped if its server is missing. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import pg from 'pg';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { markSequences } from '../../concurrent/services/databases/postgres-tables.ts';
import { onVirtualClock } from '../../concurrent/services/databases/sql-time.ts';
import { isInstalled, startPostgres, startRedis } from '../../scripts/dev/bench/databases.ts';
import { serve, url } from './servers.ts';
import { simulate } from './support.ts';

beforeEach(() => {
  const cache = mkdtempSync(join(tmpdir(), 'lockstep-cache-'));
  vi.stubEnv('XDG_CACHE_HOME', cache);
  return () => {
    vi.unstubAllEnvs();
    rmSync(cache, { recursive: true });
  };
});

/** Another program evaluates the expression, and stays connected for the rest of the test. */
async function connectOther(expression: string): Promise<void> {
  const child = spawn(process.execPath, ['-e', `${expression}.then(() => console.log())`]);
  onTestFinished(async () => void (child.kill() && (await once(child, 'exit'))));
  await once(child.stdout, 'data');
}

describe.runIf(isInstalled('initdb'))('PostgreSQL', () => {
  serve(startPostgres);
  const urlOf = (name: string) => url.replace(/postgres$/, name);
  const reset = 'delete from item';
  async function sql(name: string, text: string): Promise<number | null> {
    const client = new pg.Client(urlOf(name)).on('error', () => {});
    await client.connect();
    return (await client.query(text).finally(() => client.end())).rowCount;
  }
  async function fill(name: string, rows: number): Promise<void> {
    await sql('postgres', `create database ${name}`);
    await sql(
      name,
      `create table item as select generate_series(1, ${rows}) n; create table knex_migrations as select generate_series(1, 300)`,
    );
  }
  const use = (name: string, more = {}) =>
    simulate((env) => env.database(urlOf(name), { reset, ...more }));

  test.each([
    ['latest', 101, false, 'more than 100 rows'],
    ['blog_dev', 3, false, 'its name'],
    ['blog', 3, true, 'another program'],
    ['team_test', 500, true, 'another program'],
  ])(
    '%s with %i rows is refused, unless it is disposable',
    async (name, rows, isShared, reason) => {
      await fill(name, rows);
      if (isShared) await connectOther(`new (require('pg').Client)('${urlOf(name)}').connect()`);
      await expect(use(name)).rejects.toThrow(new RegExp(`${name}.*${reason}.*disposable: true`));
      expect(await sql(name, 'table item')).toBe(rows);
      expect(await use(name, { disposable: true })).toBe('[ok]');
      expect(await sql(name, 'table item')).toBe(0);
    },
  );

  test("leftovers, fixtures and the test's own connections are admitted", async () => {
    await fill('blog_test', 500);
    expect(await use('blog_test')).toBe('[ok]');
    await fill('mine', 20);
    const own = new pg.Client(urlOf('mine'));
    await own.connect();
    onTestFinished(() => own.end());
    const seed = 'insert into item select generate_series(1, 500)';
    for (const _ of [1, 2]) expect(await use('mine', { reset: `${reset}; ${seed}` })).toBe('[ok]');
    await own.query(seed);
    await expect(use('mine')).rejects.toThrow("somebody's work");
  });

  test('rows that were entered since the last check are not its leftovers', async () => {
    await fill('app_dev', 0);
    const seeded = { reset: `${reset}; insert into item values (1)` };
    for (const _ of [1, 2]) expect(await use('app_dev', seeded)).toBe('[ok]');
    await sql('app_dev', 'create table immigrations as select generate_series(1, 9)');
    await expect(use('app_dev')).rejects.toThrow('10 rows');
  });

  test('a restarted sequence gets its value back after it was marked', async () => {
    await fill('ids', 0);
    const admin = new pg.Client(urlOf('ids'));
    await admin.connect();
    onTestFinished(() => admin.end());
    await admin.query('create sequence id; alter sequence id restart with 1000');
    await (await markSequences(admin, new pg.Client(urlOf('ids'))))();
    expect((await admin.query("select nextval('id')::int")).rows).toEqual([{ nextval: 1000 }]);
  });

  test('the code reaches only the databases that were named and admitted', async () => {
    await fill('other', 200);
    const run = (options?: object) =>
      simulate(async (env) => {
        await env.database(url, { reset: '' });
        if (options) await env.database(urlOf('other'), { reset: '', ...options }).catch(() => {});
        await sql('other', reset);
      });
    for (const options of [undefined, {}])
      expect(await run(options)).toMatch(
        /^\[unknown].*database "other", but the test names "postgres"/,
      );
    expect(await sql('other', 'table item')).toBe(200);
    expect(await run({ disposable: true })).toBe('[ok]');
  });
});

describe.runIf(isInstalled('redis-server'))('Redis', () => {
  serve(startRedis);
  let zero: Redis;
  beforeEach(async () => {
    zero = new Redis(url);
    await zero.multi().flushall().set('kept', 'yes').exec();
    return async () => {
      expect([await zero.get('kept'), await zero.get('k')]).toEqual(['yes', null]);
      await zero.quit();
    };
  });
  const use = (path: string, reset: string, body?: (redis: Redis) => Promise<unknown>) =>
    simulate((env) =>
      env.database(url + path, { reset }).then(() => body?.(new Redis(url + path))),
    );

  test.each<[string, (redis: Redis) => Promise<unknown>]>([
    ['no SELECT', () => new Redis(url).del('kept')],
    ['SELECT', (redis) => redis.pipeline().select(0).del('kept').exec()],
    ['RESET', (redis) => redis.reset().then(() => redis.del('kept'))],
    ['MOVE', (redis) => redis.move('k', 0)],
    ['COPY', (redis) => redis.copy('k', 'kept', 'DB', 0, 'REPLACE')],
    ['SWAPDB', (redis) => redis.swapdb(9, 0)],
    ['a script', (redis) => redis.eval("redis.pcall('select', 0) redis.call('del', 'kept')", 0)],
    ['FLUSHALL in a script', (redis) => redis.eval("redis.call('flushall')", 0)],
  ])('another database is out of reach: %s', async (_, body) => {
    expect(await use('/9', 'SET k 1', body)).toMatch(/^\[unknown].*but the test names "9"/);
  });

  test('a reset and FLUSHALL stay within the database of the URL', async () => {
    const flush = async (redis: Redis) =>
      expect([await redis.flushall(), await redis.dbsize()]).toEqual(['OK', 0]);
    expect(await use('?db=9', 'FLUSHDB; FLUSHALL; SET k 1', flush)).toBe('[ok]');
    expect(await use('/9', 'SELECT 0; FLUSHDB')).toContain('uses database "0"');
    await expect(use('/0?db=9', 'FLUSHDB')).rejects.toThrow('must name one database');
    await expect(use('/99', 'FLUSHDB')).rejects.toThrow('out of range');
  });

  test('many keys are refused', async () => {
    await zero.eval("for key = 1, 100 do redis.call('set', key, 1) end", 0);
    await expect(use('', 'FLUSHDB')).rejects.toThrow('more than 100 keys');
  });

  test("another program's database is refused, and its neighbour is not", async () => {
    await connectOther(`new (require('ioredis').Redis)('${url}').ping()`);
    const own = new Redis(`${url}/2`);
    onTestFinished(() => own.disconnect());
    await own.ping();
    await expect(use('', 'FLUSHDB')).rejects.toThrow('1 key, and another program');
    for (const _ of [1, 2]) expect(await use('/1', 'SET k 1')).toBe('[ok]');
  });
});

test.each(["raise 'no update after current_date'", "execute 'select $1' using 'current_date'"])(
  'the virtual clock leaves the text in %s',
  (body) => {
    expect(onVirtualClock(body, () => {}, true)).toBe(body);
  },
);
