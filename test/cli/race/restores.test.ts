/**
 * A restore is exact, or is refused before anything has changed. Each group is skipped without its
 * server.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import v8 from 'node:v8';
import { type Db, MongoClient, Timestamp } from 'mongodb';
import mysql from 'mysql2/promise';
import pg from 'pg';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Adapter } from '../../../concurrent/race/databases/adapter.ts';
import { adapterFor } from '../../../concurrent/race/databases/adapters.ts';
import { otherDatabaseOf, putBack } from '../../../concurrent/race/databases/undo.ts';
import { openMysql } from '../../../concurrent/services/databases/mysql.ts';
import {
  findServer,
  isInstalled,
  startMariadb,
  startMongo,
  startMysql,
  startPostgres,
} from '../../../scripts/dev/bench/databases.ts';
import { serve, throughWire, url } from '../../concurrent/servers.ts';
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

type Change = () => Promise<unknown>;

function open(database: string): Adapter {
  const adapter = adapterFor(database);
  onTestFinished(adapter.release);
  return adapter;
}

async function rehearsed(database: string) {
  const adapter = open(database);
  const state = await adapter.save();
  await adapter.rehearse(state);
  return { adapter, state };
}

/** Does what a race does, with `change` for its repetitions. */
async function undo(database: string, change: Change): Promise<void> {
  const { adapter, state } = await rehearsed(database);
  await adapter.restore(state, true);
  await change();
  await putBack(adapter, state);
}

async function lastingEffectOf(database: string, change: Change): Promise<string | undefined> {
  const adapter = open(database);
  const before = await adapter.save();
  await adapter.release();
  await change();
  return adapter.lastingEffect!(before, await adapter.save());
}

/** Whether a later save returns the very rows of `untouched` again, and new rows of `changed`. */
async function savesOnlyChanges(database: string, change: Change): Promise<boolean> {
  const adapter = open(database);
  const before = (await adapter.save()).tables;
  await adapter.release();
  await change();
  const after = (await adapter.save()).tables;
  return (
    after.untouched!.length > 0 &&
    after.untouched === before.untouched &&
    after.changed!.length === 1
  );
}

const twoTables = 'create table changed (n int); create table untouched as select 1 as n';

/** A heap with which the limit on a database's size is 1 MB. */
function useSmallHeap(): void {
  const real = v8.getHeapStatistics();
  const spy = vi
    .spyOn(v8, 'getHeapStatistics')
    .mockReturnValue({ ...real, heap_size_limit: 20 << 20 });
  onTestFinished(() => spy.mockRestore());
}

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

  test('a listener hears the request and what follows it, and no repetition', async () => {
    const ran = await race(folder, await newDatabase(), fixture('listener'), '--json');
    expect(ran.stderr).toContain('[{"payload":"end of test"},{"payload":"note"}]');
    expect(outcomesOf(resultOf(ran))).toEqual({ 'POST /notes': 'ok' });
  });
});

