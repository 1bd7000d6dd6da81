/** A data folder from before the node used the message broker's records keeps its unacknowledged events. */
import { expect, test } from 'vitest';
import type { Effect } from '../../../impl/protocol.ts';
import { queuedAt } from '../../../models/outbox-inbox/properties.ts';
import { fixed, protocolFor, tailing } from '../../../models/outbox-inbox/scopes.ts';

const event = (number: number) => ({ number, order: 'o1', version: number, value: `v${number}` });
const old = [
  ...[1, 2, 3].map((number) => ({ type: 'kept', event: event(number) })),
  { type: 'acknowledged', number: 1 },
];
const envelope = { source: 'warehouse', dest: 'broker' };
const recordsIn = (effects: readonly Effect[]) =>
  effects.flatMap((effect) => (effect.kind === 'persist' ? [effect.record] : []));

test.each([
  [fixed, [{ type: 'Acknowledge', number: 2 }]],
  [
    tailing,
    [
      { type: 'Receive', queue: 'events' },
      { type: 'Acknowledge', held: { queue: 'events', number: 1, receipt: 1 } },
    ],
  ],
])('old events are delivered, acknowledged and compacted: %#', (cluster, messages) => {
  const broker = protocolFor(cluster).program('broker');
  const start = (records: readonly unknown[]) => broker.start('broker', records, new Map()).state;
  const eventsAfter = (records: readonly unknown[]) =>
    queuedAt(start(records)).map(({ body }) => JSON.parse(body));
  expect(eventsAfter(old)).toEqual([event(2), event(3)]);
  let records: readonly unknown[] = old;
  for (const message of messages) {
    const step = broker.receive(start(records), { ...envelope, ...message });
    records = [...records, ...recordsIn(step?.effects ?? [])];
  }
  expect(eventsAfter(records)).toEqual([event(3)]);
  const compacted = broker.compacted?.('broker', old) ?? [];
  expect(start([...compacted, ...records.slice(old.length)])).toEqual(start(records));
});

test('an invalid option is refused', () => {
  expect(() => protocolFor({ ...fixed, batch: 0 })).toThrow('batch');
});
