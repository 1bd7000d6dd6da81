/** The operations and inputs that range-partitioning accepts. */

import { operationShapes } from '../lib/key-value.ts';
import { integer, itemsMax, name, nullable, oneOf, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { Command } from './map-service.ts';
import type { Operation } from './message.ts';

export function rangePartitioningShapes({
  service,
  servers,
  clients,
}: {
  readonly service: NodeId;
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
}): Shapes {
  return {
    operations: variants<Operation>({
      ...operationShapes,
      scan: { from: name, to: nullable(name), limit: integer(1, itemsMax) },
    }),
    inputs: [
      [clients, giveUp],
      [
        [service],
        variants<Command>({
          move: { key: name, to: oneOf(servers) },
          split: { at: name },
          merge: { at: name },
        }),
      ],
    ],
  } satisfies Shapes;
}
