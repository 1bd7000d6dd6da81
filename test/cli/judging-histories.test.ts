import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { lockstep } from './command.ts';

const page = readFileSync(join(root, 'docs/judging-histories.md'), 'utf8');

describe('the object of one’s own in docs/judging-histories.md', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-judging-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const [own] = page.split('## An object of your own').slice(1);
  const block = (language: string) =>
    new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, 's').exec(own!)![1]!;
  const history = join(folder, 'history.ndjson');
  writeFileSync(history, block('json'));

  it.each([
    ['tickets.ts', 'ts'],
    ['Tickets.tla', 'tla'],
  ])('judges the history on it: %s', async (name, language) => {
    writeFileSync(join(folder, name), block(language));
    const judged = await lockstep(['judge', history, '--object', join(folder, name), '--json']);
    expect(JSON.parse(judged.stdout)).toMatchObject({ verdict: 'ok', operations: 2 });
    expect([JSON.parse(judged.stdout).remarks, judged.stderr]).toEqual([undefined, '']);
  });
});
