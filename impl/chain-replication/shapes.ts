/** The operations and inputs that chain-replication accepts. */

import { operationShapes } from '../lib/key-value.ts';
import { integer, name, oneOf, optional, variants } from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { MasterInput } from './master.ts';
import type { Operation } from './store.ts';

export function chainReplicationShapes(master: NodeId, servers: readonly NodeId[]): Shapes {
  return {
    operations: variants<Operation>({ ...operationShapes, read: { key: name, bound: integer() } }),
    inputs: [
      [
        [master],
        variants<MasterInput>({
          Failed: { server: oneOf(servers), incarnation: optional(integer(1)) },
          Retire: { server: oneOf(servers) },
        }),
      ],
    ],
  } satisfies Shapes;
}
