/** The operations and inputs that dynamo-store accepts. */

import {
  clockMax,
  dictionary,
  flag,
  integer,
  name,
  nameBytesMax,
  nullable,
  oneOf,
  optional,
  refined,
  type Shape,
  text,
  variants,
} from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import { hasSortKey } from './items.ts';
import type { Operation } from './message.ts';
import type { Placement } from './placement.ts';

const key = refined(name, (given) =>
  hasSortKey(given) ? 'must not start with the reserved prefix NUL "item" NUL' : undefined,
) satisfies Shape<string>;

/** The `next` of a listing is one byte longer than a sort key. */
const bound = optional(text(nameBytesMax + 1)) satisfies Shape<string | undefined>;

export function dynamoStoreShapes(replicas: readonly NodeId[], placement: Placement): Shapes {
  return {
    operations: refined(
      variants<Operation>({
        get: { key, sort: optional(name), strong: optional(flag) },
        put: {
          key,
          sort: optional(name),
          value: nullable(text()),
          strong: optional(flag),
          context: optional(dictionary(integer(0, clockMax), oneOf(replicas))),
        },
        query: { key, from: bound, to: bound, limit: optional(integer(1)), strong: optional(flag) },
      }),
      // No floor would ever cover a count of another range's node, so the key's tombstone would
      // stay.
      (operation) => {
        const actors = operation.type === 'put' ? Object.keys(operation.context ?? {}) : [];
        const own = placement(operation.key).replicas;
        return actors.every((actor) => own.includes(actor))
          ? undefined
          : 'must have a context that was read from its own key';
      },
    ),
    inputs: giveUp,
  } satisfies Shapes;
}
