/** docs/book.md has a complete row for every section of the book, and agrees with the models. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadModel } from '../../scripts/models/load-model.ts';
import { guaranteesTable, inBookOrder } from '../../scripts/readme/tables.ts';
import { protocolNames, root } from '../../scripts/repository.ts';

const page = (name: string) => readFileSync(join(root, 'docs', name), 'utf8');
const models = inBookOrder(await Promise.all(protocolNames().map(loadModel)));
const rows = [...page('book.md').matchAll(/^\| ([\d.]+) \|(.*)\|(.*)\|(.*)\|$/gm)].map(
  ([, section = '', title = '', covered = '', reading = '']) => ({
    section,
    title,
    covered,
    reading,
  }),
);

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

test('every row has a link or says that there is nothing to verify, and links its further reading', () => {
  const incomplete = rows.filter(
    ({ title, covered, reading }) =>
      !/\]\(|^ Nothing to verify: \w/.test(covered) ||
      title.trim() === '' ||
      reading.split(';').some((source) => !source.includes('](http')),
  );
  expect(incomplete).toEqual([]);
});

test('a row lists exactly the protocols whose models name its section', () => {
  for (const { section, covered } of rows) {
    const listed = [...covered.matchAll(/\(\.\.\/specs\/([\w-]+)\)/g)].map(([, name]) => name);
    const named = models
      .filter(({ book = [] }) => book.some((each) => `${each}.`.startsWith(`${section}.`)))
      .map(({ name }) => name);
    expect([section, ...listed.sort()]).toEqual([section, ...named.sort()]);
  }
  expect(models.filter(({ book = [] }) => book.length === 0)).toEqual([]);
});

test('the table of guarantees is that of the models', () => {
  expect(page('guarantees.md')).toContain(`\n${guaranteesTable(models)}\n\n`);
});
