/** Reports end up in the logs of a build, so they show no credential, but still explain the bug. */
import { execFileSync } from 'node:child_process';
import http from 'node:http';
import { Redis } from 'ioredis';
import mariadb from 'mariadb';
import mysql from 'mysql2/promise';
import pg from 'pg';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { checkConcurrent, type Options } from '../../concurrent/concurrent.ts';
import { wordingOf } from '../../concurrent/data.ts';
import { showRow } from '../../concurrent/oracles/row-text.ts';
import { redacted } from '../../concurrent/redaction.ts';
import { described, shownValue } from '../../concurrent/services/databases/mongodb-text.ts';
import { described as describedByMysql } from '../../concurrent/services/databases/mysql-text.ts';
import { shortened, shownValues } from '../../concurrent/services/databases/sql-text.ts';
import { excerpt } from '../../concurrent/services/world.ts';
import {
  isInstalled,
  mysqlServers,
  startPostgres,
  startRedis,
} from '../../scripts/dev/bench/databases.ts';
import { serve, url } from './servers.ts';

afterEach(() => vi.unstubAllEnvs());

const apiKey = ['sk', 'live', 'FAKE51Hq8zXkP3vN7mRt2LwYc9'].join('_');
const once = { calls: { go: {} }, clients: 1, callsMax: 1, runs: 3 };

/** A test that passes each value to a dependency, and then fails. */
const sending = (values: readonly unknown[], message = 'bug'): Options<object> => ({
  create(env) {
    const api = env.wrap('api', { send: async (_: unknown) => {} });
    async function go(): Promise<void> {
      for (const value of values) await api.send(value);
      env.assert(false, message);
    }
    return { go };
  },
  ...once,
});

test('a report hides credentials before it shortens them, and its token repeats it', async () => {
  const options = sending(
    [
      { password: 'hunter2FAKE' },
      'hunter2FAKE',
      { userPin: 'pinFAKE' },
      { note: 'x'.repeat(30), key: apiKey },
      `${'x '.repeat(20)}${apiKey}`,
      JSON.stringify({ client_secret: 'a "FAKE" b' }),
      { tokens: ['oneFAKE', 'twoFAKE'] },
      new Map([['password', 'mapFAKE']]),
      { password: { old: 'oldFAKE', new: 'newFAKE' } },
      JSON.stringify({ password: { old: 'oneJsonFAKE', new: 'twoJsonFAKE' } }),
    ],
    'refused Authorization: Bearer headFAKE',
  );
  const { story, token, kind } = await checkConcurrent(options);
  expect(`${story} ${kind}`).not.toMatch(/FAKE|sk_live/);
  expect(story).toContain("send({ password: '***1' })");
  expect((await checkConcurrent({ ...options, replay: token! })).story).toBe(story);
});

test('ordinary values stay visible, whatever their names are', async () => {
  const texts = [
    "{ token: 3, session: 's1', secret: null }",
    "{ token: 'a', key: 'k1', password: 'b' }",
    "{ token: 1893456000000, code: 'ECONNRESET' }",
    "{ key: 'user:1234', passenger: 'alice', passed: 100 }",
    "{ prefix: 'otp:', name: 'ann' }",
    "{ tokenType: 'refresh', secretary: 'Margaret' }",
    "{ name: 'max_tokens', value: 1000000 }",
    '{ tokens: 2.3333333, slotPrice: 120 }',
    "{ authorizedAmount: 100, rootPath: '/a/b' }",
    "{ authStatus: 'pending', key: 'customer1' }",
    "{ id: '1b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4bed' }",
    "{ id: '507f1f77bcf86cd799439011' }",
  ];
  const message =
    'Unauthorized: session over. Invalid token: expired, in createOAuth2AuthorizationCode';
  const values = texts.map((text) => Function(`return ${text}`)());
  const { story } = await checkConcurrent(sending(values, message));
  for (const text of [...texts, message]) expect(story).toContain(text);
});

test('a token that names its holder stays visible, unlike one that could be a password', () => {
  const visible = "{ lockToken: 'client-1', lease_token: 'pod:2:17', token: 'worker2' }";
  expect(redacted(visible)).toBe(visible);
  const hidden =
    "token: 'winter-27', unlockToken: 'winter-28', lockToken: 'f81d4fae', pw: 'node-1'";
  expect(redacted(hidden)).toBe(
    "token: '***1', unlockToken: '***2', lockToken: '***3', pw: '***4'",
  );
});

test.each(['hunt2', 'a-1', 'swordfish', '4821', 'correcthorsebattery'])(
  "the password %s is also hidden in a server's error",
  (password) => {
    const error = `Duplicate entry '${password}' for key 'password'`;
    const others = [error, excerpt(error, 32), `Key (a, b)=(ann, ${password}) already exists.`];
    for (const other of others)
      expect(redacted(`password = '${password}' -> ${other}`)).not.toContain(password.slice(0, 12));
  },
);

