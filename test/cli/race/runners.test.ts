/** A suite must pass under `lockstep race` as it does alone, whichever runner it has. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isInstalled, startPostgres } from '../../../scripts/dev/bench/databases.ts';
import { root } from '../../../scripts/repository.ts';
import { serve } from '../../concurrent/servers.ts';
import { fixture, newDatabase, node, race, resultOf, workingFolder } from './support.ts';

describe.skipIf(!isInstalled('postgres'))('lockstep race on PostgreSQL', () => {
  serve(startPostgres);
  const folder = workingFolder();

  test('lets Jest replace the method of its console, and prints no line of a repetition', async () => {
    const consolePackage = join(folder, 'node_modules/@jest/console');
    mkdirSync(consolePackage, { recursive: true });
    writeFileSync(
      join(consolePackage, 'index.js'),
      `for (const kind of ['BufferedConsole', 'CustomConsole'])
        exports[kind] = class { _log(text) { process.stdout.write(text + '\\n'); } };`,
    );
    const ran = await race(folder, await newDatabase(), fixture('jest-console'), '--json');
    expect(ran.stderr.trim().split('\n')).toEqual([
      ...Array(3).fill('in the route'),
      ...Array(2).fill('too late: after the tests'),
      'in the next file',
    ]);
    expect(resultOf(ran).verdict).toBe('ok');
  });

  test("a repetition does not count as a call of Vitest's mocks", async () => {
    const vitest = join(root, 'node_modules/vitest/vitest.mjs');
    const test = { root: dirname(fixture('vitest-mocks')), include: ['vitest-mocks.js'] };
    const config = { cacheDir: join(folder, 'cache'), test };
    writeFileSync(join(folder, 'vitest.config.mjs'), `export default ${JSON.stringify(config)};`);
    const suite = [vitest, 'run'];
    const words = [
      join(root, 'bin/lockstep.js'),
      'race',
      '--json',
      '--',
      process.execPath,
      ...suite,
    ];
    const ran = await node(folder, await newDatabase(), words);
    expect(resultOf(ran), ran.stderr).toMatchObject({ verdict: 'ok', command: { exitCode: 0 } });
  });

  test('names the true line of a compiled async function, or no line', async () => {
    const file = fixture('compiled');
    const lines = readFileSync(file, 'utf8').split('\n');
    const line = lines.findIndex((text) => text.includes('select n')) + 1;
    const { steps } = resultOf(await race(folder, await newDatabase(), file, '--json')).races[0]!;
    const placesOf = (mayWrite: boolean) =>
      steps.filter((step) => step.mayWrite === mayWrite).map(({ places }) => places[0]);
    expect(placesOf(false)).toEqual(Array(2).fill({ file, line }));
    expect(placesOf(true)).toEqual([undefined, undefined]);
  });
});
