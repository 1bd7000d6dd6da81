/** No effect of a repetition outlives its race. Each group is skipped without its server. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import mysql from 'mysql2/promise';
import { describe, expect, test } from 'vitest';
import {
  findServer,
  isInstalled,
  startMariadb,
  startPostgres,
} from '../../../scripts/dev/bench/databases.ts';
import type { RaceResult } from '../../../scripts/race/race-result.ts';
import { serve, url } from '../../concurrent/servers.ts';
import {
  fixture,
  newDatabase,
  node,
  outcomesOf,
  query,
  race,
  resultOf,
  workingFolder,
} from './support.ts';

const folder = workingFolder();

/** Runs the fixture `schema` alone and raced, each on a new database, and compares their dumps. */
async function expectEqualDumps(
  create: () => Promise<string>,
  dump: (database: string) => Promise<string>,
): Promise<RaceResult> {
  const alone = await create();
  const raced = await create();
  await node(folder, alone, [fixture('schema')]);
  const result = resultOf(await race(folder, raced, fixture('schema'), '--json'));
  const wanted = await dump(alone);
  expect(wanted).toContain('report_1');
  expect(await dump(raced)).toBe(wanted);
  expect(result.routes.raced).toEqual(['POST /plain']);
  return result;
}

describe.runIf(isInstalled('postgres'))('on PostgreSQL', () => {
  serve(startPostgres);

  test('a slow worker, a stream, a loop over events and a fake clock send each job once', async () => {
    const ran = await race(folder, await newDatabase(), fixture('slow-worker'), '--json');
    const calls = ['event', 'fake-timer', 'interval', 'line', 'pushed', 'still-open', 'written'];
    expect(ran.stderr).toContain(JSON.stringify({ calls, file: 'line\n' }));
    expect(resultOf(ran)).toMatchObject({ verdict: 'ok', command: { exitCode: 0 } });
  });

  test('a thread and a running process get no job of a repetition', async () => {
    const ran = await race(folder, await newDatabase(), fixture('handed-on'), '--json');
    expect(ran.stderr).toContain('{"ofThread":2,"ofChild":2}');
    const thread = expect.stringContaining('a worker thread');
    const program = expect.stringContaining('another program');
    expect(resultOf(ran).pairs).toMatchObject([
      { name: 'POST /thread', reason: thread },
      { name: 'POST /port', reason: thread },
      { name: 'POST /message', reason: program },
      { name: 'POST /pipe', reason: program },
      { name: 'POST /signal', reason: program },
      { name: 'POST /loader', outcome: 'ok' },
    ]);
  });

  test('a route is not raced if it changes memory that cannot be put back', async () => {
    const ran = await race(folder, await newDatabase(), fixture('hidden-state'), '--json');
    expect(JSON.parse(ran.stderr)).toEqual(Array(11).fill(1));
    expect(resultOf(ran).pairs).toMatchObject([
      { name: 'POST /generator', reason: expect.stringContaining('a generator') },
      { name: 'POST /iterator', reason: expect.stringContaining('an iterator') },
      { name: 'POST /hash', reason: expect.stringContaining('a hash') },
      { name: 'POST /atomics', reason: expect.stringContaining('a shared buffer') },
      { name: 'POST /form', reason: expect.stringContaining('a list of parameters') },
      { name: 'POST /addon', reason: expect.stringContaining('the native addon broker') },
      { name: 'POST /flush', reason: expect.stringContaining('the native addon broker') },
      { name: 'POST /streams', outcome: 'ok' },
      { name: 'POST /wasm', outcome: 'ok' },
      { name: 'POST /own', outcome: 'ok' },
    ]);
  });

  test("any package is rolled back, unless it works for the database's", async () => {
    const cwd = join(folder, 'project');
    mkdirSync(cwd);
    const ran = await race(cwd, await newDatabase(), fixture('packages'), '--json');
    const names =
      'list ring compiled counter borrowed replies large pool wrapper undeclared total'.split(' ');
    const counts = Object.fromEntries(names.map((name) => [name, 1]));
    expect(JSON.parse(ran.stderr)).toEqual({
      ...counts,
      alerts: [],
      isAborted: false,
      isOrmLeftAlone: true,
    });
    expect(resultOf(ran).verdict).toBe('ok');
  });

  test('memory that could not be put back is not sent anywhere, and the run does not pass', async () => {
    const ran = await race(folder, await newDatabase(), fixture('long-loop'), '--json');
    expect(ran.stderr).toContain('{"wrong":[]}');
    expect(resultOf(ran).verdict).toBe('unknown');
    expect(resultOf(ran).problems).toEqual([expect.stringContaining('node_modules/mailer/')]);
  });

  test('a helper is still rolled back after a long loop has used it', async () => {
    const ran = await race(folder, await newDatabase(), fixture('busy-helper'), '--json');
    expect(ran.stderr).toContain('{"calls":1,"sizes":[10],"jobs":["mail"],"alerts":[]}');
    expect(resultOf(ran).verdict).toBe('ok');
  });

  test('the jobs of repetitions are taken out of queues in memory, and a pool is left alone', async () => {
    const ran = await race(folder, await newDatabase(), fixture('outboxes'), '--json');
    expect(ran.stderr).toContain(
      '{"flushed":1,"jobs":1,"atShutdown":[1,1,1,1],"kept":3,"sockets":[2,2]}',
    );
    expect(outcomesOf(resultOf(ran))).toEqual({ 'POST /order': 'ok' });
  });

  test("the service's memory is as the suite leaves it alone, however it keeps its jobs", async () => {
    const ran = await race(folder, await newDatabase(), fixture('memory'), '--json');
    const sizes = Object.entries(JSON.parse(ran.stderr));
    expect(sizes.length).toBeGreaterThan(15);
    expect(sizes.filter(([, size]) => size !== 1)).toEqual([]);
    expect(resultOf(ran)).toMatchObject({ verdict: 'ok', command: { exitCode: 0 } });
  });

  test('fast workers, a queue of a package and a subscriber get each job once', async () => {
    const ran = await race(folder, await newDatabase(), fixture('takers'), '--json');
    const wanted = {
      jobs: ['polled', 'swapped'],
      queue: { job: 'job' },
      mails: 1,
      events: 'order;',
      openPolls: 1,
    };
    expect(JSON.parse(ran.stderr)).toEqual(wanted);
    expect(resultOf(ran).verdict).toBe('ok');
  });

  test('promises behave as they do without Lockstep', async () => {
    const alone = await node(folder, await newDatabase(), [fixture('promises')]);
    const ran = await race(folder, await newDatabase(), fixture('promises'), '--json');
    expect(alone.stdout).toContain('SyntaxError');
    expect(ran.stderr).toBe(alone.stdout);
  });

  test('a logger that a repetition has loaded works later, and a client may reconnect', async () => {
    const ran = await race(folder, await newDatabase(), fixture('rare-paths'), '--json');
    expect(ran.stderr).toBe('end\n');
    expect(outcomesOf(resultOf(ran))).toEqual({ 'POST /log': 'ok', 'POST /alert': 'skipped' });
  });

  test('a route that sends mail is not raced, even if a pool or a rate limit hides that', async () => {
    const ran = await race(folder, await newDatabase(), fixture('delayed-mail'), '--json');
    expect(ran.stderr).toBe('MAIL FROM:order;MAIL FROM:user;\n');
    expect(outcomesOf(resultOf(ran))).toEqual({
      'POST /order': 'skipped',
      'POST /user': 'skipped',
    });
  });

  test('a bundle with its driver and without a source map is not raced', async () => {
    const outfile = join(folder, 'bundle.mjs');
    const js = `import { createRequire as from } from 'node:module'; const require = from(import.meta.url);`;
    const settings = { bundle: true, platform: 'node', format: 'esm', banner: { js } } as const;
    await build({ ...settings, entryPoints: [fixture('memory')], outfile });
    const ran = await race(folder, await newDatabase(), outfile, '--json');
    expect(new Set(Object.values(JSON.parse(ran.stderr)))).toEqual(new Set([1]));
    expect(resultOf(ran).pairs).toMatchObject([{ reason: expect.stringContaining('source map') }]);
  });

  test('a service that loads zone.js is not raced', async () => {
    const script = join(folder, 'zone.mjs');
    const suite = pathToFileURL(fixture('memory'));
    writeFileSync(script, `globalThis.__zone_symbol__Promise = Promise; await import('${suite}');`);
    const { pairs } = resultOf(await race(folder, await newDatabase(), script, '--json'));
    expect(pairs).toMatchObject([
      { outcome: 'skipped', reason: expect.stringContaining('zone.js') },
    ]);
  });

  test('the files are those that the suite leaves alone', async () => {
    const alone = await node(folder, await newDatabase(), [fixture('files')]);
    const ran = await race(folder, await newDatabase(), fixture('files'), '--json');
    expect(alone.stdout).toContain('uploads/1/a.txt');
    expect(ran.stderr).toBe(alone.stdout);
    expect(outcomesOf(resultOf(ran))).toMatchObject({
      'POST /append': 'ok',
      'POST /upload': 'ok',
      'POST /purge': 'skipped',
    });
  });

  test.runIf(isInstalled('pg_dump'))('pg_dump shows no trace of a race', async () => {
    async function create(): Promise<string> {
      const database = await newDatabase();
      await query(database, 'create table jobs (what text)');
      // Only the owner of an extension may add a table to it.
      await query(
        `postgres://${new URL(url).username}@${database.split('@')[1]}`,
        'alter extension plpgsql add table jobs',
      );
      return database;
    }
    async function dump(database: string): Promise<string> {
      const text = execFileSync('pg_dump', ['--no-owner', database], { encoding: 'utf8' });
      // A dump leaves out the tables of extensions, and may have a random key.
      const jobs = JSON.stringify(await query(database, 'table jobs'));
      return text.replace(/^\\(un)?restrict .*/gm, '') + jobs;
    }
    const { pairs } = await expectEqualDumps(create, dump);
    expect(Object.fromEntries(pairs.map(({ name, reason }) => [name, reason]))).toMatchObject({
      'POST /schema': 'it changes the schema tenant_1, which cannot be put back',
      'POST /job': 'it changes the rows of jobs, which cannot be put back',
      'POST /drop': 'a repetition would change the schema (DROP), which cannot be put back',
    });
  });
});

describe.runIf(findServer('mariadbd') && isInstalled('mariadb-dump'))('on MariaDB', () => {
  serve(startMariadb);

  test('mariadb-dump shows no trace of a race', async () => {
    let count = 0;
    async function create(): Promise<string> {
      const connection = await mysql.createConnection(url);
      await connection.query(`create database app${++count}_test`).finally(() => connection.end());
      return url.replace(/mysql$/, `app${count}_test`);
    }
    async function dump(database: string): Promise<string> {
      const { hostname, port, pathname } = new URL(database);
      const login = ['--no-defaults', '-uroot', `-h${hostname}`, `-P${port}`];
      const words = [...login, '--compact', '--routines', pathname.slice(1)];
      return execFileSync('mariadb-dump', words, { encoding: 'utf8' });
    }
    await expectEqualDumps(create, dump);
  });
});
