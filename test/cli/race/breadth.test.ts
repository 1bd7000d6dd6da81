/** Every route gets its shallow pass, and only spare time goes into further schedules. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { shallowSchedules } from '../../../concurrent/race/budget.ts';
import { isInstalled, startPostgres } from '../../../scripts/dev/bench/databases.ts';
import { serve } from '../../concurrent/servers.ts';
import { fixture, newDatabase, race, resultOf, workingFolder } from './support.ts';

describe.skipIf(!isInstalled('postgres'))('lockstep race on PostgreSQL', () => {
  serve(startPostgres);
  const folder = workingFolder();
  afterEach(() => vi.unstubAllEnvs());

  test('gives no route many schedules if the time is short, and so reaches the last', async () => {
    const routes = 3;
    vi.stubEnv('ROUTES', String(routes));
    // The routes sleep, so on any machine a hundred shallow passes take more than these seconds.
    const flags = ['--json', '--seconds', '55'];
    const { pairs } = resultOf(await race(folder, await newDatabase(), fixture('wide'), ...flags));
    expect(pairs).toMatchObject([
      ...Array(routes).fill({ outcome: 'ok', runs: shallowSchedules, isShallow: true }),
      { name: 'POST /add', outcome: 'violation' },
    ]);
  });

  test('finds a race in a small suite that the shallow pass misses', async () => {
    const { pairs } = resultOf(await race(folder, await newDatabase(), fixture('deep'), '--json'));
    expect(pairs).toMatchObject([{ name: 'POST /visit', outcome: 'violation' }]);
    // A finding is confirmed by two more runs.
    expect(pairs[0]!.runs - 2).toBeGreaterThan(shallowSchedules);
  });
});
