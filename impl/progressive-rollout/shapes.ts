/** The operations and inputs that progressive-rollout accepts. */

import {
  fields,
  integer,
  name,
  numberIn,
  optional,
  type Shape,
  variants,
} from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { BoardInput } from './board.ts';
import type { CanaryOptions } from './canary.ts';
import type { Operation } from './message.ts';
import type { OrchestratorInput } from './orchestrator.ts';

const raise = (max: number): Shape<BoardInput> =>
  variants<BoardInput>({ raise: { flag: name, to: integer(0, max) } });

export function progressiveRolloutShapes(options: {
  readonly orchestrator: NodeId;
  readonly share: NodeId;
  readonly switch: NodeId;
  readonly clients: readonly NodeId[];
}): Shapes {
  return {
    operations: fields<Operation>({ user: name, flag: name }),
    inputs: [
      [options.clients, giveUp],
      [[options.share], raise(100)],
      [[options.switch], raise(1)],
      [
        [options.orchestrator],
        variants<OrchestratorInput>({
          release: {
            build: name,
            canary: optional(
              fields<CanaryOptions>({
                pagesMin: integer(1),
                marginPercent: numberIn(0, 100),
                z: numberIn(0, 10),
              }),
            ),
          },
          'roll back': {},
        }),
      ],
    ],
  } satisfies Shapes;
}
