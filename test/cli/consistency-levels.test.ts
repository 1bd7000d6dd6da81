import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { transactionalLevels } from '../../harness/consistency/levels.ts';
import { registerLevels } from '../../harness/consistency/registers/register-levels.ts';
import { anomaliesFile } from '../../scripts/readme/data-files.ts';
import { root } from '../../scripts/repository.ts';

const page = readFileSync(join(root, 'docs/consistency-levels.md'), 'utf8');
const row = (...cells: readonly string[]) => `| ${cells.join(' | ')} |`;
const link = /\[([^\]]+)\]\(http[^)]+\)/g;

describe('docs/consistency-levels.md', () => {
  it('has every level as the checkers have it', () => {
    const text = page.replace(link, '$1');
    for (const [name, { promise, source }] of [
      ...Object.entries(transactionalLevels),
      ...Object.entries(registerLevels),
    ])
      expect(text).toContain(row(`\`${name}\``, promise, source));
  });

  it('links every source', () => {
    expect(page.replace(link, '').match(/.*\b(19|20)\d\d\b.*/g)).toBeNull();
  });

  it('links to a file with the anomalies of the checkers', () => {
    expect(page).toContain('](data/anomalies.csv)');
    expect(readFileSync(join(root, 'docs/data/anomalies.csv'), 'utf8')).toBe(anomaliesFile());
  });

  it('maps the names of databases to levels that exist', () => {
    const table = page.split('## Your database')[1]!.split('\n## ')[0]!;
    const named = [...table.matchAll(/\| `([a-z][a-z-]+)`/g)].map(([, name]) => name);
    expect(named.length).toBeGreaterThan(10);
    expect(Object.keys({ ...transactionalLevels, ...registerLevels })).toEqual(
      expect.arrayContaining(named),
    );
  });
});
