/**
 * Step properties that run a node's program beside the history, on inputs that no history has: an older data folder, a batch
 * for a broker with a quota, and a limit on transactions. They are too slow for the soak and the exhaustive scopes.
 */
import { type NodeStep, sameData, stepProperty } from 'lockstep/model';
import type { Broker } from '../../impl/message-broker/broker-state.ts';
import { eventOf } from '../../impl/outbox-inbox/events-queue.ts';
import type { OrderEvent } from '../../impl/outbox-inbox/message.ts';
import type { Shop } from '../../impl/outbox-inbox/shop-state.ts';
import { queuedAt } from './properties.ts';

/** An order and an event that no workload uses. */
const order = 'probe';
const fresh: OrderEvent = { number: 1_000_000, order, version: 1, value: 'new' };

/** The events of the queue, without copies: the old store kept each number once. */
function eventsAt(state: Broker): readonly OrderEvent[] {
  const events = queuedAt(state).map(eventOf);
  return [...new Map(events.map((event) => [event.number, event])).values()];
}

/** The step's change of the queue as old records: every event is kept, and the deleted ones are acknowledged. */
function oldRecordsOf({ before, after }: NodeStep<Broker>): readonly unknown[] {
  const left = eventsAt(after);
  const deleted = eventsAt(before).filter((one) => !left.some((each) => sameData(each, one)));
  return [
    ...[...deleted, ...left].map((event) => ({ type: 'kept', event })),
    ...deleted.map(({ number }) => ({ type: 'acknowledged', number })),
  ];
}

const changesQueue = ({ node, before, after }: NodeStep<Broker>): boolean =>
  node === 'broker' && queuedAt(before).length !== queuedAt(after).length;

const opensOldFolder = stepProperty<Broker>(
  'a broker on an older data folder has its unacknowledged events, and can store and delete events',
  changesQueue,
  (step) => {
    const broker = step.world.protocol.program('broker');
    const start = (records: readonly unknown[]) => broker.start('broker', records, new Map()).state;
    const recordsAfter = (records: readonly unknown[], content: object) => {
      const message = { source: 'probe', dest: 'broker', ...content };
      const effects = broker.receive(start(records), message)?.effects ?? [];
      return [
        ...records,
        ...effects.flatMap((one) => (one.kind === 'persist' ? [one.record] : [])),
      ];
    };
    const old = oldRecordsOf(step);
    const kept = eventsAt(step.after);
    const events = kept.length < step.after.setting.quota ? [...kept, fresh] : kept;
    const stored = recordsAfter(old, { type: 'Publish', events: [fresh], last: fresh.number });
    const deleted = recordsAfter(stored, { type: 'Acknowledge', number: events[0]?.number });
    const stages = [
      ['the upgrade', old, kept],
      ['a publication', stored, events],
      ['an acknowledgement', deleted, events.slice(1)],
    ] as const;
    const wrong = stages.find(([, records, wanted]) =>
      [records, broker.compacted?.('broker', records) ?? records].some(
        (folder) => !sameData(queuedAt(start(folder)).map(eventOf), wanted),
      ),
    );
    return wrong === undefined || `the queue is wrong after ${wrong[0]}`;
  },
);

/** During a change from `push` to `pull`, the gateway's batches meet the queue's quota. */
const confirmsOnlyStored = stepProperty<Broker>(
  'the gateway confirms a batch exactly if the queue has all its events',
  changesQueue,
  ({ after, world }) => {
    const events = [fresh, { ...fresh, number: fresh.number + 1, version: 2 }];
    const last = fresh.number + 1;
    const message = { type: 'Publish', source: 'probe', dest: 'broker', events, last };
    const step = world.protocol.program('broker').receive(after, message);
    const stored = eventsAt(step?.state).filter((event) => event.order === order);
    const isConfirmed = step?.effects.some(
      (effect) => effect.kind === 'send' && effect.message.dest === 'probe',
    );
    return isConfirmed === sameData(stored, events);
  },
);

/** A history with this limit would never settle, because the shop refuses its clients for good. */
const limitsTransactions = stepProperty<Shop>(
  'a transaction begins exactly if transactionsMax leaves a number for it and for each open one',
  ({ node, before, after }) => node === 'shop' && before.open.size !== after.open.size,
  ({ after, world }) => {
    const unnumbered = [...after.open.values()].filter(({ event }) => event.number === 0);
    const needed = after.last + unnumbered.length + 1;
    const begins = (transactionsMax: number): boolean => {
      const limited = { ...after, setting: { ...after.setting, transactionsMax } };
      const change = { type: 'change', order, value: 'new' };
      return world.protocol.program('shop').input?.(limited, change) !== undefined;
    };
    return begins(needed) && !begins(needed - 1);
  },
);

export const probes = [opensOldFolder, confirmsOnlyStored, limitsTransactions];
