/**
 * Records the public names of a release in released.json. The argument is its checkout, with the
 * dependencies installed.
 */
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { surfaceOf } from './surface.ts';

const surface = await surfaceOf(resolve(process.argv[2] ?? '.'));
writeFileSync(
  new URL('released.json', import.meta.url),
  `${JSON.stringify(surface, undefined, 2)}\n`,
);
