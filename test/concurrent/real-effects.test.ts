/** What a host would do outside the simulation is stopped before it happens. */
import { execFile, execSync, fork, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { simulate } from './support.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-effects-'));
  return () => rmSync(folder, { recursive: true });
});

test.each<[string, () => unknown]>([
  ['execSync', () => execSync('mkdir made', { cwd: folder })],
  ['spawnSync', () => spawnSync('mkdir', ['made'], { cwd: folder })],
  [
    'execFile',
    () => new Promise((resolve) => execFile('mkdir', ['made'], { cwd: folder }, resolve)),
  ],
  ['fork', () => fork('none.js', { cwd: folder })],
])('%s in a host starts no process', async (_, main) => {
  expect(await simulate((env) => env.host('api', main))).toMatch(/^\[unknown] A child process/);
  expect(readdirSync(folder)).toEqual([]);
});

test('create may start a process, as for a migration', async () => {
  const result = await simulate(async (env) => {
    await env.host('api', () => {});
    execSync('mkdir -p made', { cwd: folder });
  });
  expect([result, readdirSync(folder)]).toEqual(['[ok]', ['made']]);
});

// biome-ignore lint/suspicious/noExplicitAny: the types are those of Node 20.
const sqlite: any = process.getBuiltinModule('node:sqlite');

describe.runIf(sqlite !== undefined)('node:sqlite', () => {
  const fill = 'create table job (n); insert into job values (1), (2), (3)';
  const count = 'select count(*) n from job';

  test('a host cannot change a file that has data', async () => {
    const path = join(folder, 'app.db');
    const real = new sqlite.DatabaseSync(path);
    real.exec(fill);
    const prepared = real.prepare('delete from job');
    const file = join(folder, 'server.mjs');
    writeFileSync(
      file,
      `import { DatabaseSync } from 'node:sqlite'; new DatabaseSync(${JSON.stringify(path)}).exec('delete from job')`,
    );
    for (const main of [
      file,
      () => real.exec('delete from job'),
      () => prepared.run(),
      () => new sqlite.DatabaseSync(':memory:').exec(`attach '${path}' as app; delete from job`),
    ]) {
      expect(await simulate((env) => env.host('api', main))).toMatch(/^\[unknown] node:sqlite/);
      expect(real.prepare(count).get().n).toBe(3);
    }
    const read = () => new sqlite.DatabaseSync(path, { readOnly: true }).prepare(count).get();
    expect(await simulate((env) => env.host('api', read))).toBe('[ok]');
    real.close();
  });

  test('a host may use memory, and a temporary file that the test has made', async () => {
    const result = await simulate(async (env) => {
      const path = join(mkdtempSync(join(folder, 'run-')), 'new.db');
      new sqlite.DatabaseSync(path).exec(fill);
      await env.host('api', () => {
        new sqlite.DatabaseSync(':memory:').exec(fill);
        new sqlite.DatabaseSync(path).prepare('delete from job').run();
      });
    });
    expect(result).toBe('[ok]');
  });
});
