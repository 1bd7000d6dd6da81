/** The operations and inputs that dns-resolution accepts. */

import { name, oneOf, optional, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import { type Content, type Operation, recordTypes } from './message.ts';

type Of<Type> = Extract<Operation, { readonly type: Type }>;

export function dnsResolutionShapes(stubs: readonly NodeId[], servers: readonly NodeId[]): Shapes {
  return {
    operations: [
      [
        stubs,
        variants<Of<'resolve'>>({ resolve: { name, recordType: optional(oneOf(recordTypes)) } }),
      ],
      [
        servers,
        variants<Of<'publish'>>({
          publish: {
            name,
            content: variants<Content>({
              address: { value: name },
              alias: { value: name },
              AAAA: { value: name },
              TXT: { value: name },
              none: {},
              nodata: { value: oneOf(recordTypes) },
              NS: { value: name },
              server: { value: oneOf(servers) },
            }),
          },
        }),
      ],
    ],
    inputs: [[stubs, giveUp]],
  } satisfies Shapes;
}
