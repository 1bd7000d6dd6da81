/** The operations and inputs that live-migration accepts. */

import { operationShapes, valueShape } from '../lib/key-value.ts';
import {
  fields,
  flag,
  integer,
  name,
  oneOf,
  optional,
  pair,
  variants,
} from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { Operation } from './message.ts';
import type { Command } from './migrator.ts';
import type { PhaseName } from './phase.ts';

const phase = oneOf([
  'off',
  'copy',
  'verify',
  'ready',
  'cutover',
  'reverse',
  'rollback',
  'done',
] satisfies PhaseName[]);

export function liveMigrationShapes({
  x,
  y,
  migrator,
  instances,
}: {
  readonly x: NodeId;
  readonly y: NodeId;
  readonly migrator: NodeId;
  readonly instances: readonly NodeId[];
}): Shapes {
  return {
    operations: variants<Operation>({ get: operationShapes.get, put: operationShapes.put }),
    inputs: [
      [instances, giveUp],
      [
        [migrator],
        fields<Command>({ to: phase, after: optional(integer(1)), compare: optional(flag) }),
      ],
      [[x, y], pair(name, valueShape)],
    ],
  } satisfies Shapes;
}
