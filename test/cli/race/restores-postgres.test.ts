/** A restore on PostgreSQL is exact, or is refused before anything has changed. */
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { otherDatabaseOf } from '../../../concurrent/race/databases/undo.ts';
import { isInstalled, startPostgres } from '../../../scripts/dev/bench/databases.ts';
import { serve, url } from '../../concurrent/servers.ts';
import { testOtherWriters } from './other-writers.ts';
import {
  lastingEffectOf,
  obstacleIn,
  open,
  rehearsed,
  savesOnlyChanges,
  twoTables,
  undo,
  useSmallHeap,
  writing,
} from './restoring.ts';
import {
  fixture,
  newDatabase,
  outcomesOf,
  query,
  race,
  resultOf,
  workingFolder,
} from './support.ts';

const folder = workingFolder();

describe.runIf(isInstalled('postgres'))('PostgreSQL', () => {
  serve(startPostgres);
  async function create(schema: string): Promise<string> {
    const database = await newDatabase();
    await query(database, schema);
    return database;
  }

  test.each([
    ['a table that is named like a type', '', 'box'],
    ['a row that violates a check', 'alter table t add check (n < 0) not valid', 't'],
    [
      'a row that violates a foreign key',
      `create table p (n int primary key); insert into p values (2);
      alter table t add constraint k foreign key (n) references p not valid; comment on constraint k on t is 'old'`,
      't',
    ],
    ['a rule', 'create rule keep as on delete to t do instead nothing', 't'],
    ['a cached sequence', "create sequence s cache 20; select nextval('s')", 't'],
    ['a value of 9 MB', `update t set note = repeat('abc', 3000000)`, 't'],
  ])('puts back a database with %s', async (_, more, table) => {
    const database = await create(
      `create table ${table} (n int, note text); insert into ${table} values (1, 'a'); ${more}`,
    );
    const rows = () => query(database, `select n, md5(note) from ${table}`);
    const before = await rows();
    await undo(database, () => query(database, `insert into ${table} values (null, 'b')`));
    expect(await rows()).toEqual(before);
  });

  test('a failed rehearsal names the table, and quotes no row', async () => {
    const database = await create(`create domain word as text; create table a (n int);
      create table logins (password word); insert into logins values ('hunter2');
      alter domain word add check (value::int > 0) not valid`);
    const { message } = await rehearsed(database).catch((error) => error);
    expect(message).toMatch(/^the rows of logins could not be put back/);
    expect(message).not.toContain('hunter2');
  });

  const schema = `create table t (n int); create materialized view m as select count(*) from t;
    create table cached (id int generated always as identity (cache 9)); insert into cached default values;
    select lo_from_bytea(0, 'a')`;
  test.each([
    ['insert into t values (1); refresh materialized view m', /rows of m/],
    ['select lo_create(0)', /large objects/],
    ['insert into cached default values', /sequence public.cached_id_seq/],
    ['alter table t add other int', /table public.t/],
    ['create index i on t (n)', /index public.i/],
    ['create schema account', /schema account/],
    ['create view v as select 1', /public.v/],
    ['create sequence s', /sequence public.s/],
    ["create type mood as enum ('good')", /mood/],
    ['grant select on t to public', /table public.t/],
    ["comment on column t.n is 'a'", /table public.t/],
    ["select lo_put(min(oid), 0, 'b') from pg_largeobject_metadata", /large objects/],
  ])('does not repeat a request that runs %j', async (sql, reason) => {
    const database = await create(schema);
    expect(await lastingEffectOf(database, () => query(database, sql))).toMatch(reason);
  });

  describe('with routines', () => {
    // Whether each body is stopped if only a repetition calls it, and if the original has too.
    const bodies = [
      ['if random() > 2 then drop table if exists old; end if', true, true],
      ["execute format('alter table %I drop n', 'old')", true, true],
      ['create temp table tmp (n int); drop table tmp, old', true, true],
      ['perform f0()', true, true],
      ['delete from tenants', true, true],
      ['create table if not exists log (n int)', true, false],
      ['drop table if exists tmp; create temp table "tmp" (n int) on commit drop', false, false],
      ['create table pg_temp.tmp (n int); create index on tmp (n); drop table tmp', false, false],
      [
        "execute format('create temp table %I', 'a'); execute format('drop table %I', 'b')",
        true,
        true,
      ],
      ["execute 'alter table ' || quote_ident('old') || ' drop column n'", true, true],
      ["execute 'create temp table a ()'; execute 'drop table a'", false, false],
      ['insert into log select n from tenants on conflict (n) do update set n = 1', false, false],
      ["/* drop table old */ raise notice 'drop table old'", false, false],
      ['perform 1 as "drop table old", 2 as drop_table, 3 as f0', false, false],
      ['update tenants set n = 1; insert into f0 (n) select n from tenants', false, false],
    ] as const;
    let database: string;
    beforeAll(async () => {
      const routines = bodies.map(
        ([body], at) =>
          `create function f${at}() returns void language plpgsql as $$begin ${body}; end$$`,
      );
      database = await create(`${routines.join(';')}; create table tenants (n int);
        create function leave() returns trigger language plpgsql as 'begin drop schema tenant; end';
        create trigger leave after delete on tenants execute function leave()`);
    });

    test.each(bodies.map(([body, ...wanted], at) => [body, wanted, `select f${at}()`] as const))(
      'stops a call only if it may change the schema: %s',
      async (_, wanted, call) => {
        const obstacles = [
          await obstacleIn(database, call),
          await obstacleIn(database, call, [call]),
        ];
        expect(obstacles.map(Boolean)).toEqual(wanted);
      },
    );
  });

  test("a repetition does not reach a function's DROP", async () => {
    const database = await create(`create table old as select 7 as n;
      create function tidy() returns void language sql as 'drop table old'`);
    vi.stubEnv('STATEMENT', 'select tidy()');
    onTestFinished(() => void vi.unstubAllEnvs());
    const result = resultOf(await race(folder, database, fixture('rare-statement'), '--json'));
    expect(await query(database, 'table old')).toEqual([{ n: 7 }]);
    expect(result.pairs[0]!.reason).toContain('would change the schema (a possible DROP in tidy)');
    expect(result.problems.join()).not.toContain('Another program');
  });

  test('a temporary table and VACUUM change no checksum', async () => {
    const database = await create(schema);
    const client = new pg.Client({ connectionString: database });
    await client.connect();
    onTestFinished(() => client.end());
    const change = async (): Promise<void> => {
      await client.query('create temporary table scratch (id serial primary key, note text)');
      await client.query('vacuum analyze');
    };
    expect(await lastingEffectOf(database, change)).toBeUndefined();
  });

  test('the last restore waits for a server that is down for a moment', async () => {
    const database = await create('create table t (n int)');
    const name = new URL(database).pathname.slice(1);
    const allow = (isAllowed: boolean) =>
      query(url, `alter database ${name} allow_connections ${isAllowed}`);
    let restart: Promise<unknown> | undefined;
    await undo(database, async () => {
      await query(database, 'insert into t values (1)');
      await allow(false);
      await query(
        url,
        `select pg_terminate_backend(pid) from pg_stat_activity where datname = '${name}'`,
      );
      restart = sleep(500).then(() => allow(true));
    });
    await restart;
    expect(await query(database, 'table t')).toEqual([]);
  });

  test('a difference after the last restore is an error that names the table', async () => {
    const database = await create(schema);
    const sql = `create trigger late before update on t for each row execute function suppress_redundant_updates_trigger()`;
    await expect(undo(database, () => query(database, sql))).rejects.toThrow(/late on public.t$/);
  });

  test('a saved state has the primary key of each table', async () => {
    const database = await create(
      'create table t (n int, code text primary key); create table u ()',
    );
    const { keys } = await open(database).save();
    expect(Object.fromEntries(keys!)).toEqual({ t: ['code'], u: [] });
  });

  test('does not read an unchanged table again', async () => {
    const database = await create(twoTables);
    const insert = () => query(database, 'insert into changed values (1)');
    expect(await savesOnlyChanges(database, insert)).toBe(true);
  });

  test('refuses a database that is too large', async () => {
    useSmallHeap();
    const database = await create("create table uploads as select repeat('a', 2000000)");
    await expect(open(database).save()).rejects.toThrow(/more than 1 MB.* uploads/);
  });

  test('dblink counts as another database', () => {
    expect(otherDatabaseOf(open(url), writing('select dblink_exec(?, ?)'))).toMatch(/dblink/);
  });

  test('so does a table whose trigger leads to a foreign table, and no other table', async () => {
    const database = await newDatabase();
    await query(
      `postgres://${new URL(url).username}@${database.split('@')[1]}`,
      `create foreign data wrapper w; create server s foreign data wrapper w;
      create foreign table archive (n int) server s`,
    );
    await query(
      database,
      `create table users (n int primary key); create table notes (n int);
      create table orders (n int references users on delete cascade);
      create function store() returns void language plpgsql as 'begin insert into archive values (1); end';
      create function audit() returns trigger language plpgsql as 'begin perform store(); return old; end';
      create trigger t before delete on orders for each row execute function audit()`,
    );
    const adapter = open(database);
    await adapter.save();
    const statements = ['orders', 'users', 'notes'].map((name) => writing(`delete from ${name}`));
    const others = statements.map((statement) => otherDatabaseOf(adapter, statement));
    expect(others).toEqual(['behind orders', 'behind users', undefined]);
  });

  test('a listener hears the request and what follows it, and no repetition', async () => {
    const ran = await race(folder, await newDatabase(), fixture('listener'), '--json');
    expect(ran.stderr).toContain('[{"payload":"end of test"},{"payload":"note"}]');
    expect(outcomesOf(resultOf(ran))).toEqual({ 'POST /notes': 'ok' });
  });

  testOtherWriters({
    hasProof: true,
    trigger: `create function note() returns trigger language plpgsql
        as 'begin insert into log values (1); return new; end';
      create trigger note after update on items for each row execute function note()`,
    async create(schema) {
      const database = await newDatabase();
      await query(database, schema);
      return database;
    },
    async connect(database) {
      const client = new pg.Client({ connectionString: database }).on('error', () => {});
      await client.connect();
      return { query: async (sql) => (await client.query(sql)).rows, end: () => client.end() };
    },
  });
});
