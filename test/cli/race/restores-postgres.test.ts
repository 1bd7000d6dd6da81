/** A restore on PostgreSQL is exact, or is refused before anything has changed. */
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { describe, expect, onTestFinished, test } from 'vitest';
import { otherDatabaseOf } from '../../../concurrent/race/databases/undo.ts';
import { isInstalled, startPostgres } from '../../../scripts/dev/bench/databases.ts';
import { serve, url } from '../../concurrent/servers.ts';
import { testOtherWriters } from './other-writers.ts';
import {
  lastingEffectOf,
  open,
  rehearsed,
  savesOnlyChanges,
  twoTables,
  undo,
  useSmallHeap,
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

const writing = (text: string) => ({
  bytes: Buffer.of(),
  text,
  mayWrite: true,
  database: undefined,
});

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