for (const [name, isPresent, start] of [
  ['MariaDB', findServer('mariadbd'), () => startMariadb('--log-bin', '--server-id=1')],
  ['MySQL', findServer('mysqld'), startMysql],
] as const)
  describe.runIf(isPresent)(`${name} with a binary log`, () => {
    serve(start);
    async function sql(database: string, text: string): Promise<unknown> {
      const connection = await mysql.createConnection({ uri: database, multipleStatements: true });
      return (await connection.query(text).finally(() => connection.end()))[0];
    }
    let count = 0;
    /** Root creates the schema, as in importing a dump. */
    async function create(schema: string, privileges = 'all'): Promise<string> {
      const database = `app${++count}_test`;
      await sql(
        url,
        `create database ${database}; grant ${privileges} on ${database}.* to owner; use ${database}; ${schema}`,
      );
      return url.replace('root', 'owner').replace(/mysql$/, database);
    }
    const trustingCreators = async (): Promise<void> => {
      await sql(url, 'set global log_bin_trust_function_creators = 1');
      onTestFinished(
        async () => void (await sql(url, 'set global log_bin_trust_function_creators = 0')),
      );
    };
    beforeAll(async () => {
      if (name === 'MariaDB') await sql(url, "delete from global_priv where user = ''");
      await sql(
        url,
        `flush privileges; create user owner; set global max_allowed_packet = ${1 << 20};
        create database archive; create table archive.events (n int); grant all on archive.* to owner`,
      );
    });
    const logged = `create table t (id int auto_increment primary key); create table log (n int); insert into t values ();
      create definer = owner trigger note after insert on t for each row insert into log values (1)`;
    const triggers = 'select trigger_name, action_statement from information_schema.triggers';

    test('a saved state has the primary key of each table', async () => {
      const database = await create('create table t (n int, code char(9) primary key)');
      expect(Object.fromEntries((await open(database).save()).keys!)).toEqual({ t: ['code'] });
    });

    test('does not read an unchanged table again', async () => {
      const database = await create(twoTables);
      const insert = () => sql(database, 'insert into changed values (1)');
      expect(await savesOnlyChanges(database, insert)).toBe(true);
    });

    test('refuses a database that is too large', async () => {
      useSmallHeap();
      const database = await create(`create table uploads (body longtext);
        insert into uploads values (repeat('a', 600000)), (repeat('a', 600000))`);
      await expect(open(database).save()).rejects.toThrow(/more than 1 MB.* uploads/);
    });

    test('puts back values that fill most of a packet', async () => {
      const database = await create(`create table t (n int, b longblob, c longtext charset utf8mb4);
        insert into t values (0, repeat(x'00ff', 400000), null), (0, null, repeat('''é', 300000))`);
      const rows = () => sql(database, 'select n, sha2(b, 256), sha2(c, 256) from t');
      const before = await rows();
      await undo(database, () => sql(database, 'update t set n = 1'));
      expect(await rows()).toEqual(before);
    });

    test('drops no trigger that the user could not create again', async () => {
      const database = await create(logged);
      const before = await sql(database, `show tables; ${triggers}`);
      await expect(rehearsed(database)).rejects.toThrow(/rows of t could not .*binary logging/);
      expect(await sql(database, `show tables; ${triggers}`)).toEqual(before);
    });

    test('env.database keeps that trigger too, and puts the counter back', async () => {
      const database = await create(logged);
      const before = await sql(database, `show create table t; ${triggers}`);
      const server = openMysql(database, true);
      onTestFinished(server.close);
      await server.markSequences!();
      await sql(database, 'insert into t values ()');
      await server.restore!();
      expect(await sql(database, `show create table t; ${triggers}`)).toEqual(before);
    });

    test('keeps the order and the character set of triggers', async () => {
      await trustingCreators();
      const database = await create(`set names latin1; ${logged}; set names utf8mb4;
        create definer = owner trigger early after insert on t for each row precedes note set @a = 'é'`);
      const all = `select trigger_name, action_order, action_statement, character_set_client
        from information_schema.triggers where trigger_schema = database() order by 1`;
      const before = await sql(database, all);
      await undo(database, () => sql(database, 'insert into t values ()'));
      expect(await sql(database, all)).toEqual(before);
    });

    test.runIf(name === 'MySQL')('notices a trigger that the user may not see', async () => {
      const database = await create(
        logged.replace('definer = owner', ''),
        'select, insert, update, delete, alter',
      );
      await expect(rehearsed(database)).rejects.toThrow(/rows of log .* may not see/);
      expect(await sql(database, 'select * from log')).toEqual([]);
    });

    test.each([
      'create table fresh (n int)',
      'create view fresh as select 1 as n',
      'create index fresh on t (n)',
      'create procedure fresh() no sql do 0',
    ])('does not repeat a request that runs %j', async (text) => {
      const database = await create('create table t (n int)');
      expect(await lastingEffectOf(database, () => sql(database, text))).toMatch(/definition of/);
    });

    test('refuses a trigger that writes to another database', async () => {
      const database = await create(logged.replace('into log', 'into archive.events'));
      await expect(rehearsed(database)).rejects.toThrow(/database archive/);
    });

    test('a difference after the last restore is an error that names the table', async () => {
      await trustingCreators();
      const database = await create(logged);
      await expect(undo(database, () => sql(database, 'drop trigger note'))).rejects.toThrow(
        / of t$/,
      );
    });

    test.runIf(name === 'MySQL').each(['10.50', '10.5', "date '2030-01-01'"])(
      'refuses JSON with the value %s, and leaves it',
      async (value) => {
        const database = await create(
          `create table t (j json); insert into t values (json_object('a', ${value}))`,
        );
        await expect(rehearsed(database)).rejects.toThrow(/rows of t .* JSON column j/);
        expect(await sql(database, "select json_type(j -> '$.a') as type from t")).toEqual([
          { type: expect.stringMatching(/DECIMAL|DATE/) },
        ]);
      },
    );

    test('puts back JSON that was changed in place', async () => {
      const database = await create(`create table t (n int, j json);
        insert into t values (0, '{"a": "a long text", "b": [1.5, 70000, -1]}'); update t set j = json_set(j, '$.a', 'b')`);
      await undo(database, () => sql(database, 'update t set n = 1'));
      expect(await sql(database, 'select n from t')).toEqual([{ n: 0 }]);
    });

    test.runIf(name === 'MariaDB').each(['nocache', 'cache 5', 'increment -2'])(
      'puts back a sequence with %s',
      async (options) => {
        const database = await create(`create sequence s ${options}; 
          create sequence fresh ${options}; do nextval(s)`);
        await undo(database, () => sql(database, 'do nextval(s), nextval(fresh), nextval(s)'));
        expect(
          await sql(database, 'select abs(nextval(fresh)) as fresh, abs(nextval(s)) as s'),
        ).toEqual([{ fresh: 1, s: options.includes('-2') ? 3 : 2 }]);
      },
    );

    test.runIf(name === 'MariaDB')('does not repeat a write to a versioned table', async () => {
      const database = await create('create table t (n int) with system versioning');
      const insert = () => sql(database, 'insert into t values (1)');
      expect(await lastingEffectOf(database, insert)).toMatch(/t, a table with a history/);
    });
  });

