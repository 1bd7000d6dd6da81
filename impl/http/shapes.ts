/** The operations and inputs that http accepts. */

import {
  fields,
  name,
  oneOf,
  optional,
  refined,
  type Shape,
  text,
  variants,
} from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { Request } from './message.ts';
import type { SendAway } from './server.ts';

/** Any method is valid: the server responds with 405 or 501 to those that it does not implement. */
const request = refined(
  fields<Request>({
    method: name,
    path: name,
    ifMatch: optional(name),
    ifNoneMatch: optional(name),
    ifModifiedSince: optional(name),
    ifUnmodifiedSince: optional(name),
    body: optional(text()),
  }),
  ({ method, body }) =>
    (method === 'POST' || method === 'PUT') && body === undefined
      ? `must have a body, since its method is ${method}`
      : undefined,
) satisfies Shape<unknown>;

export function httpShapes(server: NodeId, clients: readonly NodeId[]): Shapes {
  return {
    operations: request,
    inputs: [
      [clients, giveUp],
      [[server], variants<SendAway>({ 'send away': { client: oneOf(clients) } })],
    ],
  } satisfies Shapes;
}
