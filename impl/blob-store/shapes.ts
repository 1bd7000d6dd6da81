/** The operations and inputs that blob-store accepts. */
import {
  integer,
  name,
  nullable,
  optional,
  text,
  textBytesMax,
  variants,
} from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { CustodianInput } from './custodian.ts';
import type { Operation } from './message.ts';

/** A block list is one entry of Raft's log. */
const blocksMax = 1024;

export function blobShapes(blockBytes: number, custodians: readonly NodeId[]): Shapes {
  return {
    operations: variants<Operation>({
      put: {
        key: name,
        value: text(Math.min(textBytesMax, blocksMax * blockBytes)),
        ifMatch: optional(nullable(text(64))),
      },
      get: { key: name },
      delete: { key: name },
      list: { prefix: name, after: optional(name), limit: integer(1, 256) },
    }),
    inputs: [[custodians, variants<CustodianInput>({ scan: {}, close: { extent: integer(1) } })]],
  } satisfies Shapes;
}
