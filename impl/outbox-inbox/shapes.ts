/** The operations and inputs that outbox-inbox accepts. */

import { name, text, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { Change } from './message.ts';
import type { ShopInput } from './shop.ts';

const change = { order: name, value: text() };

export function outboxInboxShapes(shop: NodeId, clients: readonly NodeId[]): Shapes {
  return {
    operations: variants<Change>({ change }),
    inputs: [
      [clients, giveUp],
      [[shop], variants<ShopInput>({ change, 'roll back': { order: name } })],
    ],
  } satisfies Shapes;
}
