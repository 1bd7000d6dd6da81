/** The operations and inputs that tls accepts. */

import { fields, list, name, numberIn, text, variants } from '../lib/validation/shape.ts';
import type { Shapes } from '../lib/validation/validated.ts';
import type { Credential } from './connection.ts';

/** A day may have a fraction. */
const day = numberIn(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

const credential = fields<Credential>({ name, chain: list(text()), key: text(), from: day });

export const tlsShapes = {
  operations: variants({
    connect: { server: name, name, early: text() },
    write: { connection: name, bytes: text() },
    read: { connection: name },
    close: { connection: name },
  }),
  inputs: variants({
    today: { day },
    install: { credential },
    'give up': {},
  }),
} satisfies Shapes;
