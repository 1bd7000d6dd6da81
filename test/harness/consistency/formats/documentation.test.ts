/** docs/history-formats.md names what there is, and its examples are read. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseJepsenTransactions } from '../../../../harness/consistency/formats/jepsen-transactions.ts';
import {
  detectFormat,
  formatNames,
  meaningOf,
  readHistory,
} from '../../../../harness/consistency/formats/read-history.ts';
import { vocabularies } from '../../../../harness/consistency/formats/vocabulary.ts';
import { root } from '../../../../scripts/repository.ts';

const page = readFileSync(join(root, 'docs/history-formats.md'), 'utf8');
const examples = [...page.matchAll(/^```\w*\n([\s\S]*?)^```/gm)].map(([, text]) => text!);

test('every format is in the table of formats', () => {
  for (const name of formatNames) expect(page).toMatch(new RegExp(`^\\| \\[?\`${name}\``, 'm'));
});

test('every operation of every object has a row that says what Jepsen calls it', () => {
  // The rows of an object are the row that names it, and the following rows without a name.
  const groups: readonly string[] = page.match(/^\| `.*(?:\n\| \|.*)*/gm) ?? [];
  for (const [name, { words }] of Object.entries(vocabularies)) {
    const rows = groups.find((group) => group.split('|')[1]!.includes(`\`${name}\``))?.split('\n');
    for (const [type, { f, each }] of Object.entries(words)) {
      const row = rows?.find((line) => line.includes(`\`:${f[0]}\``));
      expect(row, `${type} of ${name}`).toBeDefined();
      if (each === undefined) expect(row).toContain(`\`${type}(`);
    }
  }
});

test.each([
  [0, 'kv', 'ndjson', 2],
  [1, 'register', 'jepsen-edn', 1],
  [2, 'register', 'jepsen-txt', 1],
] as const)('example %i is a history of a %s in %s', (index, name, format, operations) => {
  const text = examples[index]!;
  expect(detectFormat(text)).toBe(format);
  const parsed = readHistory(text, format, meaningOf(vocabularies[name]!, format));
  expect(parsed).toMatchObject({ ok: true });
  expect(parsed.ok && parsed.value).toHaveLength(operations);
});

test('example 3 is a transaction', () => {
  expect(parseJepsenTransactions(examples[3]!)).toMatchObject({
    ok: true,
    value: { model: 'list-append', transactions: [{ outcome: 'ok' }] },
  });
});