test('a short password hides an equal word, unless that is an ordinary word or number', () => {
  expect(redacted("pw: 'hunt2', login('hunt2'), hunt23")).toBe("pw: '***1', login('***1'), hunt23");
  const rest = "200 OK, key 'name', Ann, 1.5, Duplicate entry 'bob' for key 'name'";
  for (const password of ['200', 'name', 'Ann', '1.5'])
    expect(redacted(`pw: '${password}', ${rest}`)).toBe(`pw: '***1', ${rest}`);
});

test('a ULID is visible only if it has an ordinary name, and no name of a secret', async () => {
  const ulid = (end: string): string => `01ARZ3NDEKTSV4RRFFQ69G5FA${end}`;
  const values = [ulid('A'), { id: ulid('A') }, ulid('B'), { id: ulid('C') }, { sid: ulid('C') }];
  const { story } = await checkConcurrent(sending(values));
  expect(story!.match(/01AR\w+|\*{3}\d/g)).toEqual([ulid('A'), ulid('A'), '***1', '***2', '***2']);
  const row = shownValues([ulid('D'), ulid('E')], ['order_id', 'token']).join(' ');
  expect(redacted(row)).toBe(`${ulid('D')} ***1`);
  expect(redacted(`id=${ulid('F')}, Authorization: Bearer ${ulid('F')}`)).not.toContain('01AR');
  // A key in Base32 can have the same length.
  expect(redacted("id: 'JBSWY3DPEHPK3PXPJBSWY3DPEH'")).toBe("id: '***1'");
});

test('a calculation with tokens stays visible, unlike a token before a dash', () => {
  for (const value of ['10 - used', 'capacity - used', '(capacity - used) * 2']) {
    const sql = `update buckets set tokens = ${value} where id = 1`;
    expect(redacted(shortened(sql))).toBe(sql);
  }
  expect(redacted('token = abcdefgh - expired, tokens=10-abcdef')).toBe(
    'token = ***1 - expired, tokens=***2',
  );
});

test('hidden values have the same number exactly if they are equal', async () => {
  const [first, second] = ['a', 'b'].map((end) => `${'FAKE'.repeat(30)}${end}`);
  vi.stubEnv('API_TOKEN', 'envFAKE');
  const values = [{ token: first }, { token: second }, { token: first }, 'envFAKE'];
  const { story } = await checkConcurrent(sending(values, `got token=${second}`));
  expect(story!.match(/\*\*\*\d*/g)!.join(' ')).toBe('***1 ***2 ***1 ***3 ***2 ***2');
});

test('two errors stay different although they differ only where a secret could be', () => {
  const [first, second] = ['invalid', 'busy'].map((text) => new Error(`password: ${text}`));
  expect(wordingOf(first)).not.toBe(wordingOf(second));
});

test('a very long value does not keep a report from being made', () => {
  const address = (path: string): string => new URL(path, import.meta.url).href;
  const script = `import { show } from '${address('../../concurrent/data.ts')}';
    console.log(show('x'.repeat(10_000_000)), show('token=' + 'x'.repeat(10_000_000)));`;
  // A long word overflows the stack only of a pattern that V8 has not optimized.
  const flags = ['--no-regexp-optimization', '--import', address('../read-typescript.js')];
  const output = execFileSync(process.execPath, [...flags, '--input-type=module', '-e', script]);
  expect(String(output)).toMatch(/^"xxx.* "token=\*{3}/);
});

test.each([`password: 'a FAKE b FAKE'`, apiKey])(
  'a long message hides %s where two of its pieces meet',
  (secret) => {
    for (let before = 1; before < secret.length; before += 3) {
      const padding = ' '.repeat(100_000 - before);
      const shown = redacted(`${padding}${secret} end`).trim();
      expect(shown).toBe(redacted(`${secret} end`));
    }
  },
);

test("a host's traffic is hidden too", async () => {
  const { story } = await checkConcurrent({
    async create(env) {
      const answer = JSON.stringify({ id: 1, access_token: 'bodyFAKE'.repeat(9) });
      await env.host('pay', () => http.createServer((_, reply) => reply.end(answer)).listen(80));
      return { go: () => fetch('http://pay/c?token=urlFAKE77&n=2').then(() => env.assert(false)) };
    },
    ...once,
  });
  expect(story).toContain('GET /c?token=***1&n=2');
  expect(story).not.toContain('FAKE');
});

test.each<[string, Record<string, string>, () => unknown]>([
  ['is given', { BOT_TOKEN: 'winter-FAKE' }, () => {}],
  ['sets', {}, () => Object.assign(process.env, { BOT_TOKEN: 'winter-FAKE' })],
  ['replaces', {}, () => Object.assign(process, { env: { BOT_TOKEN: 'winter-FAKE' } })],
])('a secret variable that a host %s is hidden', async (_, given, load) => {
  const { story } = await checkConcurrent({
    async create(env) {
      function start(): void {
        load();
        const answer = `bot${process.env.BOT_TOKEN} /run/bot`;
        http.createServer((_, reply) => reply.end(answer)).listen(80);
      }
      await env.host('bot', start, { env: { ...given, TOKEN_FILE: '/run/bot' } });
      return { go: () => fetch('http://bot/').then(() => env.assert(false)) };
    },
    ...once,
  });
  expect(story).toContain('bot***1 /run/bot');
  expect(story).not.toContain('FAKE');
});

