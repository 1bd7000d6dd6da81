/** A worker that a race has woken ends with the state that the suite alone gives it. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { isInstalled, startPostgres } from '../../../scripts/dev/bench/databases.ts';
import { serve } from '../../concurrent/servers.ts';
import { fixture, newDatabase, node, race, resultOf, workingFolder } from './support.ts';

const folder = workingFolder();
const script = fixture('worker-state');
afterEach(() => vi.unstubAllEnvs());

describe.runIf(isInstalled('postgres'))('on PostgreSQL', () => {
  serve(startPostgres);

  test.each([
    ['local variables', 'counter twins latest batch callbacks generator windows backoff', 9],
    ['the variables of compiled and minified code', 'compiled minified', 2],
    ['variables that get the awaited value', 'reassigned retry step', 3],
    ['local objects, closures and falling counts', 'record captured quota slow waiters', 5],
    ["periodic workers' counts, cursors and rings", 'total pending cursor ring list sleeper', 6],
    ["a busy worker's jobs, but not its own state,", 'phases busy', 2],
    ['the sizes of running jobs, but not that of a finished one,', 'weights', 1],
  ])('%s are put back', async (_, workers, reports) => {
    vi.stubEnv('TAKERS', '1');
    vi.stubEnv('WORKERS', workers);
    const alone = await node(folder, await newDatabase(), [script]);
    const ran = await race(folder, await newDatabase(), script, '--json');
    expect(JSON.parse(alone.stdout)).toHaveLength(reports);
    expect(ran.stderr).toBe(alone.stdout);
    expect(resultOf(ran).verdict).toBe('ok');
  });

  test('a sum that waits in the middle of an addition is not sent, and the suite fails', async () => {
    vi.stubEnv('TAKERS', '1');
    vi.stubEnv('WORKERS', 'sum');
    const ran = await race(folder, await newDatabase(), script, '--json');
    expect(ran.stderr).toContain('may not reach');
    expect(resultOf(ran)).toMatchObject({ verdict: 'unknown', command: { exitCode: 1 } });
  });
});
