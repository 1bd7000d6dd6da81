/**
 * An idempotent producer: it retries under one request number until the broker confirms, or its
 * caller gives up.
 */
import {
  type ClientState,
  type RetryingClient,
  retryingClient,
} from '../lib/client/retrying-client.ts';
import { asText } from '../lib/validation/shape.ts';
import {
  type DeadLetter,
  type Message,
  type Operation,
  type Peek,
  type Position,
  type Setting,
  ticksOf,
} from './message.ts';

type Producer = ClientState<Operation | Peek>;
type Output = Position | DeadLetter | null;

/** `send` returns null, `append` the position of the message, and `peek` a dead letter or null. */
export type ProducerProgram = RetryingClient<Producer, Message, Output>;

export function producerProgram(setting: Setting, numbersAtOnce?: number): ProducerProgram {
  const dest = setting.broker;
  return retryingClient<Producer, Message, Output>({
    initial: {},
    retryTicks: ticksOf(setting).retry,
    numbersAtOnce,
    request({ self: source, number: request }, operation) {
      if (operation.type === 'peek') return { ...operation, type: 'Peek', source, dest, request };
      if (operation.type === 'append') {
        const { topic, key, body } = operation;
        return { type: 'Append', source, dest, request, topic, key: asText(key), body };
      }
      const { queue, tenant, group, body } = operation;
      return { type: 'Send', source, dest, request, letter: { queue, tenant, group, body } };
    },
    outcome({ number }, message) {
      if (!('request' in message) || message.request !== number) return undefined;
      if (message.type === 'Peeked') return { type: 'ok', output: message.letter };
      if (message.type !== 'Appended') return { type: 'ok', output: null };
      return { type: 'ok', output: { partition: message.partition, offset: message.offset } };
    },
  });
}
