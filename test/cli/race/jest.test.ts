/**
 * The agent patches Jest's console and mocks, and only the real Jest shows whether that still fits.
 * Jest has some 300 packages, so it is installed here, and only for the nightly job.
 */
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { isInstalled, startPostgres } from '../../../scripts/dev/bench/databases.ts';
import { root } from '../../../scripts/repository.ts';
import { serve } from '../../concurrent/servers.ts';
import { isNightly } from '../../effort.ts';
import { newDatabase, node, outcomesOf, resultOf, workingFolder } from './support.ts';

describe.runIf(isNightly && isInstalled('postgres'))('lockstep race with Jest', () => {
  serve(startPostgres);
  const folder = workingFolder();
  afterEach(() => vi.unstubAllEnvs());

  test('finds the race, while the tests pass and print what they print alone', async () => {
    cpSync(join(root, 'test/cli/race/jest'), folder, { recursive: true });
    execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit'], { cwd: folder, stdio: 'pipe' });
    vi.stubEnv('SUITE', JSON.stringify(await newDatabase()));
    const words = [join(root, 'bin/lockstep.js'), 'race', '--json', '--', 'npm', 'test'];
    const ran = await node(folder, '', words);
    const result = resultOf(ran);
    expect(result.command.exitCode, ran.stderr).toBe(0);
    expect(ran.stderr).toMatch(/Tests:.*2 passed/);
    expect(ran.stderr.match(/served \/\w+/g)).toHaveLength(3);
    expect(outcomesOf(result)).toMatchObject({ 'POST /lossy': 'violation', 'POST /atomic': 'ok' });
    expect(result.races[0]!.steps[0]!.places[0]!.file).toMatch(/service\.cjs$/);
  });
});
