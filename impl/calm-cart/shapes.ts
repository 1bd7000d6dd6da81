/** The operations and inputs that calm-cart accepts. */
import { integer, name, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { Operation } from './message.ts';

export function cartShapes(clients: readonly NodeId[]): Shapes {
  return {
    operations: variants<Operation>({
      add: { cart: name, item: name, quantity: integer(1, 1_000_000) },
      remove: { cart: name, item: name },
      added: { cart: name },
      unsealedCheckout: { cart: name },
      checkout: { cart: name },
    }),
    inputs: [[clients, giveUp]],
  } satisfies Shapes;
}
