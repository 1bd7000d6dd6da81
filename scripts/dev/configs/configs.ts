/**
 * `npm run configs` rewrites configurations that do not match the difference in their first
 * comment, and lists them all in .gitattributes.
 */

import { readdirSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { locateConfig } from '../../../harness/files.ts';
import { editFile } from '../../command/owned-path.ts';
import { readSpecText, root } from '../../repository.ts';
import { corrected, differenceIn } from './derived.ts';

const specs = join(root, 'specs');
const configs = readdirSync(specs, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.cfg'))
  .sort();

function writeAll(): number {
  let changed = 0;
  for (const file of configs) {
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

function markDerived(): void {
  const path = join(root, '.gitattributes');
  const before = readSpecText(path);
  const lines = configs
    .filter((file) => differenceIn(readSpecText(join(specs, file))) !== undefined)
    .map((file) => `specs/${file.replaceAll(sep, '/')} linguist-generated\n`);
  editFile(path, before, before.replace(/^specs\/.*\n/gm, '') + lines.join(''));
}

// A base may have a base itself.
while (writeAll() > 0);
markDerived();
