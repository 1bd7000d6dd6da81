/** The operations and inputs that broadcast accepts. */

import { integer, oneOf, text, variants } from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { Operation, Remove } from './member-program.ts';

export function broadcastShapes(nodes: readonly NodeId[]): Shapes {
  return {
    operations: variants<Operation>({ broadcast: { value: text() }, poll: { after: integer() } }),
    inputs: variants<Remove>({ remove: { node: oneOf(nodes) } }),
  } satisfies Shapes;
}
