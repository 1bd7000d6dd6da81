import mysql from 'mysql2/promise';
import { beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { OtherDatabases } from '../../../concurrent/race/databases/mysql-elsewhere.ts';
import { MysqlWitness } from '../../../concurrent/race/databases/mysql-witness.ts';
import { DatabaseProxy } from '../../../concurrent/race/proxy.ts';
import { openMysql } from '../../../concurrent/services/databases/mysql.ts';
import { MysqlAdmin } from '../../../concurrent/services/databases/mysql-admin.ts';
import { readCatalogue } from '../../../concurrent/services/databases/mysql-catalogue.ts';
import { scratchName } from '../../../concurrent/services/databases/server.ts';
import { findServer, startMariadb, startMysql } from '../../../scripts/dev/bench/databases.ts';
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
} from './restoring.ts';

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

    test('root sees that a transaction which has only read waits for a lock', async () => {
      const schema = 'create table t (id int primary key, n int); insert into t values (1, 0)';
      const database = (await create(schema)).replace('owner', 'root');
      const [writer, reader] = await Promise.all(
        [1, 2].map(() => mysql.createConnection(database)),
      );
      const adapter = open(database);
      await writer.query('begin');
      await writer.query('update t set n = 1');
      await reader.query('begin');
      expect(await adapter.areWaiting([reader.threadId])).toBe(false);
      const read = reader.query('select n from t where id = 1 lock in share mode');
      await expect.poll(() => adapter.areWaiting([reader.threadId]), { timeout: 5000 }).toBe(true);
      await Promise.all([writer.end(), read.then(() => reader.end())]);
    });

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

    test("drops a killed run's scratch table, and no table of the user's", async () => {
      await trustingCreators();
      const database = await create(`${logged}; create table ${scratchName} (n int);
        create table if not exists lockstep_rehearsal as select 7 as n`);
      await undo(database, () => sql(database, 'insert into lockstep_rehearsal values (8)'));
      expect(await sql(database, 'select n from lockstep_rehearsal')).toEqual([{ n: 7 }]);
      expect(await sql(database, 'show tables')).toHaveLength(3);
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

    test('stops the call of a procedure only if that may change the schema', async () => {
      const database = await create(`create definer = owner procedure tidy() drop table old;
        create definer = owner procedure indirect() begin if rand() > 2 then call tidy; end if; end;
        create definer = owner procedure dynamic() begin prepare s from 'rename table a to b'; end;
        create definer = owner procedure harmless() begin
          create temporary table \`tmp\` (n int); alter table tmp add tidy int; drop table tmp; # drop table a
          drop temporary table if exists other; select 'drop table old' as \`drop table old\`;
        end`);
      expect(await obstacleIn(database, 'call indirect()')).toContain('DROP in tidy');
      expect(await obstacleIn(database, 'call dynamic')).toContain('RENAME in dynamic');
      expect(await obstacleIn(database, 'call harmless()')).toBeUndefined();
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

    test.each([1, 0])('the proxy counts writes unnoticed, with autocommit = %i', async (mode) => {
      const adapter = open(await create(logged));
      const uri = url.replace(/mysql$/, adapter.database);
      const proxy = new DatabaseProxy();
      onTestFinished(() => proxy.close());
      const { port } = await proxy.listen({ url: uri, adapter }, '');
      const client = await mysql.createConnection({
        uri: uri.replace(/:\d+\//, `:${port.slice('tcp '.length)}/`),
      });
      await client.query(`set autocommit = ${mode}`);
      proxy.onForward = ({ link, statement }) =>
        link.inject(link.wire.flushCounts!(adapter.database, statement) ?? Buffer.of());
      await client.query('set transaction isolation level serializable');
      await client.query('insert into t values ()');
      expect((await client.query('select row_count() as n, last_insert_id() as id'))[0]).toEqual([
        { n: 1, id: 2 },
      ]);
      await client.query('commit');
      await client.changeUser({});
      await client.execute('insert into t values (?)', [7]);
      await client.query('commit');
      const { ask, wires } = proxy.connectionsTo(adapter);
      await ask((wire) => wire.flushCounts!(adapter.database));
      expect(wires()[0]!.takeCounts!(adapter.database)!.get('Com_insert')).toBe(4);
      expect(wires()[0]!.isInTransaction).toBe(false);
      await client.end();
    });

    test('a write elsewhere during each slow reading of the witness raises no doubt', async () => {
      const database = await create(twoTables);
      const elsewhere = await create(twoTables);
      const admin = new MysqlAdmin(database);
      const others = new OtherDatabases(database, admin.database);
      onTestFinished(async () => void (await Promise.all([admin.close(), others.close()])));
      const catalogue = await readCatalogue(admin);
      const insert = () => sql(elsewhere, 'insert into changed values (1)');
      let isBusy = false;
      const witness = new MysqlWitness(admin, { wires: () => [], ask: async () => {} }, (earlier) =>
        others.look(catalogue, earlier).finally(() => isBusy && !earlier && insert()),
      );
      await witness.begin();
      await insert();
      isBusy = true;
      const own = { statements: [], tables: ['changed'], mayTruncate: false };
      expect(await witness.suspicion(own)).toEqual({ tables: [] });
    });

    /** The user `owner` cannot see the connections of root. */
    async function witnessBeside(other: string, database: string) {
      const client = await mysql.createConnection({ uri: other });
      onTestFinished(() => client.end());
      const adapter = open(database);
      await adapter.save();
      const witness = adapter.sharing!.witness({ wires: () => [], ask: async () => {} });
      await witness.begin!();
      return async (text: string): Promise<readonly string[]> => {
        await client.query(text.replace('here', adapter.database));
        const own = { statements: [], tables: ['changed'], mayTruncate: false };
        return (await witness.suspicion(own)).tables;
      };
    }

    test.each([
      ['that the user cannot see', 'root'],
      ['without a database', 'owner'],
    ])('suspects an earlier client %s, but only of an unexplained write', async (_, user) => {
      const other = url.replace('root', user).replace(/mysql$/, '');
      const suspectsAfter = await witnessBeside(other, await create(twoTables));
      expect(await suspectsAfter('select * from here.changed')).toEqual([]);
      expect(await suspectsAfter('insert into archive.events values (1)')).toEqual([]);
      expect(await suspectsAfter('insert into here.changed values (1)')).toEqual(['changed']);
    });

    describe.each(['root', 'owner'])('as %s', (user) => {
      beforeEach(trustingCreators);
      testOtherWriters({
        hasProof: name === 'MySQL' && user === 'root',
        trigger: `create definer = ${user === 'root' ? 'current_user' : user} trigger note
          after update on items for each row insert into log values (1)`,
        create: async (schema) => (await create(schema)).replace('owner', user),
        async connect(uri) {
          const connection = (await mysql.createConnection({ uri })).on('error', () => {});
          return {
            query: async (text) => (await connection.query(text))[0],
            end: () => connection.end(),
          };
        },
      });
    });
  });
