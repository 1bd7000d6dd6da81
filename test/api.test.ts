/** Every export of the package has a doc comment and is listed in docs/api.md. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { root } from '../scripts/repository.ts';
import { exportsOf } from './api-exports.ts';

const page = readFileSync(join(root, 'docs/api.md'), 'utf8');

/** The names in the first column of the tables under an entry point's heading. */
function listed(entry: string): readonly string[] {
  const section = page.split(/^## /m).find((text) => text.startsWith(`\`${entry}\`\n`)) ?? '';
  const cells = section.match(/^\| `[^|]*/gm) ?? [];
  return cells.flatMap((cell) => cell.match(/(?<=(?:^\||,) `)\w+/g) ?? []);
}

describe.each([
  ['lockstep/model', 'harness/model-api.ts'],
  ['lockstep', 'harness/lockstep.ts'],
  ['lockstep/concurrent', 'concurrent/concurrent.ts'],
  ['lockstep/node', 'impl/runtime/node.ts'],
])('%s', (entry, file) => {
  const exported = exportsOf(file);

  test('every export has a doc comment', () => {
    const bare = exported.filter(({ comment }) => comment === '');
    expect(bare.map(({ name, file: at }) => `${at}: ${name}`)).toEqual([]);
  });

  test('docs/api.md lists exactly its exports', () => {
    const names = exported.map(({ name }) => name);
    expect(names).not.toEqual([]);
    expect(listed(entry).toSorted()).toEqual(names.toSorted());
  });
});
