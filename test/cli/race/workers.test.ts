/** A background task never keeps a job of a repetition, whatever it waits for. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { isInstalled, startPostgres } from '../../../scripts/dev/bench/databases.ts';
import type { RaceResult } from '../../../scripts/race/race-result.ts';
import { serve } from '../../concurrent/servers.ts';
import { fixture, newDatabase, node, query, race, resultOf, workingFolder } from './support.ts';

const folder = workingFolder();
const script = fixture('workers');
afterEach(() => vi.unstubAllEnvs());

/** Runs the suite alone and raced, and requires that its workers make the same calls. */
async function expectSameCalls(workers: string, calls: number): Promise<RaceResult> {
  vi.stubEnv('WORKERS', workers);
  const [alone, ran] = await Promise.all([
    node(folder, await newDatabase(), [script]),
    race(folder, await newDatabase(), script, '--json'),
  ]);
  expect(JSON.parse(alone.stdout)).toHaveLength(calls);
  expect(ran.stderr).toBe(alone.stdout);
  expect(resultOf(ran).command.exitCode).toBe(0);
  return resultOf(ran);
}

describe.runIf(isInstalled('postgres'))('on PostgreSQL', () => {
  serve(startPostgres);

  test.each([
    [
      'awaits its jobs',
      'local once events target foreign promisified compiled ticked signal pool listener',
      14,
    ],
    ['sleeps between its rounds', 'sleeper ticker scheduled delayed', 4],
    ['is called by the timer of a package or of a signal', 'gauged aborted reaped evicted', 4],
    ['has not sent the statement that a cache saves', 'cached', 0],
    ['is called outside the context of the request', 'detached', 1],
    ['is not needed by a slow request', 'local slow', 1],
    ['would get a job after the race', 'late event', 4],
    ['still reads for a repetition when the race ends', 'reading', 0],
    ['wakes during a run, from a promise', 'opened', 1],
    ['wakes during a run, from a callback', 'called', 1],
    ['wakes during a run, from a socket', 'piped', 1],
    ['wakes during a run, because a socket closes', 'closed', 1],
    ['wakes during a run, from a message', 'messaged', 1],
    ['wakes during a run, from native code', 'signalled', 1],
    ['replaces its queue when it wakes', 'swapped', 2],
    ['wakes while a request has a connection in a variable', 'opened closure', 1],
    ['wakes while a request has a lock', 'opened locked', 1],
  ])('a route is raced beside a worker that %s', async (_, workers, calls) => {
    expect((await expectSameCalls(workers, calls)).verdict).toBe('ok');
  });

  test.each([
    ['that counts its jobs', 'local numbered', 2],
    ['that runs on a timer', 'local periodic', 2],
    ['with a connection, and expects no error', 'holder', 0],
    ['with a connection, through an event', 'replies', 0],
    ['with a connection, by polling', 'polled', 0],
    ['for a limited time', 'bounded', 0],
    ['for a short time', 'brief', 0],
  ])('a route is skipped if it waits for a worker %s', async (_, workers, calls) => {
    expect((await expectSameCalls(workers, calls)).pairs).toMatchObject([
      { outcome: 'skipped', reason: expect.stringContaining('waits for a background task') },
    ]);
  });

  test('a route does not pass if a cache keeps a statement out of its race', async () => {
    const ran = await race(folder, await newDatabase(), fixture('caches'), '--json');
    expect(resultOf(ran).pairs.filter(({ name }) => !name.includes('+'))).toMatchObject([
      { name: 'POST /total', outcome: 'unknown', reason: expect.stringContaining('totals') },
      { name: 'POST /tag', outcome: 'unknown', reason: expect.stringContaining('tags') },
      { name: 'POST /visit', outcome: 'ok' },
    ]);
  });

  test('a refused call is not taken for a worker that keeps waking', async () => {
    expect((await expectSameCalls('local mailer', 1)).pairs).toMatchObject([
      { outcome: 'skipped', reason: expect.stringContaining('a repetition would call') },
    ]);
  });

  test('an operation that outlasts the race sends no job, and the run does not pass', async () => {
    const { verdict, problems } = await expectSameCalls('file', 2);
    expect(verdict).toBe('unknown');
    expect(problems).toEqual([expect.stringContaining('more than 10 s')]);
  });

  test.each([
    ['never sleeps', 'spinner'],
    ['keeps connecting to the database', 'connected'],
  ])('a route is skipped beside a worker that %s', async (_, worker) => {
    expect((await expectSameCalls(worker, 1)).pairs).toMatchObject([
      { outcome: 'skipped', reason: expect.stringContaining('keeps waking') },
    ]);
  });

  test('the process ends before a worker takes the job of a repetition', async () => {
    vi.stubEnv('WORKERS', 'unstoppable');
    const database = await newDatabase();
    const result = resultOf(await race(folder, database, script, '--json'));
    expect(result.verdict).not.toBe('ok');
    expect(result.problems).toContainEqual(expect.stringContaining('ended its process'));
    expect(await query(database, 'table orders')).toHaveLength(1);
    expect(await query(database, 'table bills')).toHaveLength(1);
  });
});
