/** What a replica recovers from its records, compacted or not. */
import { expect, test } from 'vitest';
import { firstLog, shortened, withLast } from '../../../impl/primary-backup/log.ts';
import type { Entry, ReplicaRecord } from '../../../impl/primary-backup/message.ts';
import {
  type Compacted,
  compact,
  configurationIn,
  replayRecords,
} from '../../../impl/primary-backup/records.ts';
import { replicate } from '../../../impl/primary-backup/replica.ts';
import type { Setting } from '../../../impl/primary-backup/setting.ts';
import { fromBytes, toBytes } from '../../../impl/runtime/cbor.ts';

const setting = { founder: 'n1', replicas: ['n1'], logMax: 3 } as unknown as Setting;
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
    const kept = fromBytes(toBytes(compact('n1', setting, records.slice(0, count)))) as Compacted;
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

test('so it does if compaction had moved those entries into its snapshot', () => {
  const log = entries.slice(0, 6).reduce(withLast, firstLog);
  const piece = { position: 1, after: 1, store: null, entries: [{ epoch: 2, request: null }] };
  const message = { type: 'Append', source: 'n2', dest: 'n1', epoch: 2, ...piece } as const;
  const step = replicate(
    { self: 'n1', setting, epoch: 2, log, serving: null, ...configurationIn(setting, []) },
    { message },
  );
  const written = step?.effects.flatMap((effect) =>
    effect.kind === 'persist' ? [effect.record as ReplicaRecord] : [],
  );
  const all = [compact('n1', setting, records.slice(0, 6)), ...(written ?? [])];
  expect(replayRecords('n1', setting, all).log).toEqual(step?.state.log);
});
