/** Writes an HTML page, creating its folder if necessary. */

import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { violationPage } from './output-kinds.ts';
import { writeOwned } from './owned-path.ts';

export function writePage(path: string, page: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeOwned(path, page, violationPage);
}
