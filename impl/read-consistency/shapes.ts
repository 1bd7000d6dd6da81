/** The operations and inputs that read-consistency accepts. */

import {
  list,
  name,
  nameBytesMax,
  nullable,
  oneOf,
  optional,
  text,
  textBytesMax,
  variants,
} from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { Level, Operation } from './message.ts';
import type { Elected } from './promises.ts';

const level = oneOf(['strong', 'lease', 'bounded', 'session', 'any'] satisfies Level[]);

/** `room`: the bytes of a log record that a key and its value may take. */
export function readConsistencyShapes(replicas: readonly NodeId[], room: number): Shapes {
  return {
    operations: variants<Operation>({
      put: {
        key: text(Math.min(nameBytesMax, room >> 2)),
        value: nullable(text(Math.min(textBytesMax, room >> 1))),
        at: optional(oneOf(replicas)),
      },
      read: { keys: list(name), level, at: optional(oneOf(replicas)) },
    }),
    inputs: [[replicas, variants<Elected>({ elected: {} })]],
  } satisfies Shapes;
}
