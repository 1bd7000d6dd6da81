import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ts } from 'ts-morph';
import { expect, test } from 'vitest';
import {
  hasSlowSpreads,
  leadingSpread,
  spreadFolders,
  withPlainSpreads,
} from '../../bin/spreads.js';
import { filesBelow } from '../../harness/files.ts';
import { root } from '../../scripts/repository.ts';

/** The lines on which the bundle would change something that is not the beginning of an object. */
function misplaced(text: string): readonly number[] {
  const places = [...text.matchAll(leadingSpread)].map(({ index }) => index);
  if (places.length === 0) return [];
  const source = ts.createSourceFile('file.ts', text, ts.ScriptTarget.ES2022);
  const objects = new Set<number>();
  const visit = (node: ts.Node): void => {
    if (ts.isObjectLiteralExpression(node)) objects.add(node.getStart(source));
    ts.forEachChild(node, visit);
  };
  visit(source);
  return places
    .filter((place) => !objects.has(place))
    .map((place) => source.getLineAndCharacterOfPosition(place).line + 1);
}

test('an object that begins with a spread gets an empty spread before it', () => {
  expect(withPlainSpreads('f({ ...a, b: { ...c, d } });')).toBe(
    'f({ ...null, ...a, b: { ...null, ...c, d } });',
  );
  expect(withPlainSpreads('x = {\n  ...a,\n};')).toBe('x = { ...null,\n  ...a,\n};');
});

test('only Node 20 has its spreads rewritten', () => {
  expect(hasSlowSpreads('11.3.244.8-node.33')).toBe(true);
  expect(hasSlowSpreads('12.4.254.21-node.56')).toBe(false);
});

test.each(['const { ...rest } = a;', "x = '{ ...a, b }';", '// { ...a, b }', ' * { ...a, b }'])(
  '%s stays as it is',
  (text) => expect(withPlainSpreads(text)).toBe(text),
);

test('the bundle changes nothing but objects', () => {
  expect(misplaced('x = `\n{ ...a, b }`;')).toEqual([2]);
  const files = spreadFolders.flatMap((folder) => filesBelow(join(root, folder), '.ts'));
  const found = files.flatMap((file) =>
    misplaced(readFileSync(file, 'utf8')).map((line) => `${file}:${line}`),
  );
  expect(found).toEqual([]);
});
