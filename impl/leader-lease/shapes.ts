/** The operations and inputs that leader-lease accepts. */

import { flag, integer, name, optional, text, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { Operation } from './message.ts';

export const leaderLeaseShapes = {
  operations: variants<Operation>({
    acquire: { lock: name, waits: optional(flag) },
    release: { lock: name, token: integer() },
    write: { lock: name, token: integer(), value: text(), ticks: optional(integer()) },
    watch: { lock: name, token: integer() },
    read: { lock: name, token: optional(integer()) },
  }),
  inputs: giveUp,
} satisfies Shapes;
