/** The operations and inputs that tcp accepts. */
import {
  clockMax,
  integer,
  name,
  numberIn,
  oneOf,
  optional,
  text,
  variants,
} from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import { controllerNames } from './options.ts';
import type { Operation } from './user.ts';

const socket = { peer: name, port: integer(0, 65_535) };
const opening = { ...socket, congestionControl: optional(oneOf(controllerNames)) };

export const tcpShapes = {
  operations: variants<Operation>({
    connect: opening,
    listen: opening,
    write: { ...socket, bytes: text() },
    read: socket,
    close: socket,
    abort: socket,
  }),
  inputs: variants({ clock: { now: numberIn(0, clockMax) }, 'give up': {} }),
} satisfies Shapes;
