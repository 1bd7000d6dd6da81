/** The operations and inputs that schema-evolution accepts. */

import { name, nullable, oneOf, text, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { Operation } from './message.ts';
import type { Want } from './store.ts';

export function schemaEvolutionShapes(store: NodeId, servers: readonly NodeId[]): Shapes {
  return {
    operations: variants<Operation>({
      put: { key: name, value: nullable(text()) },
      get: { key: name },
      find: { value: text() },
    }),
    inputs: [
      [servers, giveUp],
      [[store], variants<Want>({ want: { index: oneOf(['absent', 'public']) } })],
    ],
  } satisfies Shapes;
}
