/** The operations and inputs that cops-causal accepts. */
import { list, name, oneOf, text, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { Operation } from './message.ts';

export function copsShapes(sites: readonly string[], clients: readonly NodeId[]): Shapes {
  return {
    operations: variants<Operation>({
      put: { key: name, value: text(1 << 16) },
      get: { key: name },
      getTransaction: { keys: list(name, 1, 64) },
      move: { site: oneOf(sites) },
    }),
    inputs: [[clients, giveUp]],
  } satisfies Shapes;
}
