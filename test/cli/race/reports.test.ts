/** What a finding is, and how it is shown. */
import { describe, expect, test } from 'vitest';
import { Generated, type Item } from '../../../concurrent/oracles/generated.ts';
import { rowsOf } from '../../../concurrent/race/race-rows.ts';
import { isInstalled, startPostgres } from '../../../scripts/dev/bench/databases.ts';
import { serve } from '../../concurrent/servers.ts';
import { fixture, newDatabase, outcomesOf, race, resultOf, workingFolder } from './support.ts';

const only = (...names: string[]) => names.flatMap((name) => ['--only', name]);

describe.skipIf(!isInstalled('postgres'))('lockstep race on PostgreSQL', () => {
  serve(startPostgres);
  const folder = workingFolder();

  test('reports a link that is accepted twice, but only remarks on a second DELETE', async () => {
    const flags = only(
      'POST /reset',
      'POST /atomic',
      'POST /refresh',
      'POST /people',
      'DELETE /remove',
    );
    const result = resultOf(
      await race(folder, await newDatabase(), fixture('single-use'), '--json', ...flags),
    );
    expect(result.pairs).toMatchObject([
      { name: 'POST /reset', outcome: 'violation' },
      { name: 'POST /atomic', outcome: 'ok', remarks: [] },
      { name: 'POST /refresh', outcome: 'violation' },
      { name: 'POST /people', outcome: 'violation' },
      { name: 'DELETE /remove', outcome: 'ok', remarks: [expect.stringContaining('204 and 204')] },
    ]);
    const [reset, refresh] = result.races;
    expect(reset).toMatchObject({
      refusal: 401,
      rows: [],
      requests: [{ status: 200 }, { status: 200 }],
    });
    expect(reset!.steps.map(({ places }) => places[0]?.file)).toEqual(
      Array(4).fill(fixture('single-use')),
    );
    expect(refresh!.advice).toMatch(/^The delete of one request changed nothing.*Test the count/);
  });

  const audited = only('POST /enable', 'POST /archive', 'POST /count');

  test('groups the races that differ only in a log', async () => {
    const { stdout } = await race(folder, await newDatabase(), fixture('audit'), ...audited);
    expect(stdout).toMatch(
      /\[violation] POST \/archive.*\nOnly the table events differs, as for POST \/enable/,
    );
    expect(stdout).toMatch(/differs in POST \/enable, POST \/archive\. .* --accept-table events/);
    expect(stdout).toContain('[violation] 3 races');
  });

  test('accepts a table, and still finds a race in another one', async () => {
    const flags = ['--json', '--accept-table', 'events', ...audited];
    const result = resultOf(await race(folder, await newDatabase(), fixture('audit'), ...flags));
    expect(outcomesOf(result)).toEqual({
      'POST /enable': 'ok',
      'POST /archive': 'ok',
      'POST /count': 'violation',
    });
    expect(result.races).toMatchObject([
      { table: 'flags', repeat: expect.stringContaining('--accept-table events') },
    ]);
    expect(result.remarks).toEqual([]);
  });
});

test('a row is not shown only because it refers to a wrong row', () => {
  const wallet = (balance: number) => ({ id: 1, balance });
  const line = (table: string, row: object) => `${table} ${JSON.stringify(row)}`;
  const surplus = new Map([
    [line('wallets', wallet(12)), 1],
    [line('wallets', wallet(17)), -1],
    [line('entries', { amount: 5, wallet: wallet(12) }), 2],
    [line('entries', { amount: 5, wallet: wallet(17) }), -2],
    [line('notes', { detail: { balance: 12 } }), 1],
    [line('notes', { detail: { balance: 17 } }), -1],
  ]);
  expect(rowsOf(surplus).map(({ table }) => table)).toEqual([
    'wallets',
    'wallets',
    'notes',
    'notes',
  ]);
});

test('a generated key is not compared, but its value and the other keys are', () => {
  const row = (id: string, level = 1, other = 'all'): Item[] => [
    ['people', { rights: { [id]: { level, [`by ${id}`]: true }, [other]: 0 } }],
  ];
  const generated = new Generated();
  generated.learnFromRepeat(row('x7'), row('k2'), 0);
  expect(generated.rows(row('q9'))).toEqual(generated.rows(row('x7')));
  expect(generated.rows(row('q9', 2))).not.toEqual(generated.rows(row('x7')));
  expect(generated.rows(row('q9', 1, 'none'))).not.toEqual(generated.rows(row('x7')));
});
