/** The numeric defaults that a protocol documents are those of its code. */
import { expect, test } from 'vitest';
import { type Finding, filesLike, lineAt, readTree, show, type Tree, treeOf } from './tidy/tree.ts';

/** `Default: 10.` in the comment of an option. */
const inComment = /Default: (?<value>[\d,]+)\.\s+\*\/\s+readonly (?<name>\w+)\??: number/g;
/** An option's name and a number, in the section `Defaults` of a README. */
const inReadme = /`(?<name>\w+)` (?<value>\d+(?:,\d{3})*)(?<=\n## Defaults(?:(?!\n#)[\s\S])*)/g;

function wrongDefaults(tree: Tree): readonly Finding[] {
  const files = filesLike(tree, /^(?:impl\/.*\.ts|specs\/[^/]+\/README\.md)$/);
  return files.flatMap(([path, text]) =>
    [...text.matchAll(path.endsWith('.md') ? inReadme : inComment)].flatMap((match) => {
      const { name = '', value = '' } = match.groups ?? {};
      const digits = [...value.replaceAll(',', '')].join('_?');
      const assignment = new RegExp(`${name}(?::| =| \\?\\?) ${digits}\\b`, 'i');
      const code = filesLike(tree, new RegExp(`^impl/(?:lib|${path.split('/')[1]})/.*\\.ts$`));
      if (code.some(([, source]) => assignment.test(source))) return [];
      const message = `the code does not give ${name} the default ${value}`;
      return [{ path, line: lineAt(text, match.index), message }];
    }),
  );
}

test('a default that differs from the code is reported', () => {
  const tree = treeOf({
    'impl/lamp/lamp.ts':
      '/** Default: 10. */ readonly ticks?: number; const { ticks = 1_000 } = given;',
    'specs/lamp/README.md': '\n## Defaults\n`ticks` 1,000 or `ticks` 100\n## Example\n`ticks` 5',
  });
  expect(wrongDefaults(tree).map(show)).toEqual([
    'impl/lamp/lamp.ts:1: the code does not give ticks the default 10',
    'specs/lamp/README.md:3: the code does not give ticks the default 100',
  ]);
});

test('the documented defaults are those of the code', () => {
  expect(wrongDefaults(readTree()).map(show)).toEqual([]);
});
