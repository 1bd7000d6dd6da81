/** The operations that local-cache accepts. */
import { finite, name, type Shape, text, variants } from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import type { Operation } from './message.ts';
import { limits } from './options.ts';

const value = {
  check: (given, path) =>
    (typeof given === 'number' ? finite : text(limits.valueBytes)).check(given, path),
} satisfies Shape<string | number>;

export const localCacheShapes = {
  operations: variants<Operation>({
    get: { key: name },
    put: { key: name, value },
    delete: { key: name },
    invalidate: { key: name },
    flush: {},
  }),
} satisfies Shapes;
