/** The operations and inputs that trace-sampling accepts. */
import {
  fields,
  flag,
  list,
  oneOf,
  pair,
  type Shape,
  text,
  variants,
} from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import { gatewayNode, type Members, type Operation, type Work } from './message.ts';

/** A tree of at most `levels` levels. */
function workShape(services: readonly NodeId[], levels: number): Shape<Work> {
  return fields<Work>({
    service: oneOf(services),
    name: text(256),
    via: oneOf(['rpc', 'queue']),
    fails: flag,
    log: text(1024),
    children:
      levels > 1 ? list(workShape(services, levels - 1), 0, 16) : list(oneOf<never>([]), 0, 0),
  }) satisfies Shape<Work>;
}

export function membersShape(collectors: readonly NodeId[]): Shape<Members> {
  return variants<Members>({
    members: { members: list(oneOf(collectors), 1) },
  }) satisfies Shape<Members>;
}

export function traceSamplingShapes(
  services: readonly NodeId[],
  collectors: readonly NodeId[],
): Shapes {
  return {
    operations: variants<Operation>({
      request: {
        headers: list(pair(text(256), text(1 << 14)), 0, 64),
        work: workShape(services, 8),
      },
      trace: { traceId: text(32) },
    }),
    inputs: [[[gatewayNode], membersShape(collectors)]],
  } satisfies Shapes;
}
