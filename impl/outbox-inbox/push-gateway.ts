/**
 * A second interface to the broker's queue, like a push subscription with a prefetch limit in
 * RabbitMQ. It has no state of its own. The first `batch` messages are in flight, in any order,
 * until they are acknowledged by their event's number.
 */
import { send, setTimer } from '../lib/effects.ts';
import { forEachItem } from '../lib/steps.ts';
import { type Broker, queueOf } from '../message-broker/broker-state.ts';
import type { QueueMessage } from '../message-broker/message.ts';
import type { Stored } from '../message-broker/queue.ts';
import * as actions from '../message-broker/queue-actions.ts';
import type { Effect, Step } from '../protocol.ts';
import { eventOf, queue, queueMessageOf } from './events-queue.ts';
import { type MessageOf, type OrderEvent, type Setting, ticksOf } from './message.ts';

type GatewayStep = Step<Broker> | undefined;

/** The gateway's name as a producer and as a tenant. */
export const gateway = 'push gateway';

/** Each event is a message group of its own, so the queue's index finds it by its number. */
export function gatewayMessageOf(event: OrderEvent): QueueMessage {
  return { ...queueMessageOf(event), tenant: gateway, group: `${event.number}` };
}

function messageFor(state: Broker, eventNumber: number): Stored | undefined {
  const { tenants, messages } = queueOf(state, queue);
  const [number = 0] = tenants.get(gateway)?.groups.get(`${eventNumber}`)?.waiting ?? [];
  return messages.get(number);
}

/** Delivers the prefetch window, from this index on. */
function deliver(setting: Setting, state: Broker, from: number): readonly Effect[] {
  const window: Stored[] = [];
  for (const message of queueOf(state, queue).messages.values())
    if (window.push(message) === setting.batch) break;
  const { broker: source, warehouse: dest } = setting;
  return window
    .slice(from)
    .map((one) => send({ type: 'Deliver', source, dest, event: eventOf(one) }));
}

/**
 * The record of the broker's step, without its replies and timers, and then the deliveries that it
 * allows.
 */
function thenDeliver(setting: Setting, step: GatewayStep, from: number): GatewayStep {
  if (step === undefined) return undefined;
  const records = step.effects.filter(({ kind }) => kind === 'persist');
  return { state: step.state, effects: [...records, ...deliver(setting, step.state, from)] };
}

/** An event that is still in the queue is not stored again. */
function store(setting: Setting, state: Broker, event: OrderEvent): GatewayStep {
  if (messageFor(state, event.number) !== undefined) return undefined;
  const { last, messages } = queueOf(state, queue);
  const step = actions.send(state, {
    type: 'Send',
    source: gateway,
    dest: setting.broker,
    request: last + 1,
    letter: gatewayMessageOf(event),
  });
  return thenDeliver(setting, step, messages.size);
}

/**
 * A batch is confirmed when all its events are durable. The queue's quota can refuse one if the
 * broker has been changed to `pull` and a relay still uses the gateway. The relay then publishes
 * the batch again.
 */
export function storeBatch(
  setting: Setting,
  state: Broker,
  message: MessageOf<'Publish'>,
): GatewayStep {
  const { source: dest, events, last } = message;
  const step = forEachItem<Broker, Effect, OrderEvent>(
    { state, effects: [] },
    events,
    (next, event) => store(setting, next, event),
  );
  if (events.some(({ number }) => messageFor(step.state, number) === undefined)) return step;
  const confirmation = send({ type: 'Published', source: setting.broker, dest, last });
  return { state: step.state, effects: [...step.effects, confirmation] };
}

/** Deletes the event, which makes room in the window for the next one.
 *  @spec OutboxInbox!Acknowledge */
export function acknowledge(setting: Setting, state: Broker, eventNumber: number): GatewayStep {
  const message = messageFor(state, eventNumber);
  if (message === undefined) return undefined;
  const { number, receipt } = message;
  const step = actions.acknowledge(state, { queue, number, receipt });
  return thenDeliver(setting, step, setting.batch - 1);
}

export function redeliver(setting: Setting, state: Broker): Step<Broker> {
  const again = setTimer('redeliver', ticksOf(setting).again);
  return { state, effects: [...deliver(setting, state, 0), again] };
}