describe.runIf(findServer('mongod'))('MongoDB', () => {
  serve(startMongo);
  let count = 0;
  async function create() {
    const database = `${url}${++count}_test`;
    const client = await MongoClient.connect(database);
    onTestFinished(() => client.close());
    await client.db().collection('users').insertOne({ name: 'ann' });
    return { database, db: client.db(), users: client.db().collection('users') };
  }

  /** Makes changes as a repetition does, on a connection that Lockstep follows. */
  const repeat = (database: string, change: (db: Db) => Promise<unknown>) =>
    throughWire(database, async (followed) => {
      const client = await MongoClient.connect(followed, { directConnection: true });
      await change(client.db()).finally(() => client.close());
    });

  test("keeps another program's writes, and undoes those of the repetitions", async () => {
    const { database, db, users } = await create();
    const notes = db.collection('notes');
    await notes.insertMany([{ n: 1 }, { n: 2 }]);
    const { adapter, state } = await rehearsed(database);
    await repeat(database, async (own) => {
      await own.collection('users').insertOne({ name: 'copy' });
      await own.collection('users').updateOne({ name: 'x' }, { $set: { n: 1 } }, { upsert: true });
    });
    await users.insertOne({ name: 'bob' });
    await notes.updateOne({ n: 1 }, { $set: { n: 3 } });
    await notes.deleteOne({ n: 2 });
    await db.collection('fresh').insertOne({});
    await putBack(adapter, state);
    expect(await users.distinct('name')).toEqual(['ann', 'bob']);
    expect(await notes.distinct('n')).toEqual([3]);
    expect(await db.collection('fresh').countDocuments()).toBe(1);
    expect(adapter.changedByOthers!()).toBeDefined();
  });

  test('leaves no collection of a repetition or of the rehearsal', async () => {
    const { database, db, users } = await create();
    await undo(database, () =>
      repeat(database, async (own) => {
        await own.collection('users').deleteMany();
        await own.collection('new').insertOne({});
      }),
    );
    expect(await db.listCollections().toArray()).toMatchObject([{ name: 'users' }]);
    expect(await users.find().toArray()).toMatchObject([{ name: 'ann' }]);
  });

  test('does not read an unchanged collection again', async () => {
    const { database, db } = await create();
    await db.collection('untouched').insertOne({});
    const insert = () => db.collection('changed').insertOne({});
    expect(await savesOnlyChanges(database, insert)).toBe(true);
  });

  test('refuses a database that is too large', async () => {
    useSmallHeap();
    const { database, db } = await create();
    await db.collection('uploads').insertOne({ body: 'a'.repeat(2_000_000) });
    await expect(open(database).save()).rejects.toThrow(/more than 1 MB.* uploads/);
  });

  test('refuses a document that an insert would change, and leaves it', async () => {
    const { database, users } = await create();
    const empty = new Timestamp({ t: 0, i: 0 });
    // An insert replaces an empty timestamp with the time, and an update does not.
    await users.updateOne({}, { $set: { at: empty } });
    await expect(rehearsed(database)).rejects.toThrow(/documents of users could not be put back/);
    expect((await users.findOne())!.at).toEqual(empty);
  });

  test('a difference after the last restore is an error that names the collection', async () => {
    const { database, users } = await create();
    await expect(undo(database, () => users.createIndex('name'))).rejects.toThrow(/ of users$/);
  });

  test('sees a change stream for as long as it is open', async () => {
    const { database, users } = await create();
    const stream = users.watch([], { maxAwaitTimeMS: 1 });
    await stream.tryNext();
    expect(await open(database).changeStream!()).toMatch(/change stream .*_test\.users/);
    expect(await open(`${url}_other`).changeStream!()).toBeUndefined();
    await stream.close();
    expect(await open(database).changeStream!()).toBeUndefined();
  });

  test('lockstep race skips a pair while the service reads a change stream', async () => {
    const ran = await race(folder, `${url}_test`, fixture('change-stream'), '--json');
    expect(resultOf(ran)).toMatchObject({
      command: { exitCode: 0 },
      pairs: [
        { name: 'POST /watched', reason: expect.stringContaining('change stream') },
        { name: 'POST /unwatched', outcome: 'ok' },
      ],
    });
  });
});
