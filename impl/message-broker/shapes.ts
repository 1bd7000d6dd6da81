/** The operations and inputs that message-broker accepts. */
import { integer, name, oneOf, text, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { WorkStatus } from './consumer.ts';
import type { Operation, Peek, Setting } from './message.ts';
import type { Discard, Redrive } from './queue-actions.ts';

export function messageBrokerShapes(
  { broker, subscriptions }: Setting,
  producers: readonly NodeId[],
  consumers: readonly NodeId[],
): Shapes {
  const id = { queue: name, number: integer() };
  return {
    operations: variants<Operation | Peek>({
      peek: { queue: name, after: integer() },
      send: { queue: name, tenant: name, group: name, body: text() },
      append: { topic: oneOf([...new Set(subscriptions.values())]), key: name, body: text() },
    }),
    inputs: [
      [producers, giveUp],
      [[broker], variants<Redrive | Discard>({ redrive: id, discard: id })],
      [consumers, variants<WorkStatus>({ fail: {}, 'take longer': {} })],
    ],
  } satisfies Shapes;
}
