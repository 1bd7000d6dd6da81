import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import pg from 'pg';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { Coverage, outOfTime } from '../../../concurrent/race/coverage.ts';
import { redactCommand } from '../../../concurrent/race/secrets.ts';
import { isInstalled, startPostgres } from '../../../scripts/dev/bench/databases.ts';
import { commandWith } from '../../../scripts/race/race-options.ts';
import { quotedForCmd } from '../../../scripts/race/suite.ts';
import { serve, url } from '../../concurrent/servers.ts';
import {
  expectOthersRowsKept,
  fixture,
  newDatabase,
  node,
  outcomesOf,
  query,
  race,
  resultOf,
  testEarlierWriter,
  workingFolder,
} from './support.ts';

const folder = workingFolder();
afterEach(() => vi.unstubAllEnvs());

/** Imitates a pooler, which gives each client a process id of its own in BackendKeyData. */
async function behindPooler(database: string): Promise<string> {
  const pooled = new URL(database);
  const port = Number(pooled.port);
  const pooler = createServer((client) => {
    const server = connect(port, '127.0.0.1').on('error', () => {});
    client.on('error', () => {}).pipe(server);
    server.on('data', (bytes: Buffer) => {
      const at = bytes.indexOf('K\0\0\0\x0c');
      if (at >= 0) bytes.writeInt32BE(1, at + 5);
    });
    server.pipe(client);
  });
  await once(pooler.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void pooler.close());
  pooled.port = String((pooler.address() as AddressInfo).port);
  return pooled.href;
}

