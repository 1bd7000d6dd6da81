/** `npm run configs` rewrites configurations that do not match the difference in their first comment. */

import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { locateConfig } from '../../../harness/files.ts';
import { editFile } from '../../command/owned-path.ts';
import { readSpecText, root } from '../../repository.ts';
import { corrected } from './derived.ts';

const specs = join(root, 'specs');

function writeAll(): number {
  const all = readdirSync(specs, { recursive: true, encoding: 'utf8' });
  let changed = 0;
  for (const file of all.filter((name) => name.endsWith('.cfg'))) {
    const path = join(specs, file);
    const read = (name: string) => readSpecText(locateConfig(join(dirname(path), name)));
    const before = readSpecText(path);
    const text = corrected(before, read);
    if (text === undefined) continue;
    editFile(path, before, text);
    console.log(`specs/${file}`);
    changed += 1;
  }
  return changed;
}

// A base may have a base itself.
while (writeAll() > 0);
