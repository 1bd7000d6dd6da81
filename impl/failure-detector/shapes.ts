/** The operations that failure-detector accepts. */

import { variants } from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import type { Operation } from './message.ts';

export const failureDetectorShapes = {
  operations: variants<Operation>({ members: {}, leave: {} }),
} satisfies Shapes;

export const heartbeatShapes = {
  operations: variants<{ readonly type: 'members' }>({ members: {} }),
} satisfies Shapes;
