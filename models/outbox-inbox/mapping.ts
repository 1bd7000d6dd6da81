/**
 * The mapping to OutboxInbox.tla. Each durable record is one action, and messages in flight are not
 * part of the state.
 */
import {
  type ActionOf,
  defineSignature,
  inferred,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { QueueRecord } from '../../impl/message-broker/message.ts';
import { eventOf } from '../../impl/outbox-inbox/events-queue.ts';
import type { OrderEvent, ShopRecord, WarehouseRecord } from '../../impl/outbox-inbox/message.ts';
import type { ShopInput } from '../../impl/outbox-inbox/shop.ts';
import type { Shop } from '../../impl/outbox-inbox/shop-state.ts';
import { foldRecords } from '../lib/fold-records.ts';
import { ordersOf } from './settings.ts';

const spec = defineSignature({
  module: 'OutboxInbox',
  variables: ['last', 'open', 'placed', 'done', 'broker', 'inbox', 'applied'],
  actions: {
    Begin: ['order'],
    Commit: ['event'],
    Abort: ['event'],
    Publish: ['event'],
    Mark: ['event'],
    Handle: ['event'],
    Acknowledge: ['event'],
    Crash: [],
  },
});
type Action = ActionOf<typeof spec>;
type LogRecord = ShopRecord | QueueRecord | WarehouseRecord;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const placed = changesOf(world, 'shop');
    const applied = byOrder(world, changesOf(world, 'warehouse'));
    const numbers = [...recordsOf(world, 'shop', 'begun'), ...placed].map(({ number }) => number);
    return {
      last: Math.max(0, ...numbers),
      open: new Set([...openIn(world).values()].map(({ event }) => named(world, event))),
      placed: byOrder(world, placed),
      done: recordsOf(world, 'shop', 'marked').at(-1)?.number ?? 0,
      broker: new Set(queuedIn(world).map((event) => named(world, event))),
      inbox: new Map([...applied].map(([order, events]) => [order, events.at(-1)?.version ?? 0])),
      applied,
    };
  },
  actions: {
    deliver: written,
    timer: written,
    input(context) {
      const { type, order } = context.event.input as ShopInput;
      if (type === 'change') return written(context);
      const found = openIn(context.before).get(order);
      return found ? [['Abort', named(context.before, found.event)], ...written(context)] : stutter;
    },
    crash: ({ node }) => (node === 'shop' ? ['Crash'] : stutter),
  },
});

function written(context: MappingContext): readonly Action[] {
  const { effects, node, after } = context;
  return effects.flatMap((one): readonly Action[] => {
    if (one.kind === 'persist') return actionsOf(one.record as LogRecord, context);
    // With log tailing, a transaction begins without a record.
    const isTailing = node === 'shop' && shopOf(context.before)?.setting.capture === 'tailing';
    return isTailing && one.kind === 'setTimer' ? [['Begin', orderOf(after, one.timer)]] : [];
  });
}

/** The engine finds the event of a record that names none. */
function actionsOf(record: LogRecord, { before, after }: MappingContext): readonly Action[] {
  switch (record.type) {
    case 'begun':
      return [['Begin', inferred]];
    case 'placed':
      return [
        ['Commit', named(before, openIn(before).get(record.event.order)?.event ?? record.event)],
      ];
    case 'marked':
      return [['Mark', inferred]];
    case 'sent':
      return [['Publish', named(after, eventOf(record.letter))]];
    case 'acknowledged': {
      const event = sentIn(before)[record.number - 1];
      const hasCopy = queuedIn(after).some(({ number }) => number === event?.number);
      return event === undefined || hasCopy ? [] : [['Acknowledge', named(after, event)]];
    }
    case 'applied':
      return [['Handle', named(after, record.event)]];
    default:
      return [];
  }
}

/** The specification has fixed names for the orders that a setting draws, and no values. */
const orderOf = (world: World, order: string): string => `o${ordersOf(world).indexOf(order) + 1}`;

function named(world: World, { number, order, version }: OrderEvent) {
  return { number, order: orderOf(world, order), version };
}

export function shopOf({ nodes }: World): Shop | undefined {
  return nodes.get('shop')?.state as Shop | undefined;
}

export function openIn(world: World): Shop['open'] {
  return shopOf(world)?.open ?? new Map();
}

function byOrder(world: World, events: readonly OrderEvent[]) {
  return new Map(
    ordersOf(world).map((order) => [
      orderOf(world, order),
      events.filter((event) => event.order === order).map((event) => named(world, event)),
    ]),
  );
}

const foldSent = foldRecords<readonly OrderEvent[], QueueRecord>([], (events, record) =>
  record.type === 'sent' ? [...events, eventOf(record.letter)] : events,
);
const sentIn = (world: World) => foldSent(logOf(world, 'broker'));

/** The broker's unacknowledged events, copies included. */
export function queuedIn(world: World): readonly OrderEvent[] {
  const done = new Set(recordsOf(world, 'broker', 'acknowledged').map(({ number }) => number));
  return sentIn(world).filter((_, index) => !done.has(index + 1));
}

function logOf({ nodes }: World, node: string): readonly LogRecord[] {
  return (nodes.get(node)?.records ?? []) as readonly LogRecord[];
}

function recordsOf<Type extends LogRecord['type']>(world: World, node: string, type: Type) {
  return logOf(world, node).filter(
    (record): record is LogRecord & { type: Type } => record.type === type,
  );
}

/** The changes that a database has committed, in that order. */
export function changesOf(world: World, node: 'shop' | 'warehouse'): readonly OrderEvent[] {
  const type = node === 'shop' ? 'placed' : 'applied';
  return recordsOf(world, node, type).map(({ event }) => event);
}
