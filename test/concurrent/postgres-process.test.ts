/**
 * Tests on PostgreSQL in a process of their own: the manual's first one, and checks that are
 * interrupted.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pg from 'pg';
import { describe, expect, onTestFinished, test } from 'vitest';
import { sequenceMark } from '../../concurrent/oracles/generated.ts';
import { isInstalled, startPostgres } from '../../scripts/dev/bench/databases.ts';
import { root } from '../../scripts/repository.ts';
import { serve, url } from './servers.ts';
import { simulate } from './support.ts';

const address = (path: string): string => new URL(`../../${path}`, import.meta.url).href;

function runTest(text: string, server = '') {
  const cwd = mkdtempSync(join(tmpdir(), 'lockstep-service-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'));
  writeFileSync(join(cwd, 'server.js'), server);
  writeFileSync(
    join(cwd, 'deposit.test.mjs'),
    text.replace(/lockstep\/concurrent(?:\/(setup))?/g, (_, name = 'concurrent') =>
      address(`concurrent/${name}.ts`),
    ),
  );
  const args = [
    '--import',
    address('test/read-typescript.js'),
    '--test-reporter=tap',
    'deposit.test.mjs',
  ];
  const env = { ...process.env, TEST_DATABASE_URL: url };
  return spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8', timeout: 200_000 });
}

describe.runIf(isInstalled('initdb'))('PostgreSQL', () => {
  serve(startPostgres);

  test("the manual's server.js has the report that it shows, and passes with a transaction", () => {
    const manual = readFileSync(join(root, 'docs/services.md'), 'utf8');
    const [server = '', text = '', report = ''] = [...manual.matchAll(/```\w+\n(.*?)```/gs)].map(
      ([, code]) => code,
    );
    // Shrinking has a time limit, so only a replay always has the same report.
    const { stdout } = runTest(
      text.replace('clients: 2', `$&, ${/replay: .*/.exec(report)}`),
      server,
    );
    for (const line of report.split('\n')) expect(stdout).toContain(line);
    const fixed = server
      .replaceAll('pool.query', 'db.query')
      .replace('const { row', "const db = await pool.connect(); await db.query('begin'); $&")
      .replace('response.end', "await db.query('commit'); db.release(); $&");
    const passed = runTest(text.replace('clients: 2', '$&, runs: 15'), fixed).stdout;
    expect(passed).toContain('# pass 1');
    // A check that passes prints its verdict only before a remark.
    expect(passed).not.toContain('[ok]');
  });

  test.each(['SIGINT', 'SIGKILL'])(
    'after %s the database works, and the next check restores it',
    async (signal) => {
      const real = new pg.Client(url);
      await real.connect();
      onTestFinished(() => real.end());
      const first = async (text: string) => (await real.query({ text, rowMode: 'array' })).rows[0];
      await real.query(`drop schema public cascade; create schema public; create table t (id serial, at timestamptz default now());
      create function f() returns timestamptz language plpgsql as 'begin return current_timestamp; end'; create view v as select clock_timestamp()`);
      const definitions = () =>
        first(
          `select string_agg(pg_get_expr(adbin, adrelid), '' order by adnum), pg_get_functiondef('f'::regproc), pg_get_viewdef('v'), to_regnamespace('lockstep_clock') from pg_attrdef`,
        );
      const before = await definitions();
      const ended =
        runTest(`import { checkConcurrent } from 'lockstep/concurrent'; import pg from 'pg';
      await checkConcurrent({ object: 'serial', calls: { add: {} }, async create(env) {
        await env.database('${url}', { reset: "delete from t; select setval('t_id_seq', 41)", disposable: true });
        const pool = new pg.Pool({ connectionString: '${url}' });
        return { async add() {
          const [{ id }] = (await pool.query('insert into t default values returning id')).rows;
          if (id > ${sequenceMark}) process.kill(process.pid, '${signal}');
          return id;
        } };
      } });`);
      expect(ended.signal, ended.stderr).toBe(signal);
      const others =
        "select count(*)::int - 1 from pg_stat_activity where backend_type = 'client backend'";
      await expect.poll(() => first(others), { timeout: 60_000 }).toEqual([0]);
      expect(
        await first(
          'insert into t default values returning id, at = now(), f() = now(), (table v) <= clock_timestamp()',
        ),
      ).toEqual([42, true, true, true]);
      expect((await definitions())!.filter((text) => text.includes('lockstep_clock'))).toHaveLength(
        4,
      );
      expect(await simulate((env) => env.database(url, { reset: '', disposable: true }))).toBe(
        '[ok]',
      );
      expect(await definitions()).toEqual(before);
    },
  );
});
