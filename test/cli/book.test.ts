/**
 * docs/data/book.csv has a complete row for every section of the book, and agrees with the models.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadModel } from '../../scripts/models/load-model.ts';
import { bookFile, guaranteesFile } from '../../scripts/readme/data-files.ts';
import { inBookOrder } from '../../scripts/readme/tables.ts';
import { protocolNames, root } from '../../scripts/repository.ts';

const page = (name: string) => readFileSync(join(root, 'docs/data', name), 'utf8');
const models = inBookOrder(await Promise.all(protocolNames().map(loadModel)));
const rows = page('book.csv')
  .split('\n')
  .slice(1, -1)
  .map((line) => {
    const [section, title, protocols, otherwise, reading = '', links = ''] =
      line.match(/(?<=^|,)("[^"]*"|[^,]*)/g)!;
    return { section, title, covered: protocols || otherwise, reading, links };
  });

/** The number of sections in each of the 34 chapters. */
const sectionCounts = [
  6, 5, 4, 0, 7, 0, 0, 3, 2, 4, 6, 4, 3, 1, 2, 2, 1, 3, 3, 3, 2, 2, 5, 9, 1, 2, 3, 4, 4, 4, 6, 3, 0,
  0,
];

test('there is a row for every chapter and section, in order', () => {
  const sections = sectionCounts.flatMap((count, index) => [
    `${index + 1}`,
    ...Array.from({ length: count }, (_, at) => `${index + 1}.${at + 1}`),
  ]);
  expect(rows.map(({ section }) => section)).toEqual(sections);
  expect(sections).toEqual(expect.arrayContaining(models.flatMap(({ book = [] }) => book)));
});

test('every row says what covers it, and links its further reading', () => {
  const incomplete = rows.filter(
    ({ title, covered, reading, links }) =>
      !title || !covered || links.match(/https?:/g)?.length !== reading.split(';').length,
  );
  expect(incomplete).toEqual([]);
});

test('a row lists exactly the protocols whose models name its section', () => {
  expect(page('book.csv')).toBe(bookFile(page('book.csv'), models));
  expect(models.filter(({ book = [] }) => book.length === 0)).toEqual([]);
});

test('the table of guarantees is that of the models', () => {
  expect(page('guarantees.csv')).toBe(guaranteesFile(models));
});
