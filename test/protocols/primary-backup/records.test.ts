/** What a replica recovers from its records, compacted or not. */
import { expect, test } from 'vitest';
import { firstLog, shortened, withLast } from '../../../impl/primary-backup/log.ts';
import type { Entry } from '../../../impl/primary-backup/message.ts';
import { compact, type Kept, replayRecords } from '../../../impl/primary-backup/records.ts';
import type { Setting } from '../../../impl/primary-backup/setting.ts';
import { fromBytes, toBytes } from '../../../impl/runtime/cbor.ts';

const setting = { founder: 'n1', logMax: 3 } as Setting;
const entries = Array.from({ length: 30 }, (_, index): Entry => {
  const key = `k${index % 7}`;
  const operation =
    index % 3 === 2
      ? ({ type: 'cas', key, from: `v${index - 7}`, to: 'swapped' } as const)
      : ({ type: 'put', key, value: `v${index}` } as const);
  return { epoch: 1, request: { client: `c${index % 2}`, number: index + 1, operation } };
});
const records = entries.map((entry) => ({ type: 'wrote', entry }) as const);
const logAfter = (count: number) =>
  entries.slice(0, count).reduce((log, entry) => shortened(withLast(log, entry), 3), firstLog);

test('a replica recovers the log that it had, wherever its records were compacted', () => {
  for (let count = 0; count <= records.length; count++) {
    const kept = fromBytes(toBytes(compact('n1', setting, records.slice(0, count)))) as Kept;
    expect(replayRecords('n1', setting, [kept, ...records.slice(count)]).log).toEqual(logAfter(30));
  }
});

test('a compacted record that holds a plain log still opens', () => {
  const kept = { type: 'kept', epoch: 1, isPrimary: true, log: logAfter(20) } as const;
  expect(replayRecords('n1', setting, [kept, ...records.slice(20)]).log).toEqual(logAfter(30));
});

test('a former primary recovers without the entries that its successor replaced', () => {
  const first = { epoch: 2, request: null };
  const took = { type: 'took', position: 1, after: 1, store: null, entries: [first] } as const;
  const all = [...records.slice(0, 6), { type: 'heard', epoch: 2 } as const, took];
  expect(replayRecords('n1', setting, all).log).toEqual(withLast(firstLog, first));
});