describe.skipIf(!isInstalled('postgres'))('lockstep race on PostgreSQL', () => {
  serve(startPostgres);

  test('leaves the rows that the suite leaves alone, with those of a background job', async () => {
    const alone = await node(folder, await newDatabase(), [fixture('rows')]);
    const raced = await race(folder, await newDatabase(), fixture('rows'), '--json');
    expect(alone.stdout).toContain('"lost":0');
    expect(raced.stderr).toBe(alone.stdout);
    expect(outcomesOf(resultOf(raced))).toEqual({ 'POST /join': 'ok' });
  });

  test('puts the rows and sequences back at Ctrl-C', async () => {
    const database = await newDatabase();
    const { code } = await race(folder, database, fixture('interrupted'));
    await query(database, 'insert into notes default values');
    expect(await query(database, 'select id from notes')).toEqual([{ id: 1 }, { id: 2 }]);
    expect(code).toBe(130);
  });

  test('never calls an outside service again', async () => {
    const result = resultOf(await race(folder, await newDatabase(), fixture('outside'), '--json'));
    expect(result.command.exitCode).toBe(0);
    expect(result.pairs).toMatchObject([
      { name: 'POST /fetch', outcome: 'ok' },
      { name: 'POST /http', outcome: 'ok' },
      {
        name: 'POST /mail',
        outcome: 'skipped',
        reason: expect.stringMatching(/^it calls 127.* Mock /),
      },
      { name: 'POST /again', outcome: 'skipped', reason: expect.stringMatching(/would call 127/) },
    ]);
  });

  const skipped = { outcome: 'skipped', reason: expect.stringMatching(/calls? 127/) };
  test.each([
    ['loop', skipped],
    ['chain', { outcome: 'ok' }],
    ['interval', skipped],
  ])('never calls an outside service again from a queue in memory: %s', async (worker, wanted) => {
    vi.stubEnv('WORKER', worker);
    const result = resultOf(await race(folder, await newDatabase(), fixture('queue'), '--json'));
    expect(result.command.exitCode).toBe(0);
    expect(result.pairs[0]).toMatchObject({ name: 'POST /order', ...wanted });
  });

  test("is hidden from the suite's timeouts, and from queries without ORDER BY", async () => {
    const ran = await race(folder, await newDatabase(), fixture('unchanged'), '--json');
    expect(ran.stderr).not.toContain('not ok');
    expect(resultOf(ran)).toMatchObject({ verdict: 'ok', command: { exitCode: 0 } });
  });

  test('says that a program has connected during a race', async () => {
    const result = resultOf(await race(folder, await newDatabase(), fixture('late'), '--json'));
    expect(result.problems).toEqual([expect.stringContaining('Another program connected')]);
    expect(result.verdict).toBe('unknown');
  });

  test("does not take a repetition's indirect writes for another program's", async () => {
    const ran = await race(folder, await newDatabase(), fixture('indirect'), '--json');
    expect(resultOf(ran)).toMatchObject({ verdict: 'ok', problems: [] });
  });

  test('keeps the rows that another program inserts during a race', async () => {
    await expectOthersRowsKept(folder, await newDatabase());
  });

  testEarlierWriter(folder, newDatabase);

  test('is vacuous while another program is connected', async () => {
    const database = await newDatabase();
    const other = new pg.Client({ connectionString: database });
    await other.connect();
    const ran = await race(folder, database, fixture('interrupted')).finally(() => other.end());
    expect(ran.stdout).toMatch(/skipped +POST \/notes: another program is connected/);
    expect(ran.stdout).toContain('[vacuous]');
  });

  test("refuses a database behind a pooler, where it cannot count others' writes", async () => {
    const pooled = await behindPooler(await newDatabase());
    const { code, stderr } = await race(folder, pooled, fixture('timers'));
    expect(stderr).toMatch(/behind a pooler.*add --disposable/);
    expect(code).toBe(64);
    const ran = await race(folder, pooled, fixture('timers'), '--json', '--disposable');
    expect(outcomesOf(resultOf(ran))).toEqual({ 'POST /notes': 'ok' });
  });

  test('refuses a database whose server counts no writes', async () => {
    const database = await newDatabase();
    await query(url, `alter database ${new URL(database).username} set track_counts = off`);
    const { code, stderr } = await race(folder, database, fixture('timers'));
    expect(stderr).toContain('track_counts is off');
    expect(code).toBe(64);
  });

  test('is not stopped by the fake timers of a test', async () => {
    const result = resultOf(await race(folder, await newDatabase(), fixture('timers'), '--json'));
    expect(outcomesOf(result)).toEqual({ 'POST /notes': 'ok' });
  });

  test("does not start the command on a database that looks like somebody's work", async () => {
    const database = await newDatabase('production');
    await query(database, 'create table customers as select 1 as id');
    const { code, stderr } = await race(folder, database, fixture('interrupted'));
    expect(stderr).toMatch(/looks like somebody's work.*add --disposable/);
    expect(await query(database, "select from pg_tables where tablename = 'notes'")).toEqual([]);
    expect(code).toBe(64);
  });
});

test('lockstep race refuses SQLite', async () => {
  const { code, stderr } = await race(folder, 'file:./dev.db', fixture('rows'));
  expect(stderr).toMatch(/SQLite/);
  expect(code).toBe(64);
});

test.each([
  [['newman run api.json --postman-api-key hunter2']],
  [['curl', '-u', 'admin:hunter2']],
  [['curl -u admin:hunter2']],
  [['curl', '-H', 'Authorization: Token hunter2']],
  [['env', 'API_KEY=hunter2=hunter2']],
  [['env', 'DB_PASS=correct hunter2']],
  [['-c', "A=1 DB_PASS='correct hunter2' npm test"]],
  [['-c', 'API_KEY=hunter2=a npm test']],
  [['--config', '{"password":"hunter2"}']],
  [['--config={"db": {"password": "a hunter2"}}']],
  [['--password=a hunter2']],
  [['docker', 'exec', 'db', '/usr/bin/mysqldump', '-uapp', '-pa;b hunter2']],
  [['-c', `"$RUN" mariadb -e "select 1; select 2" -p'a hunter2' "$DB"`]],
  [['-c', `docker exec db sh -c "mysqladmin -phunter2 ping"`]],
  [['-c', 'n=$(./mariadb-dump -phunter2)']],
  [['mongosh', '-p', 'hunter2']],
  [['-c', 'redis-cli -p 6379 -a hunter2 ping']],
])('the command that repeats %j has no secret', (words) => {
  const line = commandWith(['sh', ...words], { seconds: 1 }, []);
  expect(line).toContain('***');
  expect(line).not.toContain('hunter2');
});

test.each([
  ['npm', 'run', 'auth:test'],
  ['node', '--test', 'test/integration/v2/orders-2024.test.js'],
  ['jest', 'test/auth/login.spec.js:12', '--passWithNoTests', '--ci'],
  ['sh', '-c', 'PORT=3000 npm test'],
  ['sh', '-c', 'mysql -P3306 -p app && mkdir -pv out; mysql app\nserve -p3000 -p 3000'],
  ['sh', '-c', 'DB=mysql run test/mysql -parallel'],
  ['docker', 'run', '--name', 'mysql', '-p3306:3306', 'mysql'],
  ['redis-cli', '-p', '6379'],
])('a command without a secret stays as it is: %s %s %s', (...words) => {
  expect(redactCommand(words)).toEqual(words);
});

test.each([
  ['npm', 'npm'],
  ['--grep=a.b', '--grep=a.b'],
  ['C:\\Program Files\\node.exe', '"C:\\Program Files\\node.exe"'],
  ['a&b', '"a&b"'],
  ['say "hi"', '"say ""hi"""'],
  ['C:\\my tests\\', '"C:\\my tests\\\\"'],
  ['', '""'],
])('on Windows, %j stays one word', (word, quoted) => {
  expect(quotedForCmd(word)).toBe(quoted);
});

test('a variant that got no time counts, although its route was raced', () => {
  const coverage = new Coverage([]);
  coverage.recordOutcome('POST /orders', 'ok');
  coverage.recordOutcome('POST /orders', 'skipped', outOfTime);
  expect(coverage.isOutOfTime).toBe(true);
});
