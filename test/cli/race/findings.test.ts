import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { isInstalled, startPostgres } from '../../../scripts/dev/bench/databases.ts';
import { root } from '../../../scripts/repository.ts';
import { serve } from '../../concurrent/servers.ts';
import { fixture, newDatabase, outcomesOf, race, resultOf, workingFolder } from './support.ts';

describe.skipIf(!isInstalled('postgres'))('lockstep race on PostgreSQL', () => {
  serve(startPostgres);
  const folder = workingFolder();
  const shop = join(root, 'examples/race/shop-test.js');

  test('prints the race of the guide, and the command that repeats it', async () => {
    const { code, stdout } = await race(folder, await newDatabase(), shop, '--only', 'POST /users');
    const guide = readFileSync(join(root, 'docs/race.md'), 'utf8');
    const shown = /^\[violation\] POST.*?(?=^Repeat it)/ms.exec(guide)![0];
    expect(stdout.replaceAll(`${root}/`, '')).toContain(shown);
    expect(stdout).toContain("Repeat it:  npx lockstep race --only 'POST /users' -- ");
    expect(stdout).not.toContain('POST /orders:');
    expect(code).toBe(12);
  });

  test('names the source lines of a service that runs from a bundle', async () => {
    const outfile = join(folder, 'dist/main.mjs');
    const js = "const require = (await import('node:module')).createRequire(import.meta.url);";
    const settings = { bundle: true, sourcemap: true, platform: 'node', format: 'esm' } as const;
    buildSync({ ...settings, entryPoints: [shop], outfile, banner: { js } });
    const ran = await race(folder, await newDatabase(), outfile, '--json', '--only', 'POST /users');
    expect(resultOf(ran).races[0]!.steps[0]!.places[0]).toEqual({
      file: join(root, 'examples/race/shop.js'),
      line: 11,
    });
  });

  test('names only files that exist, and advises an index only against extra rows', async () => {
    const { stdout } = await race(folder, await newDatabase(), fixture('positions'));
    expect(stdout).toMatch(/positions\.js:12.*A write rests on a read that was out of date/s);
    expect(stdout).not.toContain('orm.ts');
  });

  test('finds a race inside one statement, and passes the statement with an index', async () => {
    const result = resultOf(await race(folder, await newDatabase(), fixture('overlap'), '--json'));
    expect(outcomesOf(result)).toEqual({
      'POST /extended': 'violation',
      'POST /simple': 'violation',
      'POST /stored': 'violation',
      'POST /indexed': 'ok',
    });
    expect(result.races[0]!.advice).toContain('A unique index on extended');
    expect(result.command.exitCode).toBe(0);
  });

  test('finds a race on a table that a request reads without naming it', async () => {
    const ran = await race(folder, await newDatabase(), fixture('unnamed-reads'), '--json');
    expect(outcomesOf(resultOf(ran))).toEqual({
      'POST /parent': 'violation',
      'POST /partition': 'violation',
      'POST /view': 'violation',
      'POST /sql': 'violation',
      'POST /atomic': 'violation',
      'POST /dynamic': 'violation',
      'POST /called': 'violation',
      'POST /field': 'violation',
      'POST /operator': 'violation',
      'POST /policy': 'violation',
      'POST /indexed': 'ok',
      'POST /locked': 'ok',
    });
  });

  test('pairs only the routes that conflict through tables which they do not name', async () => {
    const expected = {
      'POST /guests + POST /hosts': 'violation',
      'POST /gifts + POST /sales': 'violation',
      'POST /lefts + POST /rights': 'ok',
    };
    const unrelated = ['POST /hosts + POST /sales', 'POST /gifts + POST /lefts'];
    const flags = [...Object.keys(expected), ...unrelated].flatMap((name) => ['--only', name]);
    const ran = await race(
      folder,
      await newDatabase(),
      fixture('unnamed-pairs'),
      '--json',
      ...flags,
    );
    expect(outcomesOf(resultOf(ran))).toEqual(expected);
  });

  test('does not compare in which partition a row lies', async () => {
    const ran = await race(folder, await newDatabase(), fixture('partitions'), '--json');
    expect(outcomesOf(resultOf(ran))).toEqual({ 'POST /log': 'ok' });
  });

  test('passes if the races are accepted by name', async () => {
    const flags = ['--accept', 'POST /users', '--accept', 'POST /orders', '--json'];
    const ran = await race(folder, await newDatabase(), shop, ...flags);
    expect(outcomesOf(resultOf(ran))).toEqual({
      'POST /users': 'accepted',
      'POST /orders': 'accepted',
    });
    expect(ran.code).toBe(0);
  });

  test('races two routes, reports one cause once, and writes no credential', async () => {
    const database = await newDatabase();
    const ran = await race(folder, database, fixture('racy'), '--json', '--database', database);
    const result = resultOf(ran);
    const cross = 'POST /invitations/:id/accept + POST /invitations/:id/decline';
    expect(result.races.map(({ name }) => name)).toEqual([
      'POST /:id/login',
      'POST /invitations/:id/decline',
      cross,
      'POST /guess',
    ]);
    expect(outcomesOf(result)).toMatchObject({
      'POST /alias': 'same cause',
      'POST /invitations/:id/accept': 'ok',
    });
    const [junit, sarif] = ['junit.xml', 'results.sarif'].map((name) =>
      readFileSync(join(folder, 'out/race', name), 'utf8'),
    );
    expect(junit).toMatch(/<testsuites [^>]*failures="4"/);
    expect(JSON.parse(sarif!).runs[0].results[0].locations[0].physicalLocation).toMatchObject({
      artifactLocation: { uri: expect.stringMatching(/racy\.js$/) },
    });
    for (const text of [ran.stdout, junit, sarif])
      expect(text).not.toMatch(/hunt3r|c00kie|r3fresh|p4thS3cret|qu3ry|passw0rd/);
  });

  test('finds a race behind an engine that opens its own sockets', async () => {
    const ran = await race(folder, await newDatabase(), fixture('native'), '--json');
    expect(outcomesOf(resultOf(ran))).toEqual({ 'POST /add': 'violation' });
  });

  test('reports a crash, which the suite survives', async () => {
    const ran = await race(folder, await newDatabase(), fixture('crash'));
    expect(ran.stdout).toMatch(
      /\[violation] POST \/users: two requests at once crash the process.*does not answer.*duplicate key/s,
    );
    expect(ran.stdout).toMatch(/TypeError: Cannot read properties.*\n +\S*crash\.js:\d+/);
    expect(ran.stdout).toContain('process.exit(1) was called');
    expect(ran.stdout).toMatch(
      /skipped +POST \/always: it crashes even if .* one at a time: .*\*\*\*/,
    );
    expect(ran.stdout).toMatch(/ok +POST \/handled/);
    expect(ran.stdout).toContain('[violation] 3 races');
    expect(ran.stdout).not.toMatch(/The command failed|hunt3r/);
  });

  test('a request that retries until its rival has ended is no race', async () => {
    const ran = await race(
      folder,
      await newDatabase(),
      fixture('retries'),
      '--json',
      '--seconds',
      '30',
    );
    expect(outcomesOf(resultOf(ran))).toEqual({ 'POST /take': 'ok' });
  });

  test('puts the rows back after a statement that does not end', async () => {
    vi.stubEnv('STATEMENT', 'select pg_sleep(60)');
    onTestFinished(() => void vi.unstubAllEnvs());
    const ran = await race(folder, await newDatabase(), fixture('rare-statement'), '--json');
    expect(ran.stderr).toBe('[{"n":1}]\n');
    expect(resultOf(ran).problems.join()).not.toContain('Another program');
  });

  test('is unknown if the process is killed during a race', async () => {
    const result = resultOf(await race(folder, await newDatabase(), fixture('killed'), '--json'));
    expect(result.pairs).toMatchObject([
      { outcome: 'unknown', reason: 'the process has ended during the race' },
    ]);
  });

  test('races a limit that rests on rows, and skips one in memory', async () => {
    const result = resultOf(await race(folder, await newDatabase(), fixture('limits'), '--json'));
    expect(result.pairs).toMatchObject([
      { name: 'POST /hourly', outcome: 'violation' },
      { name: 'POST /counted', outcome: 'skipped', reason: expect.stringContaining('rate limit') },
    ]);
  });

  test('passes correct routes, and remarks on a status that no serial order gives', async () => {
    const result = resultOf(await race(folder, await newDatabase(), fixture('correct'), '--json'));
    expect(result.pairs.map(({ outcome }) => outcome)).toEqual(Array(8).fill('ok'));
    expect(result.routes.raced).toContain('POST /graphql bump');
    expect(result.pairs.flatMap(({ name, remarks }) => (remarks.length > 0 ? name : []))).toEqual([
      'POST /users',
      'POST /serializable',
    ]);
    expect(result).toMatchObject({ verdict: 'ok', exitCode: 0, command: { exitCode: 0 } });
  });
});
