/** The anomalies that separate the modes, and the inputs that the store refuses. */
import { expect, test } from 'vitest';
import { restart } from '../../../impl/snapshot-isolation/recovery.ts';
import * as store from '../../../impl/snapshot-isolation/transactions.ts';
import { call, read, scan, turns, write } from '../../../models/lib/transactions/moves.ts';
import { isolation } from '../../../models/snapshot-isolation/isolation.ts';
import { committed, configure } from '../../../models/snapshot-isolation/moves.ts';
import { Stage } from './stage.ts';

const serializable = isolation({ OCC: 'serializable', SI: 'serializable', SSI: 'serializable' });
const bothRead = [...turns('a', 3), ...turns('b', 3)];

test.each(
  Object.entries({
    'write skew': [
      call('a', read('x'), write('y', 'a')),
      call('b', read('y'), write('x', 'b')),
      ...bothRead,
    ],
    'a phantom': [
      call('a', scan('x', 'z'), write('y', 'a')),
      call('b', scan('x', 'z'), write('x', 'b')),
      ...bothRead,
    ],
    'the read-only anomaly': [
      call('a', read('y'), write('x', 'a')),
      ...turns('a', 2),
      ...committed('b', write('y', 'b')),
      call('r', read('x'), read('y')),
      ...turns('r', 4),
    ],
  }),
)('%s happens only under SI', (_, moves) => {
  for (const mode of ['OCC', 'SI', 'SSI'] as const) {
    const run = new Stage().play(configure(mode), ...moves).settle();
    expect(isolation().judge(run).verdict).toBe('ok');
    expect(serializable.judge(run).verdict).toBe(mode === 'SI' ? 'violation' : 'ok');
  }
});

test.each([true, false])('a transaction may write unless it is read-only: %s', (readOnly) => {
  const configured = store.configure(restart([]).state, { mode: 'SI' })!;
  const { state } = store.begin(configured.state, { tx: 'a1', readOnly })!;
  expect(store.write(state, { tx: 'a1', key: 'x', value: 'a' }) === undefined).toBe(readOnly);
});
