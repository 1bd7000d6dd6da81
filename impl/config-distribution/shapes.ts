/** The operations that the control plane and the proxies accept. */
import {
  list,
  name,
  nullable,
  pair,
  type Shape,
  text,
  type VariantShapes,
  variants,
} from '../lib/validation/shape.ts';
import type { Publish, Read } from './message.ts';

export const publication: Shape<Publish> = variants<Publish>({
  publish: { changes: list(pair(name, nullable(text()))) },
} satisfies VariantShapes<Publish>);

export const reading: Shape<Read> = variants<Read>({
  read: { keys: list(name) },
} satisfies VariantShapes<Read>);
