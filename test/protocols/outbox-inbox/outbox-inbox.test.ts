/**
 * Older data folders keep their unacknowledged events, a change from push to pull loses none, and
 * options are validated.
 */

import { expect, test } from 'vitest';
import { outboxInbox, type Parties } from '../../../impl/outbox-inbox/outbox-inbox.ts';
import type { Effect } from '../../../impl/protocol.ts';
import { queuedAt } from '../../../models/outbox-inbox/properties.ts';
import { fixed, protocolFor, tailing } from '../../../models/outbox-inbox/scopes.ts';
import { expectRefusedOptions } from '../refused-options.ts';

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

test.each([
  [3, false],
  [4, true],
])(
  'two old events and two new ones with a quota of %i: confirmed is %s',
  (backlogMax, isConfirmed) => {
    const broker = protocolFor({ ...tailing, backlogMax }).program('broker');
    const batch = {
      type: 'Publish',
      source: 'relay1',
      dest: 'broker',
      events: [event(4), event(5)],
      last: 5,
    };
    const { effects = [] } =
      broker.receive(broker.start('broker', old, new Map()).state, batch) ?? {};
    const { state } = broker.start('broker', [...old, ...recordsIn(effects)], new Map());
    expect(queuedAt(state)).toHaveLength(backlogMax);
    expect(effects.some((one) => one.kind === 'send' && one.message.type === 'Published')).toBe(
      isConfirmed,
    );
  },
);

test('options have their documented defaults, and invalid ones are refused', () => {
  const nodes = {
    shop: 'shop',
    broker: 'broker',
    warehouse: 'warehouse',
    relays: ['relay'],
    clients: [],
  };
  const create = (options: Partial<Parties>) => outboxInbox({ ...nodes, batch: 1, ...options });
  const { options } = create({});
  expect({ ...options?.fixed, ...options?.changeable }).toMatchObject({
    capture: 'polling',
    delivery: 'push',
  });
  expectRefusedOptions(create, [
    [{ batch: 0 }, 'batch'],
    [{ backlogMax: 0 }, 'backlogMax'],
    [{ ticks: { again: 0.5 } }, 'again'],
  ]);
});
