/** The operations and inputs that idempotency-keys accepts. */

import { fields, integer, name, optional, text, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { NextDay } from './database.ts';
import type { Key, Operation } from './message.ts';

export function idempotencyKeysShapes(database: NodeId, clients: readonly NodeId[]): Shapes {
  return {
    operations: variants<Operation>({
      charge: { key: fields<Key>({ account: name, name, until: integer() }), body: text() },
      balance: { account: name },
    }),
    inputs: [
      [clients, giveUp],
      [[database], variants<NextDay>({ 'next day': { today: optional(integer()) } })],
    ],
  } satisfies Shapes;
}
