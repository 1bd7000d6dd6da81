/** Runs `lockstep race` in a new folder, on a new database whose owner is no superuser. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { temporary, temporaryFolder } from '../../../scripts/command/evidence.ts';
import { removeOwned } from '../../../scripts/command/owned-path.ts';
import type { RaceResult } from '../../../scripts/race/race-result.ts';
import { root } from '../../../scripts/repository.ts';
import { url } from '../../concurrent/servers.ts';

export interface Ran {
  readonly code: unknown;
  readonly stdout: string;
  readonly stderr: string;
}

export const fixture = (name: string): string => join(root, 'test/cli/race/fixtures', `${name}.js`);

export function workingFolder(): string {
  const folder = temporaryFolder('race-test');
  afterAll(() => removeOwned(folder, temporary));
  return folder;
}

export async function query(database: string, sql: string): Promise<unknown[]> {
  const client = new pg.Client({ connectionString: database });
  await client.connect();
  return (await client.query(sql).finally(() => client.end())).rows;
}

let count = 0;

export async function newDatabase(suffix = 'test'): Promise<string> {
  const name = `app${++count}_${suffix}`;
  await query(url, `create role ${name} login`);
  await query(url, `create database ${name} owner ${name}`);
  return `postgres://${name}:passw0rd@${new URL(url).host}/${name}`;
}

export function node(cwd: string, database: string, words: readonly string[]): Promise<Ran> {
  const options = { cwd, env: { ...process.env, DATABASE_URL: database }, timeout: 200_000 };
  return new Promise((resolve) =>
    execFile(
      process.execPath,
      words,
      { ...options, killSignal: 'SIGKILL' },
      (error, stdout, stderr) =>
        resolve({ code: error?.code ?? error?.signal ?? 0, stdout, stderr }),
    ),
  );
}

export function race(
  cwd: string,
  database: string,
  script: string,
  ...flags: string[]
): Promise<Ran> {
  const words = ['race', ...flags, '--', process.execPath, script];
  return node(cwd, database, [join(root, 'bin/lockstep.js'), ...words]);
}

export const resultOf = ({ stdout }: Ran): RaceResult => JSON.parse(stdout);

/** Races the fixture in which another program inserts a row into several tables. */
export async function expectOthersRowsKept(cwd: string, database: string): Promise<void> {
  const ran = await race(cwd, database, fixture('other-writer'), '--json');
  expect(ran.stderr).toContain('[{"counts":"1 1 1 2 2"}]');
  expect(resultOf(ran).problems).toContainEqual(expect.stringMatching(/^Another program changed/));
  expect(resultOf(ran).problems.join()).not.toContain('could not be put back');
}

/** The tests of a program that writes during a request of the suite, and again in its race. */
export function testEarlierWriter(cwd: string, create: (name: string) => Promise<string>): void {
  test.each([
    ['notes', /^another program (may have )?changed .*notes/, 'skipped'],
    ['counters', /^counters has more changes than the suite's statements have reported/, 'ok'],
  ])(
    "a race does not take back another program's earlier write to %s",
    async (table, reason, later) => {
      vi.stubEnv('TABLE', table);
      onTestFinished(() => void vi.unstubAllEnvs());
      const ran = await race(
        cwd,
        await create(`${table}_test`),
        fixture('earlier-writer'),
        '--json',
      );
      expect(ran.stderr).toContain('The other program has counted to 2.');
      expect(resultOf(ran).pairs[0]!.reason).toMatch(reason);
      // Nothing is raced after another program has written during a race.
      expect(outcomesOf(resultOf(ran))['POST /later']).toBe(later);
    },
  );
}

export const outcomesOf = ({ pairs }: RaceResult): Record<string, string> =>
  Object.fromEntries(pairs.map(({ name, outcome }) => [name, outcome]));
