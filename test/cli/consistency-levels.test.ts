import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { transactionalLevels } from '../../harness/consistency/levels.ts';
import { registerLevels } from '../../harness/consistency/registers/register-levels.ts';
import { anomalies } from '../../harness/consistency/transactions/anomalies.ts';
import { root } from '../../scripts/repository.ts';

const page = readFileSync(join(root, 'docs/consistency-levels.md'), 'utf8');
const row = (...cells: readonly string[]) => `| ${cells.join(' | ')} |`;

describe('docs/consistency-levels.md', () => {
  it('has every level and every anomaly without a suffix as the checkers have them', () => {
    for (const [name, { promise, source }] of [
      ...Object.entries(transactionalLevels),
      ...Object.entries(registerLevels),
    ])
      expect(page).toContain(row(`\`${name}\``, promise, source));
    for (const [name, { meaning, forbiddenBy }] of Object.entries(anomalies))
      if (!/-(realtime|process)$/.test(name))
        expect(page).toContain(row(`\`${name}\``, meaning, forbiddenBy.join(', ')));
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
