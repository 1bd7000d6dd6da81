/** The operations and inputs that tls accepts. */

import {
  fields,
  list,
  name,
  numberIn,
  text,
  textBytesMax,
  variants,
} from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import type { Credential, Setting } from './connection.ts';

/** A day may have a fraction. */
const day = numberIn(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

const credential = fields<Credential>({ name, chain: list(text()), key: text(), from: day });

/** The most records that one write may need. They travel in one message, which must fit a frame. */
const writeRecordsMax = 256;

export function tlsShapes({ recordBytes }: Setting): Shapes {
  const bytes = text(Math.min(textBytesMax, writeRecordsMax * recordBytes));
  return {
    operations: variants({
      connect: { server: name, name, early: text() },
      write: { connection: name, bytes },
      read: { connection: name },
      close: { connection: name },
    }),
    inputs: variants({
      today: { day },
      install: { credential },
      'give up': {},
    }),
  } satisfies Shapes;
}
