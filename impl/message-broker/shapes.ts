/** The operations and inputs that message-broker accepts. */
import { integer, name, oneOf, text, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { WorkStatus } from './consumer.ts';
import type { Operation, Setting } from './message.ts';
import type { Redrive } from './queue-actions.ts';

export function messageBrokerShapes(
  { broker, subscriptions }: Setting,
  producers: readonly NodeId[],
  consumers: readonly NodeId[],
): Shapes {
  return {
    operations: variants<Operation>({
      send: { queue: name, tenant: name, group: name, body: text() },
      append: { topic: oneOf([...new Set(subscriptions.values())]), key: name, body: text() },
    }),
    inputs: [
      [producers, giveUp],
      [[broker], variants<Redrive>({ redrive: { queue: name, number: integer() } })],
      [consumers, variants<WorkStatus>({ fail: {}, 'take longer': {} })],
    ],
  } satisfies Shapes;
}