test('the advice for an error has no credential, and still matches the error', async () => {
  const error = new Error('refused password=wordFAKE for ann');
  const create = () => ({ go: () => Promise.reject(error) });
  const { story } = await checkConcurrent({ create, ...once });
  expect(story).not.toContain('FAKE');
  expect(String(error)).toMatch(new RegExp(/refusals: \/(.*)\//.exec(story!)![1]!));
});

test('a statement and a row hide the values of columns that are named like secrets', () => {
  const long = `a FAKE, ${'and more '.repeat(20)}`;
  const insert = { name: 'insert', body: { insert: 'u', documents: [{ n: 'ann', pwd: long }] } };
  const texts = [
    shortened('insert into public.users ("name", "password", n) values ($1, $2, 1)', ['ann', long]),
    shortened("insert into u (password, name) values ('FAKE', 'bob'), (md5('FAKE'), 'ann')"),
    shortened('update u set "password"=$2 where name = $1', ['ann', long]),
    shortened("select 1 from u where name = 'ann' and u.api_key in ($1, $2)", ['1FAKE1', '2FAKE2']),
    shortened('insert into u (a, b) values ($1, $2)', ['ann', apiKey]),
    describedByMysql('insert into `u` (`name`, `password`) values (?, ?)', ['ann', 'a FAKE']),
    describedByMysql('update u set password = ? where name = ?', ['a FAKE', 'ann']),
    describedByMysql('insert into u (name, password) values (?, ?)', ['ann', 'one, FAKE']),
    described(insert as never, shownValue),
    showRow(`u ${JSON.stringify({ password: long, name: 'ann', about: long.slice(8) })}`, []),
  ];
  for (const text of texts) expect(text).toMatch(/^(?!.*FAKE).*ann/);
  for (const sql of [
    "update l set token = token + 1 where key = 'k1'",
    'update u set password = excluded.password, secret = now()',
    'insert into u (password, token) values (default, 3)',
  ])
    expect(shortened(sql)).toBe(sql);
});

describe.runIf(isInstalled('initdb'))('PostgreSQL', () => {
  serve(startPostgres);
  test('a result hides the columns that are named like secrets', async () => {
    const { story } = await checkConcurrent({
      async create(env) {
        await env.database(url, {
          reset: 'drop table if exists u; create table u (n text, password text)',
        });
        const pool = new pg.Pool({ connectionString: url });
        async function go(): Promise<void> {
          await pool.query('insert into u values ($1, reverse($2)) returning *', ['ann', 'EKAF']);
          env.assert(false);
        }
        return { go };
      },
      ...once,
    });
    expect(story).toContain('(ann, ***1)');
  });
});

for (const { name, isPresent, start } of mysqlServers)
  describe.runIf(isPresent)(name, () => {
    serve(async () => {
      const server = await start();
      const root = await mysql.createConnection(server.url);
      await root.query('create database app_test').finally(() => root.end());
      return { ...server, url: server.url.replace(/mysql$/, 'app_test') };
    });
    test('a result hides the columns that are named like secrets', async () => {
      const long = 'FAKE '.repeat(9);
      const { story } = await checkConcurrent({
        async create(env) {
          await env.database(url, {
            reset: `drop table if exists u; create table u (n text, password text);
              insert into u values ('a', '${long}1'), ('b', '${long}2')`,
          });
          async function go(): Promise<void> {
            const connection = await mysql.createConnection(url);
            await connection.query('select * from u');
            await connection.execute('select n, password as p from u');
            await connection.end();
            // With this driver, MariaDB names the columns only when it prepares the statement.
            const to = `${url.replace('mysql', 'mariadb')}?connectTimeout=0`;
            const other = await mariadb.createConnection(to);
            await other.execute('select * from u').finally(() => other.end());
            env.assert(false);
          }
          return { go };
        },
        ...once,
      });
      expect(story).not.toContain('FAKE');
      expect(story!.split('(a, ***1) (b, ***2)')).toHaveLength(4);
    });
  });

describe.runIf(isInstalled('redis-server'))('Redis', () => {
  serve(startRedis);
  test('the value of a key or a field that is named like a secret is hidden', async () => {
    const { story } = await checkConcurrent({
      async create(env) {
        await env.database(url, { reset: 'FLUSHDB; HSET old password oldFAKE' });
        const redis = new Redis(url, { disableClientInfo: true });
        async function go(): Promise<void> {
          await redis.hset('u', 'name', 'ann', 'password', 'FAKE');
          await redis.setex('otp:ann', 100, 'FAKE2');
          await redis.set('token', 7, 'PX', 30_000);
          await redis.hgetall('old');
          env.assert(false);
        }
        return { go };
      },
      ...once,
    });
    expect(story).toMatch(/name ann password \*+1.*otp:ann 100 \*+2.*token 7 PX.*password \*+3/s);
  });
});
