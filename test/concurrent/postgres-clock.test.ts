/** Fixtures and definitions that read the time. The tests are skipped if PostgreSQL is missing. */
import pg from 'pg';
import { beforeEach, describe, expect, test } from 'vitest';
import type { DatabaseOptions, Env, Options, Result } from '../../concurrent/concurrent.ts';
import { isInstalled, startPostgres } from '../../scripts/dev/bench/databases.ts';
import { serve, url } from './servers.ts';
import { check, few, sleep, summary } from './support.ts';

describe.runIf(isInstalled('initdb'))('PostgreSQL', () => {
  serve(startPostgres);
  let real: pg.Client;
  beforeEach(async () => {
    real = new pg.Client(url);
    await real.connect();
    await real.query('drop schema public cascade; create schema public');
    return () => real.end();
  });
  type Work = (pool: pg.Pool, env: Env) => Promise<unknown>;
  const run = (
    options: DatabaseOptions,
    work: Work,
    more: Partial<Options<never>> = {},
  ): Promise<Result> =>
    check({
      ...few,
      ...(more as object),
      async create(env) {
        await env.database(url, options);
        const pool = new pg.Pool({ connectionString: url });
        return { work: async () => void (await work(pool, env)) };
      },
    });
  const session = `create table session (until timestamptz, hits int); insert into session values (now() + interval '1 day', 0)`;
  const hit: Work = async (pool, env) => {
    const { rowCount } = await pool.query('update session set hits = hits + 1 where until > now()');
    env.assert(rowCount === 1, 'the session has expired');
  };

  test('a fixture from before the check lasts a day', async () => {
    await real.query(session);
    const result = await run({ reset: 'update session set hits = 0' }, hit);
    expect(summary(result)).toBe('[ok]');
    expect(result.remarks).toContainEqual(expect.stringContaining('2030'));
  });

  test('a race behind such a fixture is found, and its token replays', async () => {
    await real.query(session);
    const racy: Work = async (pool, env) => {
      const { rows } = await pool.query('select hits from session where until > now()');
      env.assert(rows.length === 1, 'the session has expired');
      const update = 'update session set hits = hits + 1 returning hits';
      env.assert((await pool.query(update)).rows[0].hits === rows[0]?.hits + 1, 'a race');
    };
    const database = { reset: 'update session set hits = 0' };
    const { kind, token } = await run(database, racy, { runs: 30 });
    expect(kind).toBe('assert a race');
    expect((await run(database, racy, { replay: token! })).kind).toBe(kind);
  });

  test('a table is partitioned by this year', async () => {
    const year = new Date().getUTCFullYear();
    await real.query(`create table event (at timestamptz default now()) partition by range (at);
      create table recent partition of event for values from ('${year - 1}-12-01') to ('${year + 1}-02-01')`);
    const insert = 'insert into event default values';
    for (const reset of ['delete from event', `delete from event; ${insert}`])
      expect(summary(await run({ reset }, (pool) => pool.query(insert)))).toBe('[ok]');
  });

  test('constraints, policies and rules read the virtual clock, and are restored', async () => {
    await real.query(`create domain past as timestamptz check (value <= now());
      create table event (at past default now(), constraint is_past check (at <= now()));
      create table child () inherits (event);
      comment on constraint is_past on event is 'it''s over';
      create policy recent on event using (at > now() - interval '1 day');
      create table log (at timestamptz);
      create rule logged as on insert to event do also insert into log values (now())`);
    const schema = async () =>
      (
        await real.query(`select concat(conname, pg_get_constraintdef(oid), obj_description(oid)) from pg_constraint where oid > 16384
          union all select qual from pg_policies union all select definition from pg_rules union all select nspname from pg_namespace order by 1`)
      ).rows;
    const before = await schema();
    const result = await run({ reset: 'delete from event; delete from log' }, async (pool, env) => {
      await sleep(60_000);
      await pool.query('insert into event default values');
      const late = pool.query("insert into event values (now() + interval '1 hour')");
      env.assert((await late.catch(({ code }) => code)) === '23514', 'the future is accepted');
      const { rowCount } = await pool.query("select from log where at < now() - interval '1 day'");
      env.assert(rowCount === 0, 'the rule reads the real clock');
    });
    expect(summary(result)).toBe('[ok]');
    expect(await schema()).toEqual(before);
  });

  test('age counts from the virtual date', async () => {
    const result = await run({ reset: '' }, async (pool, env) => {
      const { rows } = await pool.query("select age(date '2000-01-01'), age(xmin) n from pg_class");
      env.assert(rows[0].age.years === 30, 'another age');
    });
    expect(summary(result)).toBe('[ok]');
  });

  test.each(["select 'today'::date", 'select pg_sleep(0), now()', 'select timeofday()'])(
    'the report on %s names the option with which it passes',
    async (sql) => {
      const work: Work = (pool) => pool.query(sql);
      expect(summary(await run({ reset: '' }, work))).toMatch(/^\[unknown].*clock: 'real'/);
      const result = await run({ reset: '', clock: 'real' }, work);
      expect(summary(result)).toBe('[ok]');
    },
  );
});
