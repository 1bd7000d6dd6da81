/** An idempotent producer: it retries under one request number until the broker confirms, or its caller gives up. */
import {
  type ClientState,
  type RetryingClient,
  retryingClient,
} from '../lib/client/retrying-client.ts';
import { asText } from '../lib/validation/shape.ts';
import { type Message, type Operation, type Position, type Setting, ticksOf } from './message.ts';

type Producer = ClientState<Operation>;

/** `send` returns null, and `append` the position of the message. */
export type ProducerProgram = RetryingClient<Producer, Message, Position | null>;

export function producerProgram(setting: Setting, numbersAtOnce?: number): ProducerProgram {
  const dest = setting.broker;
  return retryingClient<Producer, Message, Position | null>({
    initial: {},
    retryTicks: ticksOf(setting).retry,
    numbersAtOnce,
    request({ self: source, number: request }, operation) {
      if (operation.type === 'append') {
        const { topic, key, body } = operation;
        return { type: 'Append', source, dest, request, topic, key: asText(key), body };
      }
      const { queue, tenant, group, body } = operation;
      return { type: 'Send', source, dest, request, letter: { queue, tenant, group, body } };
    },
    outcome({ number }, message) {
      if (!('request' in message) || message.request !== number) return undefined;
      if (message.type !== 'Appended') return { type: 'ok', output: null };
      return { type: 'ok', output: { partition: message.partition, offset: message.offset } };
    },
  });
}
