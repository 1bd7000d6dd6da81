/**
 * `env.database` changes only a database that is the test's own. A test is skipped if its server is
 * missing.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import pg from 'pg';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import type { Env } from '../../concurrent/concurrent.ts';
import { markSequences } from '../../concurrent/services/databases/postgres-tables.ts';
import { onRealClock, onVirtualClock } from '../../concurrent/services/databases/sql-time.ts';
import { isInstalled, startPostgres, startRedis } from '../../scripts/dev/bench/databases.ts';
import { serve, url, useEmptyCache } from './servers.ts';
import { check, few, simulate, summary } from './support.ts';

useEmptyCache();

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
    ['proddb', 3, false, 'its name'],
    ['blog_stage', 3, false, 'its name'],
    ['ab_tests_production', 3, false, 'its name'],
    ['webshop', 80, false, '80 rows'],
    ['blog', 1, true, '1 row'],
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

  test('a foreign table must not lead to a database that may be in use', async () => {
    await fill('depot', 200);
    await sql('postgres', 'create database depot_test');
    const { hostname, port, username } = new URL(url);
    await sql(
      'depot_test',
      `create extension postgres_fdw;
      create server s foreign data wrapper postgres_fdw options (host '${hostname}', port '${port}', dbname 'depot');
      create user mapping for public server s options (user '${username}');
      create foreign table item (n int) server s`,
    );
    await expect(use('depot_test')).rejects.toThrow(/can change database "depot"/);
    expect(await sql('depot', 'table item')).toBe(200);
  });

  test("leftovers, fixtures and the test's own connections are admitted", async () => {
    await fill('blog_test', 500);
    expect(await use('blog_test')).toBe('[ok]');
    await fill('mine', 0);
    const own = new pg.Client(urlOf('mine'));
    await own.connect();
    onTestFinished(() => own.end());
    const seed = 'insert into item select generate_series(1, 500)';
    for (const _ of [1, 2]) expect(await use('mine', { reset: `${reset}; ${seed}` })).toBe('[ok]');
  });

  test('rows that were entered since the last check are not its leftovers', async () => {
    await fill('app_dev', 0);
    const seeded = { reset: `${reset}; insert into item values (1)` };
    for (const _ of [1, 2]) expect(await use('app_dev', seeded)).toBe('[ok]');
    await sql('app_dev', 'create table immigrations as select generate_series(1, 9)');
    await expect(use('app_dev')).rejects.toThrow('10 rows');
  });

  test.each([
    [1, '1 row'],
    [150, 'more than 100 rows'],
  ])('as many other rows as the last check has left are refused: %i', async (count, amount) => {
    const name = `notes${count}`;
    await fill(name, 0);
    const seeded = { reset: `${reset}; insert into item select generate_series(1, ${count})` };
    for (const _ of [1, 2]) expect(await use(name, seeded)).toBe('[ok]');
    await sql(name, 'update item set n = 0 where n = 1');
    await expect(use(name)).rejects.toThrow(amount);
  });

  test('a note with the right number of rows but no hash admits nothing', async () => {
    await fill('unhashed', 0);
    expect(await use('unhashed', { reset: `${reset}; insert into item values (1)` })).toBe('[ok]');
    const notes = join(process.env.XDG_CACHE_HOME!, 'lockstep/databases');
    const note = join(notes, readdirSync(notes)[0]!);
    writeFileSync(note, readFileSync(note, 'utf8').replace(/^1 \w+/, '1'));
    await expect(use('unhashed')).rejects.toThrow('1 row');
  });

  test("a table named migrations counts, unless it has a migration tool's columns", async () => {
    const table = (columns: string) => `create table migrations as select 1 id, ${columns}`;
    await Promise.all([fill('birds', 0), fill('typeorm', 0)]);
    await sql('typeorm', table("2 as timestamp, 'Init' as name"));
    expect(await use('typeorm')).toBe('[ok]');
    await sql('birds', table("'stork' species, 'Africa' route"));
    await expect(use('birds')).rejects.toThrow('1 row');
  });

  test('dynamic SQL, dblink and DROP DATABASE do not reach another database', async () => {
    await Promise.all([fill('ledger', 3), fill('ledger_test', 0)]);
    await sql('ledger_test', 'create extension dblink');
    const wipe = `dblink_exec('${urlOf('ledger')}', '${reset}')`;
    const dynamic = `begin execute $sql$ select ${wipe} $sql$; end`;
    for (const text of [
      `select ${wipe}`,
      `do $$ ${dynamic} $$`,
      'DROP DATABASE IF EXISTS Ledger',
    ]) {
      const run = () => sql('ledger_test', text);
      const later = (env: Env) => env.database(urlOf('ledger_test'), { reset }).then(run);
      for (const start of [run, later]) expect(await simulate(start)).toMatch(/other-data/);
      expect(await use('ledger_test', { reset: text })).toMatch(/other-data/);
    }
    expect(await use('ledger_test')).toBe('[ok]');
    await sql('ledger_test', `create procedure wipe() language plpgsql as $$ ${dynamic} $$`);
    await expect(use('ledger_test', { reset: 'call wipe()' })).rejects.toThrow('any database');
    expect(await sql('ledger', 'table item')).toBe(3);
  });

  test('a database that was disposable is marked, and its copy is not', async () => {
    const seed = 'insert into item select generate_series(1, 500)';
    await fill('given', 500);
    expect(await use('given', { disposable: true })).toBe('[ok]');
    await sql('given', seed);
    await sql('postgres', 'create database given_copy template given');
    await expect(use('given_copy')).rejects.toThrow("somebody's work");
    expect(await use('given')).toBe('[ok]');
  });

  test('a database that a check has filled is refused once it has one more row', async () => {
    await fill('billing', 0);
    const seeded = { reset: `${reset}; insert into item select generate_series(1, 150)` };
    for (const _ of [1, 2]) expect(await use('billing', seeded)).toBe('[ok]');
    await sql('billing', 'insert into item values (0)');
    await expect(use('billing', seeded)).rejects.toThrow("somebody's work");
    expect(await sql('billing', 'table item')).toBe(151);
  });

  test('a database that was empty once is refused when it has real data', async () => {
    await fill('shop_later', 0);
    expect(await use('shop_later')).toBe('[ok]');
    await sql('shop_later', 'insert into item select generate_series(1, 500)');
    await expect(use('shop_later')).rejects.toThrow("somebody's work");
  });

  test('the note of the last check does not admit another database of that name', async () => {
    await fill('again', 0);
    const seed = 'insert into item values (1)';
    expect(await use('again', { reset: `${reset}; ${seed}` })).toBe('[ok]');
    await sql('postgres', 'drop database again with (force)');
    await fill('again', 1);
    await expect(use('again')).rejects.toThrow("somebody's work");
  });

  test.each([
    ['objects', 'select lo_create(0) from generate_series(1, 101)'],
    ['views', 'create materialized view v as select generate_series(1, 101)'],
  ])('data outside of tables counts: %s', async (name, fixture) => {
    await fill(name, 0);
    await sql(name, fixture);
    await expect(use(name)).rejects.toThrow('more than 100 rows');
  });

  test('a parameter of the URL is understood or refused', async () => {
    await fill('shop', 3);
    await sql('shop', 'create schema test; create table test.item ()');
    await expect(use('shop?schema=test')).rejects.toThrow('options=-csearch_path=test');
    await expect(use('shop?dbname=shop_test')).rejects.toThrow('parameter "dbname"');
    const inSchema = 'shop?schema=test&options=-csearch_path=test';
    expect(await use(inSchema, { disposable: true })).toBe('[ok]');
    expect(await sql('shop', 'table item')).toBe(3);
  });

  test.each(['shop_development', 'store', 'postgres'])(
    'a connection to %s before env.database is stopped',
    async (name) => {
      if (name === 'postgres') await sql(name, 'create table item as select generate_series(1, 3)');
      else await fill(name, 3);
      const seeding = (env: Env) => sql(name, reset).then(() => env.database(url, { reset: '' }));
      expect(await simulate(seeding)).toMatch(new RegExp(`^\\[unknown].*"${name}" without`));
      expect(await sql(name, 'table item')).toBe(3);
    },
  );

  test("create migrates before env.database, and the URL has Prisma's usual parameters", async () => {
    await sql('postgres', 'create database prisma_test');
    const url = urlOf('prisma_test');
    const result = await check({
      ...few,
      async create(env) {
        const client = new pg.Client(url);
        await client.connect();
        await client.query('create table if not exists item ()').finally(() => client.end());
        await env.database(`${url}?schema=public&connection_limit=1`, {
          reset: 'delete from item',
        });
        return { work: () => env.work() };
      },
    });
    expect(summary(result)).toBe('[ok]');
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

  test('a disposable database is marked, and the code does not see the mark', async () => {
    const isEmpty = async (redis: Redis) => expect(await redis.dbsize()).toBe(0);
    const keys = (count: number) => `for key = 1, ${count} do redis.call('set', key, 1) end`;
    const options = { reset: 'FLUSHDB', disposable: true };
    expect(await simulate((env) => env.database(`${url}/3`, options))).toBe('[ok]');
    await zero.eval(`redis.call('select', 3) ${keys(400)}`, 0);
    expect(await use('/3', 'FLUSHDB', isEmpty)).toBe('[ok]');
    await expect(use('/3?keyPrefix=test', 'FLUSHDB')).rejects.toThrow('parameter "keyPrefix"');
  });

  test.each(['subscribe', 'psubscribe'] as const)(
    'no message reaches a worker that has called %s',
    async (method) => {
      const worker = new Redis(url);
      onTestFinished(async () => void (await worker.quit()));
      const received: string[] = [];
      for (const event of ['message', 'pmessage']) worker.on(event, (one) => received.push(one));
      await worker[method]('orders');
      const stopped = /^\[unknown].*subscriber outside the test/;
      const script = "return redis.call('publish', 'ord' .. ARGV[1], 1)";
      expect(await use('/9', 'PUBLISH orders 1')).toMatch(stopped);
      expect(await use('/9', '', (redis) => redis.publish('orders', '1'))).toMatch(stopped);
      expect(await use('/9', '', (redis) => redis.eval(script, 0, 'ers'))).toMatch(stopped);
      const own = async (redis: Redis) => {
        await redis.duplicate().subscribe('ordinals');
        await Promise.all([redis.publish('ordinals', '1'), redis.eval(script, 0, 'inals')]);
      };
      expect(await use('/9', '', own)).toMatch(method === 'subscribe' ? '[ok]' : stopped);
      await worker.ping();
      expect(received).toEqual([]);
    },
  );

  test.each([
    'CONFIG SET maxmemory 1',
    'CLIENT KILL TYPE normal',
    'ACL SETUSER default off',
    'SHUTDOWN NOSAVE',
    'FUNCTION FLUSH',
  ])('%s is stopped on a server that has other data', async (line) => {
    const [name = '', ...words] = line.split(' ');
    const stopped = /^\[unknown].*the whole server/;
    expect(await use('/9', line)).toMatch(stopped);
    expect(await use('/9', '', (redis) => redis.call(name, words))).toMatch(stopped);
  });

  test("the server's scripts and its setting for events are left as they were", async () => {
    const hash = String(await zero.script('LOAD', 'return 1'));
    const setting = 'notify-keyspace-events';
    const change = (redis: Redis) =>
      Promise.all([redis.script('FLUSH'), redis.config('SET', setting, 'Ex')]);
    expect(await use('/9', 'SCRIPT FLUSH', change)).toBe('[ok]');
    expect([await zero.evalsha(hash, 0), await zero.config('GET', setting)]).toEqual([
      1,
      [setting, ''],
    ]);
  });

  test('a database with one key is refused', async () => {
    await expect(use('', 'FLUSHDB')).rejects.toThrow(/it has 1 key.*disposable: true/);
  });

  test('a connection before env.database is stopped', async () => {
    const flush = () =>
      new Redis(url, { retryStrategy: () => null }).on('error', () => {}).flushdb();
    expect(await simulate(flush)).toMatch(/^\[unknown].*a Redis database without env.database/);
  });

  test("another program's database is refused, and its neighbour is not", async () => {
    await connectOther(`new (require('ioredis').Redis)('${url}').ping()`);
    const own = new Redis(`${url}/2`);
    onTestFinished(() => own.disconnect());
    await own.ping();
    await expect(use('', 'FLUSHDB')).rejects.toThrow('1 key');
    for (const _ of [1, 2]) expect(await use('/1', 'SET k 1')).toBe('[ok]');
  });
});

test.each(["raise 'no update after current_date'", "execute 'select $1' using 'current_date'"])(
  'the virtual clock leaves the text in %s',
  (body) => {
    expect(onVirtualClock(body, () => {}, true)).toBe(body);
  },
);

test.each([
  'select pg_catalog.now(), "now"(), PG_CATALOG . Clock_Timestamp(), Current_Date, pg_catalog.age(x)',
  "execute e'select \\'a\\', pg_catalog.now()'",
])('a body has its own text again after the check: %s', (body) => {
  const rewritten = onVirtualClock(body, () => {}, true);
  expect(rewritten).not.toBe(body);
  expect(onRealClock(rewritten)).toBe(body);
});
