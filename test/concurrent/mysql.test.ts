/**
 * `env.database` and the adapter of `lockstep race` on a real MariaDB and a real MySQL. Each group
 * is skipped without its server.
 */
import knex from 'knex';
import mariadb from 'mariadb';
import mysql from 'mysql2/promise';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { client, type Env } from '../../concurrent/concurrent.ts';
import { adapterFor } from '../../concurrent/race/databases/adapters.ts';
import { mysqlServers } from '../../scripts/dev/bench/databases.ts';
import { cases, isNightly } from '../effort.ts';
import { type Add, count, serve, throughWire, url, useEmptyCache } from './servers.ts';
import { check, simulate, sleep, summary } from './support.ts';

// biome-ignore lint/suspicious/noExplicitAny: each driver has its own type for results
type Rows = any;

for (const { name: product, isPresent, start } of mysqlServers)
  describe.runIf(isPresent)(product, () => {
    let root = '';
    /** The owner of the tables has no privilege on the server. */
    const urlOf = (name: string) =>
      root
        .replace('root', 'owner:secret')
        .replace(/mysql$/, `${name}?allowPublicKeyRetrieval=true`);
    async function sql(text: string, to = urlOf('app_test')): Promise<Rows> {
      const connection = await mysql.createConnection({ uri: to, multipleStatements: true });
      return (await connection.query(text).finally(() => connection.end()))[0];
    }
    const createDatabase = (name: string, more = '') =>
      sql(`create database ${name}; grant all on ${name}.* to owner; use ${name}; ${more}`, root);
    useEmptyCache();
    serve(async () => {
      const server = await start();
      root = server.url;
      return { ...server, url: urlOf('app_test') };
    });
    beforeAll(async () => {
      if (product === 'MariaDB') await sql("delete from global_priv where user = ''", root);
      // With MySQL's binary log, the owner could otherwise create no trigger.
      else await sql('set global log_bin_trust_function_creators = 1', root);
      await sql("create user owner identified by 'secret'; flush privileges", root);
      await createDatabase('app_test', 'create table counter (id int primary key, n int)');
    });

    const reset = 'delete from counter; insert into counter values (1, 0), (2, 0)';
    const runs = cases(40, 8);
    type Query = (text: string, values?: number[]) => Promise<Rows>;
    const increment = (lock: string) => async (query: Query) => {
      await query('start transaction');
      const [{ n }] = await query(`select n from counter where id = ? ${lock}`, [1]);
      await query('update counter set n = ? where id = 1', [n + 1]);
      await query('commit');
      return n + 1;
    };
    type Open = (body: (query: Query) => Promise<number>, to: string) => Add;
    const drivers: Record<string, Open> = {
      'mysql2, prepared': (body, to) => async () => {
        const connection = await mysql.createConnection(to);
        const query: Query = async (text, values) =>
          (await (values ? connection.execute(text, values) : connection.query(text)))[0];
        return body(query).finally(() => connection.end());
      },
      'mariadb, pipelined': (body, to) => async () => {
        const connection = await mariadb.createConnection(to.replace('mysql', 'mariadb'));
        const query: Query = (text, values) =>
          values ? connection.execute(text, values) : connection.query(text);
        return body(query).finally(() => connection.end());
      },
      knex(body, to) {
        const db = knex({ client: 'mysql2', connection: to });
        return () =>
          db.transaction((one) =>
            body(async (text, values = []) => (await one.raw(text, values))[0]),
          );
      },
    };

    test.each(Object.entries(drivers).slice(0, cases(3, 2)))(
      '%s: a lost update is found, and a row lock closes it',
      async (_, open) => {
        const more = { runs, earlyTimersMax: 0 };
        expect(await count({ reset }, () => open(increment(''), url), more)).toMatch(
          /^\[violation].*select n from counter where id = 1 -> \(0\).*update counter set n = 1 where id = 1 -> \d row/s,
        );
        expect(await count({ reset }, () => open(increment('for update'), url), more)).toBe('[ok]');
      },
    );

    test.each(['owner', 'root'])(
      '%s sees a wait for a row, and the deadlock that follows',
      async (user) => {
        const to = user === 'root' ? root.replace(/mysql$/, 'app_test') : url;
        async function create(env: Env) {
          await env.database(to, { reset });
          const swap = (who: string) =>
            drivers['mysql2, prepared']!(async (query) => {
              await query('begin');
              for (const id of who === 'c1' ? [1, 2] : [2, 1])
                await query('update counter set n = 1 where id = ?', [id]);
              return query('commit');
            }, to)().then(
              () => {},
              ({ code }) => env.assert(false, code),
            );
          return { swap };
        }
        const calls = { swap: { who: client } };
        const result = await check({
          create,
          calls,
          clients: 2,
          callsMax: 1,
          shrink: false,
          earlyTimersMax: 0,
        });
        expect(summary(result)).toMatch(/^\[violation].* waits.*Deadlock found/s);
      },
    );

    const once = (text: string, seen: unknown[] = [], more = {}) =>
      simulate(async (env) => {
        await env.database(url, { reset, ...more });
        const connection = await mysql.createConnection({ uri: url, multipleStatements: true });
        await sleep(5000);
        seen.push((await connection.query(text))[0]);
      });

    test('the server has the virtual clock, or else the verdict says so', async () => {
      const seen: unknown[] = [];
      expect(await once('select year(now()) as year, second(now()) as second', seen)).toBe('[ok]');
      expect(seen[0]).toEqual([{ year: 2030, second: 5 }]);
      expect(await once('select sysdate()')).toMatch(/^\[unknown] SYSDATE.*clock: 'real'/);
      expect(await once('select sysdate()', [], { clock: 'real' })).toBe('[ok]');
    });

    test('another database is out of reach, and so is one that looks like work', async () => {
      await createDatabase('shop_dev', 'create table item (n int); insert into item values (1)');
      for (const text of [
        'delete from `shop_dev` . item',
        'do 0; /*!40000 use shop_dev */; delete from item',
        'drop database if exists shop_dev',
        "prepare wipe from 'delete from shop_dev.item'; execute wipe",
      ])
        expect(await once(text)).toMatch(/^\[unknown].*uses database "shop_dev"/);
      expect(await once("select shop_dev.n, 'shop_dev.item' from counter shop_dev")).toBe('[ok]');
      const work = urlOf('shop_dev');
      await expect(
        simulate((env) => env.database(work, { reset: 'delete from item' })),
      ).rejects.toThrow(/somebody's work: it has 1 row/);
      expect(await simulate(() => sql('delete from item', work))).toMatch(
        /^\[unknown].*"shop_dev"/,
      );
      const named = (env: Env) =>
        env.database(url, { reset }).then(() => sql('delete from item', work));
      expect(await simulate(named)).toMatch(/^\[unknown].*uses database "shop_dev"/);
      expect(await sql('select * from item', work)).toHaveLength(1);
    });

    test("a table named migrations counts, unless it has a migration tool's columns", async () => {
      const use = async (name: string, columns: string) => {
        await createDatabase(name, `create table migrations as select 1 id, ${columns}`);
        return simulate((env) => env.database(urlOf(name), { reset: '' }));
      };
      expect(await use('laravel', "'init' migration, 1 batch")).toBe('[ok]');
      await expect(use('birds', "'stork' name, 'Africa' route")).rejects.toThrow('1 row');
    });

    test.runIf(product === 'MariaDB')('the history of a versioned table counts', async () => {
      await createDatabase(
        'archive',
        'create table c (n int) with system versioning; insert into c values (1); delete from c',
      );
      const use = (env: Env) => env.database(urlOf('archive'), { reset: 'drop table c' });
      await expect(simulate(use)).rejects.toThrow('1 row');
    });

    test.each([
      ['view', 'create view item as select * from view_live.item'],
      [
        'trigger',
        'create table item (n int); create trigger copy after delete on item for each row delete from trigger_live.item',
      ],
      ['routine', 'create procedure wipe() delete from routine_live.item'],
    ])('a %s must not lead to a database that may be in use', async (kind, link) => {
      await createDatabase(
        `${kind}_live`,
        'create table item (n int); insert into item values (1)',
      );
      await createDatabase(`${kind}_test`, link);
      await expect(
        simulate((env) => env.database(urlOf(`${kind}_test`), { reset: 'delete from item' })),
      ).rejects.toThrow(/can change database "\w+_(live|dev)"/);
      expect(await sql('select * from item', urlOf(`${kind}_live`))).toHaveLength(1);
    });

    test('computed SQL and early connections do not reach a small database', async () => {
      await createDatabase('store', 'create table item (n int); insert into item values (1)');
      const computed =
        "set @sql = concat('delete from st', 'ore.item'); prepare s from @sql; execute s";
      expect(await once(computed)).toMatch(/^\[unknown].*computes SQL/);
      expect(await once("prepare s from 'delete from counter'; execute s")).toBe('[ok]');
      await createDatabase('computed_test', 'do 0');
      await sql(`create procedure wipe() begin ${computed}; end`, urlOf('computed_test'));
      const use = (name: string, reset: string) =>
        simulate((env) => env.database(urlOf(name), { reset }));
      await expect(use('computed_test', 'call wipe()')).rejects.toThrow('can change database');
      await expect(use('store', 'delete from item')).rejects.toThrow('it has 1 row');
      for (const early of [
        () => sql('delete from item', urlOf('store')),
        () => sql('use store; delete from item'),
        () => sql('delete from store.item'),
        () => sql(computed),
      ])
        expect(await simulate(early)).toMatch(/^\[unknown].*without env.database/);
      const migration = 'select c.n from counter c; select 1 from information_schema.tables';
      expect(await simulate(() => sql(migration))).not.toContain('other-data');
      expect(await sql('select * from item', urlOf('store'))).toHaveLength(1);
    });

    test('a disposable database stays marked', async () => {
      await createDatabase(
        'large',
        `create table item (n int); insert into item values ${Array(200).fill('(1)')}`,
      );
      const use = (more = {}) =>
        simulate((env) => env.database(urlOf('large'), { reset: '', ...more }));
      await expect(use()).rejects.toThrow(/more than 100 rows/);
      expect([await use({ disposable: true }), await use()]).toEqual(['[ok]', '[ok]']);
    });

    test('compression is refused by name', async () => {
      const connect = (env: Env) =>
        env
          .database(url, { reset })
          .then(() => mysql.createConnection({ uri: url, compress: true }));
      expect(await simulate(connect)).toMatch(/^\[unknown].*uses compression/);
    });

    test.runIf(isNightly).each([
      ['', 'violation'],
      ['unique', 'ok'],
    ])("'serial' ignores ids, and finds a duplicate: %j", async (unique, verdict) => {
      await sql(
        `drop table if exists person; create table person (id int auto_increment primary key, name char(9) ${unique}, at timestamp default now())`,
      );
      async function create(env: Env) {
        await env.database(url, { reset: 'delete from person' });
        const pool = mysql.createPool(url);
        async function register() {
          const [found] = await pool.query<[]>("select id from person where name = 'ann'");
          if (found.length === 0)
            await pool.query("insert ignore into person (name) values ('ann')");
        }
        return { register };
      }
      const result = await check({
        create,
        calls: { register: {} },
        object: 'serial',
        clients: 2,
        callsMax: 1,
        runs,
        shrink: false,
        earlyTimersMax: 0,
      });
      expect(summary(result)).toContain(`[${verdict}]`);
      expect(Number((await sql('select max(id) as id from person'))[0].id)).toBeLessThan(1e6);
    });

    test('a report names the caller of a wrapper, and the column in which a long row differs', async () => {
      await sql(`create table owner (id int primary key, story text); insert into owner values (1, repeat('a', 300));
      create table tally (note text, owner int, n int, foreign key (owner) references owner (id))`);
      async function create(env: Env) {
        await env.database(url, {
          reset: "delete from tally; insert into tally values (repeat('b', 300), 1, 0)",
        });
        const pool = mysql.createPool(url);
        const query = (text: string) => pool.query<Rows>(text);
        async function add() {
          const [[{ n }]] = await query('select n from tally');
          await query(`update tally set n = ${n + 1}`);
        }
        return { add };
      }
      const { story = '' } = await check({
        create,
        calls: { add: {} },
        object: 'serial',
        clients: 2,
        callsMax: 1,
        shrink: false,
        earlyTimersMax: 0,
      });
      const [read, write] = ['select n', 'update tally'].map(
        (start) => new RegExp(`${start}.*, from mysql.test.ts:(\\d+)`).exec(story)?.[1],
      );
      expect(Number(write) - Number(read), story).toBe(1);
      expect(story).toMatch(
        /this run leaves 1 more of tally {"n":1.*that order leaves 1 more of tally {"n":2/s,
      );
    });

    test('the adapter puts back every value and counter, and fires no trigger', async () => {
      await createDatabase(
        'kinds_test',
        'create table log (n int); create table plain (n int) engine MyISAM',
      );
      const to = urlOf('kinds_test');
      await sql(
        `create table \`a b\` (id int auto_increment primary key, f float, d double, big bigint unsigned, bits bit(9), bytes blob, text text,
        latin char(3) charset latin1, json json, at timestamp(6) null, e enum('2', '1'), p point, twice double as (d * 2), hidden int invisible);
      create table child (id int auto_increment primary key, parent int, foreign key (parent) references \`a b\` (id) on delete cascade);
      create trigger logs after insert on child for each row insert into log values (new.id);
      set sql_mode = 'NO_AUTO_VALUE_ON_ZERO';
      insert into \`a b\` (id, f, d, big, bits, bytes, text, latin, json, at, e, p, hidden) values
        (0, 1.2345678, 0.1e0 + 0.2e0, 18446744073709551615, 257, x'00ff27', 'it''s \\\\ \\0 😀', 'é', '{"a": 1}', now(6), '1', point(1, 2), 7);
      insert into \`a b\` (id) values (5); insert into child (parent) values (0)`,
        to,
      );
      const state = () =>
        sql(
          'checksum table `a b`, child, log, plain; show create table child; select trigger_name, action_statement from information_schema.triggers',
          to,
        );
      const before = await state();
      const adapter = adapterFor(to);
      onTestFinished(adapter.release);
      const saved = await adapter.save();
      await adapter.rehearse(saved);
      await sql(
        'insert into child (parent) values (5); delete from `a b`; insert into plain values (1)',
        to,
      );
      await adapter.restore(saved, true);
      expect((await sql('insert into child (parent) values (5)', to)).insertId).toBe(1_357_000_001);
      await adapter.restore(saved);
      expect(await state()).toEqual(before);
      await sql(
        'use kinds_test; create trigger others before delete on log for each row do 0',
        root,
      );
      await adapter.release();
      await expect(adapter.rehearse(await adapter.save())).rejects.toThrow(/trigger others/);
    });

    test('the wire shows statements and errors without their values', async () => {
      await sql(reset);
      const seen = await throughWire(url, async (to) => {
        const connection = await mariadb.createConnection(to.replace('mysql', 'mariadb'));
        await connection.execute('select `n` from counter where id in (?, 2) # secret', [1]);
        await connection.query("insert into counter values (1, '77')").catch(() => {});
        // Only MariaDB has a command for a batch.
        const update = 'update counter set n = 3 where id = ?';
        if (product === 'MariaDB') await connection.batch(update, [[1], [2]]);
        else await connection.execute(update, [1]);
        await connection.end();
      });
      const [key, rows] =
        product === 'MariaDB' ? ['PRIMARY', '2 rows'] : ['counter.PRIMARY', '1 row'];
      expect(seen.filter((line) => line.includes('counter'))).toEqual([
        'reads select n from counter where id in (?, ?) -> 2 rows',
        `writes insert into counter values (?, ?) -> error: Duplicate entry ? for key '${key}'`,
        expect.stringMatching(`^writes update counter set n = \\? where id = \\? -> ${rows}`),
      ]);
    });
  });
