/** The operations and inputs that paxos-commit accepts. */

import { variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { ClientOperation } from './client.ts';
import type { TakeOver } from './leader-program.ts';
import type { Read, WorkResult } from './participant.ts';

export function paxosCommitShapes({
  client,
  participants,
  leaders,
}: {
  readonly client: NodeId;
  readonly participants: readonly NodeId[];
  readonly leaders: readonly NodeId[];
}): Shapes {
  return {
    operations: [
      [[client], variants<ClientOperation>({ commit: {}, query: {} })],
      [participants, variants<Read>({ read: {} })],
    ],
    inputs: [
      [[client], giveUp],
      [participants, variants<WorkResult>({ prepare: {}, refuse: {} })],
      [leaders, variants<TakeOver>({ 'take over': {} })],
    ],
  } satisfies Shapes;
}
