/** How events are stored in a queue of the message broker. */
import { asText } from '../lib/validation/shape.ts';
import type { QueueMessage } from '../message-broker/message.ts';
import type { OrderEvent } from './message.ts';

export const queue = 'events';

/** The order is the message group, so the broker delivers the events of one order one at a time. */
export function queueMessageOf(event: OrderEvent): QueueMessage {
  return { queue, tenant: 'relays', group: asText(event.order), body: JSON.stringify(event) };
}

export function eventOf({ body }: { readonly body: string }): OrderEvent {
  return JSON.parse(body);
}
