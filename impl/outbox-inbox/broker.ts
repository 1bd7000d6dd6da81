/**
 * A broker as one may have it: it keeps an event until it is acknowledged, delivers it again if it hears nothing, and
 * promises no order. It stands for RabbitMQ, SQS or a partition of Kafka; what they do better is not relied on.
 */
import { persist, send, setTimer } from '../lib/effects.ts';
import { forEachItem } from '../lib/steps.ts';
import type { Program, Step } from '../protocol.ts';
import {
  type BrokerRecord,
  type Message,
  type MessageOf,
  type OrderEvent,
  type OutboxEffect,
  type Setting,
  ticks,
} from './message.ts';

export interface Broker {
  readonly setting: Setting;
  /** In the order of their arrival. The first ones, a batch, are under way to the warehouse. */
  readonly kept: readonly OrderEvent[];
}

type BrokerStep = Step<Broker, OutboxEffect> | undefined;

/** @spec OutboxInbox!Publish */
export function publish(state: Broker, event: OrderEvent): BrokerStep {
  const { kept } = state;
  if (kept.some(({ number }) => number === event.number)) return undefined;
  const record = { type: 'kept', event } as const;
  const next = withRecord(state, record);
  return { state: next, effects: [persist(record), ...deliver(next, kept.length)] };
}

/** Confirmed when all of them are durable. */
function take(state: Broker, { events, source: dest, last }: MessageOf<'Publish'>): BrokerStep {
  const { state: next, effects } = forEachItem({ state, effects: [] }, events, publish);
  const confirmation = send({ type: 'Published', source: state.setting.broker, dest, last });
  return { state: next, effects: [...effects, confirmation] };
}

/** Makes room for the next one.
 *  @spec OutboxInbox!Acknowledge */
export function acknowledge(state: Broker, { number }: MessageOf<'Acknowledge'>): BrokerStep {
  if (!state.kept.some((event) => event.number === number)) return undefined;
  const record = { type: 'acknowledged', number } as const;
  const next = withRecord(state, record);
  return {
    state: next,
    effects: [persist(record), ...deliver(next, state.setting.batch - 1)],
  };
}

/** What is under way, from this place on. */
function deliver({ setting, kept }: Broker, from: number): readonly OutboxEffect[] {
  const { broker: source, warehouse: dest, batch } = setting;
  return kept.slice(from, batch).map((event) => send({ type: 'Deliver', source, dest, event }));
}

/** Once more, all that was not acknowledged: now and from time to time. */
function redeliver(state: Broker): Step<Broker, OutboxEffect> {
  const again: OutboxEffect = setTimer('redeliver', ticks.again);
  return { state, effects: [...deliver(state, 0), again] };
}

function withRecord(state: Broker, record: BrokerRecord): Broker {
  const kept =
    record.type === 'kept'
      ? [...state.kept, record.event]
      : state.kept.filter(({ number }) => number !== record.number);
  return { ...state, kept };
}

/** The events that the records leave. It takes linear time, however long the backlog was. */
function keptAfter(records: readonly BrokerRecord[]): readonly OrderEvent[] {
  const kept = new Map<number, OrderEvent>();
  for (const record of records) {
    if (record.type === 'kept') kept.set(record.event.number, record.event);
    else kept.delete(record.number);
  }
  return [...kept.values()];
}

export type BrokerProgram = Program<Broker, Message, BrokerRecord, never, never, OutboxEffect>;

export function brokerProgram(setting: Setting): BrokerProgram {
  return {
    start: (_self, records) => redeliver({ setting, kept: keptAfter(records) }),
    compacted: (_self, records) => keptAfter(records).map((event) => ({ type: 'kept', event })),
    receive(state, message) {
      switch (message.type) {
        case 'Publish':
          return take(state, message);
        case 'Acknowledge':
          return acknowledge(state, message);
        default:
          return undefined;
      }
    },
    timeout: redeliver,
  };
}
