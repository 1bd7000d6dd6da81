/** The operations and inputs that fault-isolation accepts. */
import { operationShapes } from '../lib/key-value.ts';
import { flag, integer, name, oneOf, optional, variants } from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import type { Operation } from './message.ts';
import type { Nodes } from './options.ts';
import type { Place, Replace } from './placement.ts';

export function isolationShapes({ controller, cells }: Nodes): Shapes {
  const worker = oneOf(cells.flatMap(({ workers, spares }) => [...workers, ...spares]));
  const cell = optional(oneOf(cells.map(({ store }) => store)));
  const common = { tenant: name, isPoison: optional(flag) };
  return {
    operations: variants<Operation>({
      get: { ...operationShapes.get, ...common },
      put: { ...operationShapes.put, ...common },
      cas: { ...operationShapes.cas, ...common },
    }),
    inputs: [
      [
        [controller],
        variants<Place | Replace>({
          place: { tenant: name, cell, seed: optional(integer()), epoch: optional(integer(1)) },
          replace: { worker, spare: worker },
        }),
      ],
    ],
  } satisfies Shapes;
}
