/** Options, limits and odd keys, on shards of one replica. */

import { expect, test } from 'vitest';
import { call, played } from '../../../harness/conformance/model/moves.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { type NewSqlOptions, newsql } from '../../../impl/newsql/newsql.ts';
import { append, read, scan, write } from '../../../models/lib/transactions/moves.ts';
import { shardsOf } from '../../../models/newsql/layout.ts';
import { boot, untilAnswered } from '../../../models/newsql/moves.ts';
import { expectRefusedOptions } from '../refused-options.ts';

const options: NewSqlOptions = {
  shards: shardsOf(['m'], [1, 1]),
  clients: ['c#1'],
  clock: { timeServers: ['t1'], errorTicks: 3 },
  raft: { segmentFrames: 32, frameBytes: 512, heartbeatTicks: 50 },
};

function outcomes(
  limits: Partial<NewSqlOptions>,
  ...transactions: readonly unknown[][]
): unknown[] {
  const moves = transactions.flatMap((accesses) => [
    call('c#1', { accesses }),
    untilAnswered('c#1'),
  ]);
  const run = played(createWorld(newsql({ ...options, ...limits }), {}), [...boot(), ...moves]);
  if (typeof run === 'string') throw new Error(run);
  return run.world.history.map(({ outcome }) =>
    outcome?.type === 'ok' ? outcome.output : outcome?.reason,
  );
}

test('any text is a key, and a scan crosses shards and sees its own writes', () => {
  const keys = ['', '__proto__', 'm', 'prepared x', 'timestamps'];
  const [, found] = outcomes(
    {},
    keys.map((key) => write(key, key)),
    [append('l', 'new'), scan('', 'timestamps'), scan('z', 'a'), read('timestamps')],
  );
  const rows = [...keys.slice(0, 4).map((key) => [key, key]), ['l', ['new']]];
  expect(found).toEqual([null, Object.fromEntries(rows), {}, 'timestamps']);
});

test('a transaction that writes or reads too much fails, and leaves no lock', () => {
  const long = 'v'.repeat(300);
  const results = outcomes(
    { workBytesMax: 1_000, rowsBytesMax: 500 },
    [read('a'), write('a', long.repeat(3))],
    [write('a', long)],
    [write('b', long)],
    [scan('a', 'c')],
    [scan('a', 'c'), write('a', '')],
    [read('a'), write('b', '')],
  );
  expect(results).toEqual(['too large', [null], [null], 'too large', 'too large', [long, null]]);
});

test("a write that does not fit into Raft's log fails", () => {
  expect(outcomes({}, [write('a', 'v'.repeat(20_000))])).toEqual(['too large']);
});

test('options and operations that make no sense are refused with their cause', () => {
  expectRefusedOptions(
    (wrong: Partial<NewSqlOptions>) => newsql({ ...options, ...wrong }),
    [
      [{ versionsMax: 0 }, 'versionsMax'],
      [{ attemptsMax: 0 }, 'attemptsMax'],
      [{ retryTicks: 1.5 }, 'retryTicks'],
      [{ shards: [] }, 'order of their keys'],
      [{ shards: shardsOf([''], [1, 1]) }, 'order of their keys'],
      [{ shards: shardsOf(['t', 'm'], [1, 1, 1]) }, 'order of their keys'],
      [{ shards: options.shards.slice(1) }, 'empty key'],
      [{ clients: ['a1'] }, 'the same name'],
      [{ clients: ['t1'] }, 'the same name'],
    ],
  );
  const staleWrite = { accesses: [write('a', '')], staleTicks: 1 };
  expect(newsql(options).validateOperation?.(staleWrite, 'c#1')).toContain('must be read-only');
});
