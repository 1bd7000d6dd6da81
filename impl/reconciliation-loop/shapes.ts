/** The operations that clients accept, and the autoscaler's input. */
import {
  integer,
  list,
  oneOf,
  optional,
  type Shape,
  text,
  type VariantShapes,
  variants,
} from '../lib/validation/shape.ts';
import type { Metrics, Operation } from './message.ts';
import { replicasLimit } from './options.ts';

/** The limit of names in Kubernetes. It also bounds the size of a listing. */
const limits = { textBytes: 253 } satisfies object;

const name = text(limits.textBytes);

export const operations: Shape<Operation> = variants<Operation>({
  apply: { name, replicas: integer(0, replicasLimit), image: name },
  delete: { name, propagation: oneOf(['foreground', 'background']) },
  kill: { name, ordinal: integer(0, replicasLimit - 1) },
  get: { name },
} satisfies VariantShapes<Operation>);

export const metrics: Shape<Metrics> = variants<Metrics>({
  metrics: {
    name,
    usage: list(integer(0, 2 ** 32), 1, replicasLimit),
    timestamp: optional(integer(0, Number.MAX_SAFE_INTEGER)),
  },
} satisfies VariantShapes<Metrics>);
