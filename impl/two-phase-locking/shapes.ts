/** The operations and inputs that two-phase-locking accepts. */

import type { Request } from '../lib/transactions/message.ts';
import { storeName } from '../lib/transactions/message.ts';
import { access, transaction } from '../lib/transactions/shapes.ts';
import { flag, integer, name, oneOf, refined, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';

/** A program in the store's process does not outlive a restart. */
type WithoutIncarnation<T> = T extends unknown ? Omit<T, 'incarnation'> : never;

/** A transaction's name is that of its session, followed by its number. */
const session = refined(name, (text) => (/\d$/.test(text) ? 'ends with a digit' : undefined));
const numbered = {
  source: session,
  dest: oneOf([storeName] satisfies NodeId[]),
  number: integer(),
};

const request = variants<WithoutIncarnation<Request>>({
  Begin: { ...numbered, readOnly: flag },
  Access: { ...numbered, step: integer(), access },
  Commit: numbered,
  Abort: numbered,
});

export function twoPhaseLockingShapes(clients: readonly NodeId[]): Shapes {
  return {
    operations: transaction,
    inputs: [
      [clients, giveUp],
      [[storeName], request],
    ],
  } satisfies Shapes;
}
