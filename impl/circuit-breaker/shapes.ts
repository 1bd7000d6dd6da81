/** The operations and inputs that circuit-breaker accepts. */

import { fields, name, text, variants } from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { Operation } from './message.ts';
import type { ShardFault } from './service.ts';

export function circuitBreakerShapes(service: NodeId): Shapes {
  return {
    operations: fields<Operation>({ shard: name, body: text() }),
    inputs: [
      [[service], variants<ShardFault>({ fail: { shard: name }, recover: { shard: name } })],
    ],
  } satisfies Shapes;
}
