import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { transactionalLevels } from '../../harness/consistency/levels.ts';
import { registerLevels } from '../../harness/consistency/registers/register-levels.ts';
import { anomalies } from '../../harness/consistency/transactions/anomalies.ts';
import { root } from '../../scripts/repository.ts';

const page = readFileSync(join(root, 'docs/consistency-levels.md'), 'utf8');
const row = (...cells: readonly string[]) => `| ${cells.join(' | ')} |`;
const link = /\[([^\]]+)\]\(http[^)]+\)/g;

/** The cells of the table with this header, without backticks. */
function rowsUnder(header: string): readonly (readonly string[])[] {
  const lines = page.slice(page.indexOf(header)).split('\n\n')[0]!.split('\n').slice(2);
  return lines.map((line) => line.replaceAll('`', '').slice(2, -2).split(' | '));
}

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

  it('has exactly the anomalies of the checkers', () => {
    const plain = rowsUnder(row('anomaly', 'meaning', 'weakest level that forbids it'));
    const suffixed = rowsUnder(row('cycle', '`-process`', '`-realtime`')).flatMap(
      ([name, session, realTime]) => [
        [`${name}-process`, expect.stringContaining(`${name}, with session order`), session],
        [`${name}-realtime`, expect.stringContaining(`${name}, with real-time order`), realTime],
      ],
    );
    const listed = [...plain, ...suffixed].map(([name, meaning, levels]) => [
      name,
      { meaning, forbiddenBy: levels.split(', ') },
    ]);
    expect(anomalies).toEqual(Object.fromEntries(listed));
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
