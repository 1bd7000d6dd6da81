/**
 * The node between the relays and the warehouse: the broker of impl/message-broker, with the push
 * gateway as an option.
 */
import { andThen } from '../lib/steps.ts';
import { brokerProgram } from '../message-broker/broker.ts';
import { type Broker, queueOf, type Snapshot } from '../message-broker/broker-state.ts';
import {
  type Message as BrokerMessage,
  type BrokerRecord,
  defaultTopicOptions,
} from '../message-broker/message.ts';
import type { Effect, Program } from '../protocol.ts';
import { type Message, type OrderEvent, type Setting, ticksOf } from './message.ts';
import { acknowledge, gateway, gatewayMessageOf, redeliver, storeBatch } from './push-gateway.ts';

/**
 * The records of older data folders, which had a store of their own. They come before all others.
 */
type OldRecord =
  | { readonly type: 'kept'; readonly event: OrderEvent }
  | { readonly type: 'acknowledged'; readonly number: number };

type Durable = BrokerRecord | Snapshot | OldRecord;

const isOld = (record: Durable): record is OldRecord =>
  'event' in record || (record.type === 'acknowledged' && !('queue' in record));

/** Replaces old records by one message for each event that they leave unacknowledged. */
function migrated(records: readonly Durable[]): readonly (BrokerRecord | Snapshot)[] {
  const events = new Map<number, OrderEvent>();
  const current: (BrokerRecord | Snapshot)[] = [];
  for (const record of records) {
    if (!isOld(record)) current.push(record);
    else if (record.type === 'kept') events.set(record.event.number, record.event);
    else events.delete(record.number);
  }
  const sent = [...events.values()].map((event, index): BrokerRecord => {
    return { type: 'sent', letter: gatewayMessageOf(event), producer: gateway, request: index + 1 };
  });
  return [...sent, ...current];
}

/**
 * An applied event stays applied, so the acknowledgement of any delivery counts. If a round trip
 * takes longer than the visibility timeout, every receipt is outdated on arrival.
 */
function withCurrentReceipt(state: Broker, message: BrokerMessage): BrokerMessage {
  if (message.type !== 'Acknowledge') return message;
  const { held } = message;
  const { receipt } = queueOf(state, held.queue).messages.get(held.number) ?? held;
  return { ...message, held: { ...held, receipt } };
}

export type BrokerProgram = Program<Broker, Message, Durable, never, never, Effect>;

export function brokerNode(setting: Setting): BrokerProgram {
  const isPush = setting.delivery === 'push';
  const broker = brokerProgram({
    ...defaultTopicOptions,
    broker: setting.broker,
    // No dead letters: the later events of an order cannot be applied without the earlier ones.
    receivesMax: Number.MAX_SAFE_INTEGER,
    quota: isPush ? Number.MAX_SAFE_INTEGER : setting.backlogMax,
    ticks: { visibility: ticksOf(setting).visibility },
  });
  return {
    start: (self, records, files) =>
      andThen<Broker, Effect>(broker.start(self, migrated(records), files), (state) =>
        isPush ? redeliver(setting, state) : undefined,
      ),
    compacted: (self, records) => broker.compacted(self, migrated(records)),
    receive(state, message) {
      if (message.type === 'Publish') return storeBatch(setting, state, message);
      if ('number' in message) return acknowledge(setting, state, message.number);
      return broker.receive(state, withCurrentReceipt(state, message as BrokerMessage));
    },
    timeout: (state, timer) =>
      timer === 'redeliver' ? redeliver(setting, state) : broker.timeout(state, timer),
  };
}
