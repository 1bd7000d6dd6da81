/** The command on the other servers. Each group is skipped without its server. */
import mysql from 'mysql2/promise';
import { afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { Upserts } from '../../../concurrent/race/databases/mongodb-upserts.ts';
import { MongoAdmin } from '../../../concurrent/services/databases/mongodb-admin.ts';
import { findServer, mysqlServers, startMongo } from '../../../scripts/dev/bench/databases.ts';
import { serve, url } from '../../concurrent/servers.ts';
import {
  expectOthersRowsKept,
  fixture,
  outcomesOf,
  race,
  resultOf,
  testEarlierWriter,
  workingFolder,
} from './support.ts';

const folder = workingFolder();
afterEach(() => vi.unstubAllEnvs());

for (const { name: server, isPresent, start } of mysqlServers)
  describe.runIf(isPresent)(`lockstep race on ${server}`, () => {
    serve(start);
    async function sql(text: string): Promise<unknown> {
      const connection = await mysql.createConnection({ uri: url, multipleStatements: true });
      return (await connection.query(text).finally(() => connection.end()))[0];
    }
    async function newDatabase(name: string): Promise<string> {
      await sql(`create database ${name}; grant all on ${name}.* to owner`);
      return url.replace('root', 'owner').replace(/mysql$/, name);
    }
    async function socketPath(): Promise<string> {
      return ((await sql('select @@socket as path')) as { path: string }[])[0]!.path;
    }
    beforeAll(async () => {
      if (server === 'MariaDB') await sql("delete from global_priv where user = ''");
      await sql(`flush privileges; create user owner;
      create database archive; create table archive.events (n int); grant all on archive.* to owner`);
    });

    test.each(['tcp', 'unix'])(
      'finds a lost update, and skips a write to another database: %s',
      async (kind) => {
        const query = kind === 'unix' ? `?socketPath=${await socketPath()}` : '';
        const database = (await newDatabase(`${kind}_test`)) + query;
        const flags = ['lossy', 'audited', 'commented', 'locked'].flatMap((one) => [
          '--only',
          `POST /${one}`,
        ]);
        const result = resultOf(await race(folder, database, fixture('mysql'), '--json', ...flags));
        expect(result.pairs).toMatchObject([
          { name: 'POST /lossy', outcome: 'violation' },
          {
            name: 'POST /audited',
            outcome: 'skipped',
            reason: 'it writes to the database archive',
          },
          { name: 'POST /commented', reason: 'it writes to the database archive' },
          { name: 'POST /locked', outcome: 'ok' },
        ]);
        expect(result.races[0]!.steps.map(({ statement }) => statement)).toContain(
          'update counters set n = ? where id = ?',
        );
        expect(result.command.exitCode).toBe(0);
      },
    );

    test.each([
      ['view', 'select * from v'],
      ['endless', 'select benchmark(1e12, 1 + 1)'],
    ])(
      "a repetition's own statement is not taken for another program's: %s",
      async (name, text) => {
        const database = await newDatabase(`${name}_test`);
        await sql(`use ${name}_test; create table visits (n int);
        create function visit() returns int deterministic begin insert into visits values (1); return 1; end;
        create view v as select visit() as n`);
        vi.stubEnv('STATEMENT', text);
        const ran = await race(
          folder,
          database.replace('owner', 'root'),
          fixture('rare-statement'),
          '--json',
        );
        expect(ran.stderr).toBe('[{"n":1}]\n');
        expect(await sql(`select * from ${name}_test.visits`)).toEqual([]);
        expect(resultOf(ran).problems.join()).not.toContain('Another program');
      },
    );

    test('finds a race inside one statement, unless an index or a lock prevents it', async () => {
      const database = await newDatabase('overlap_test');
      await sql('set global log_bin_trust_function_creators = 1');
      const result = resultOf(await race(folder, database, fixture('mysql-overlap'), '--json'));
      expect(outcomesOf(result)).toEqual({
        'POST /errors': 'violation',
        'POST /plain': 'violation',
        'POST /prepared': 'violation',
        'POST /pipelined': 'violation',
        'POST /called': 'violation',
        'POST /counted': 'unknown',
        'POST /indexed': 'ok',
        'POST /repeatable': 'ok',
        'POST /locked': 'ok',
      });
      expect(result.races[0]!.advice).toContain('A unique index on errors');
      expect(result.races[3]!.requests).toMatchObject([{ status: 201 }, { status: 201 }]);
      expect(result.command.exitCode).toBe(0);
    });

    test('finds a race on a table that a request reads without naming it', async () => {
      const database = await newDatabase('unnamed_test');
      await sql('set global log_bin_trust_function_creators = 1');
      const ran = await race(folder, database, fixture('mysql-unnamed-reads'), '--json');
      expect(outcomesOf(resultOf(ran))).toEqual({
        'POST /view': 'violation',
        'POST /stored': 'violation',
        'POST /called': 'violation',
        'POST /elsewhere': 'violation',
        'POST /indexed': 'ok',
        'POST /left': 'ok',
        'POST /right': 'ok',
        'POST /left + POST /right': 'violation',
        'POST /locked': 'ok',
      });
    });

    test("does not take a repetition's indirect writes for another program's", async () => {
      const ran = await race(
        folder,
        await newDatabase('indirect_test'),
        fixture('indirect'),
        '--json',
      );
      expect(resultOf(ran)).toMatchObject({ verdict: 'ok', problems: [] });
    });

    test('keeps the rows that another program inserts during a race', async () => {
      await expectOthersRowsKept(folder, await newDatabase('other_test'));
    });

    testEarlierWriter(folder, newDatabase);

    test('needs no URL', async () => {
      const database = (await newDatabase('found_test')).replace('owner', 'app:secret');
      await sql(`create user app identified by 'secret';
        grant all on found_test.* to app; grant reload on *.* to app`);
      vi.stubEnv('SUITE', JSON.stringify(`${database}?allowPublicKeyRetrieval=true`));
      // MySQL then forgets the logins that it has seen, and the next one needs its public key.
      vi.stubEnv('SETUP', 'flush privileges');
      const result = resultOf(
        await race(folder, '', fixture('mysql'), '--json', '--only', 'POST /lossy'),
      );
      expect(outcomesOf(result)).toEqual({ 'POST /lossy': 'violation' });
    });

    test('is vacuous while another program is connected over a Unix socket', async () => {
      const database = await newDatabase('shared_test');
      const settings = { socketPath: await socketPath(), user: 'owner', database: 'shared_test' };
      const other = await mysql.createConnection(settings);
      const over = `${database}?socketPath=${settings.socketPath}`;
      const ran = await race(folder, over, fixture('mysql')).finally(() => other.end());
      expect(ran.stdout).toMatch(/skipped +POST \/lossy: another program is connected/);
      expect(ran.stdout).toContain('[vacuous]');
    });
  });

describe.runIf(findServer('mongod'))('lockstep race on MongoDB', () => {
  serve(startMongo);

  test('finds a coupon that is used twice, and passes the atomic route', async () => {
    const result = resultOf(await race(folder, `${url}_test`, fixture('mongodb'), '--json'));
    expect(outcomesOf(result)).toMatchObject({ 'POST /lossy': 'violation', 'POST /atomic': 'ok' });
    expect(result.races[0]).toMatchObject({
      rows: [{ table: 'gifts', surplus: 1 }],
      advice: expect.stringContaining('findOneAndDelete'),
    });
    expect(result.command.exitCode).toBe(0);
  });

  test('finds a race on a collection that a request reads without naming it', async () => {
    const database = `${url}_unnamed_test`;
    const ran = await race(folder, database, fixture('mongodb-unnamed-reads'), '--json');
    expect(outcomesOf(resultOf(ran))).toEqual({
      'POST /view': 'violation',
      'POST /lookup': 'violation',
      'POST /graph': 'violation',
      'POST /union': 'violation',
      'POST /cursor': 'violation',
      'POST /indexed': 'ok',
      'POST /merge': 'violation',
      'POST /left': 'ok',
      'POST /right': 'ok',
      'POST /left + POST /right': 'violation',
    });
  });

  test("tells GridFS's own query from a cached one of a collection with a similar name", async () => {
    const ran = await race(folder, `${url}_files_test`, fixture('mongodb-files'), '--json');
    expect(outcomesOf(resultOf(ran))).toEqual({ 'POST /upload': 'ok', 'POST /edit': 'unknown' });
  });

  testEarlierWriter(folder, async (name) => `${url}_${name}`);

  describe('with upserts', () => {
    let result: ReturnType<typeof resultOf>;
    const remarksOn = (route: string) => result.pairs.find(({ name }) => name === route)?.remarks;
    beforeAll(async () => {
      // Lockstep finds the database itself, so its adapter is not the one that reads the commands.
      vi.stubEnv('SUITE', JSON.stringify(`${url}_upserts_test`));
      const flags = ['--json', '--accept', 'POST /modify'];
      result = resultOf(await race(folder, '', fixture('upserts'), ...flags));
    }, 120_000);

    test('passes an upsert with a unique index, whatever the order of its fields', () => {
      expect(outcomesOf(result)).toMatchObject({ 'POST /indexed': 'ok', 'POST /byId': 'ok' });
      expect(['POST /indexed', 'POST /byId'].flatMap(remarksOn)).toEqual([]);
    });

    test('an upsert that no unique index protects is unknown, unless it is accepted', () => {
      expect(result.pairs.find(({ name }) => name === 'POST /loose')).toMatchObject({
        outcome: 'unknown',
        reason: expect.stringContaining('loose_votes has no unique index on survey, user'),
      });
      expect(outcomesOf(result)['POST /modify']).toBe('accepted');
    });

    test('a sparse or partial index protects only the documents that it has', () => {
      expect(outcomesOf(result)).toMatchObject({
        'POST /sparse': 'unknown',
        'POST /partial': 'unknown',
        'POST /present': 'ok',
        'POST /covered': 'ok',
      });
    });

    test.each([
      ['missing', 'missing has no unique index on user'],
      // The server refuses to list the indexes of a view.
      ['view', 'the indexes of view could not be listed'],
    ])('tells a missing collection from a failure to list indexes: %s', async (update, remark) => {
      const admin = new MongoAdmin(`${url}_${update}_test`);
      onTestFinished(() => admin.close());
      await (await admin.db()).command({ create: 'view', viewOn: 'votes', pipeline: [] });
      const upserts = new Upserts();
      const body = { update, updates: [{ q: { user: 1 }, upsert: true }] };
      upserts.note('statement', { name: 'update', body });
      expect(await upserts.racesOf(['statement'], admin)).toEqual([
        expect.stringContaining(remark),
      ]);
    });
  });

  test('needs no URL', async () => {
    vi.stubEnv('SUITE', JSON.stringify(`${url}_found`));
    const result = resultOf(
      await race(folder, '', fixture('mongodb'), '--json', '--only', 'POST /lossy'),
    );
    expect(outcomesOf(result)).toEqual({ 'POST /lossy': 'violation' });
  });
});
