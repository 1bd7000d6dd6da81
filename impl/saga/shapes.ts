/** The operations and inputs that saga accepts. */

import { fields, finite, list, name, oneOf, optional, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { Operation, Wanted } from './message.ts';

const steps = list(fields<Wanted>({ company: name, item: name, amount: finite }));

export const sagaShapes = {
  operations: variants<Operation>({
    book: {
      trip: steps,
      afterPivot: optional(steps),
      compensation: optional(oneOf(['reverse', 'parallel'])),
    },
    look: { company: name, item: name },
  }),
  inputs: giveUp,
} satisfies Shapes;
