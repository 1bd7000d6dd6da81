/** The operations and inputs that load-balancer accepts. */

import { fields, flag, oneOf, optional, text, variants } from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import type { BackendInput } from './backend.ts';
import type { Request, Setting } from './message.ts';

export function loadBalancerShapes({ balancers, backends }: Setting): Shapes {
  return {
    operations: fields<Request>({
      via: oneOf(balancers),
      body: text(),
      retry: flag,
      sticky: optional(oneOf(backends)),
    }),
    inputs: [
      [
        backends,
        variants<BackendInput>({
          health: { fails: oneOf(['nothing', 'requests', 'checks']) },
          leave: {},
          return: {},
          deregister: { balancer: oneOf(balancers) },
        }),
      ],
    ],
  } satisfies Shapes;
}
