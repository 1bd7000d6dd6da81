import { describe, expect, test } from 'vitest';
import { depthMax, JsonError, parseJson } from '../../harness/json.ts';

function mistake(text: string): string {
  try {
    parseJson(text);
  } catch (error) {
    if (error instanceof JsonError) return `${error.line}:${error.column} ${error.message}`;
    throw error;
  }
  return 'read';
}

describe('what is no JSON is told with its cause and place', () => {
  test.each([
    ['{"a": 1,}', '1:9 expected a name in double quotes, found }'],
    ['[1,\n 2,\n]', '3:1 expected a value, found ]'],
    ['{"a": 1},', '1:9 expected the end of the input, found ,'],
    ['{"a": 1}\n{"a": 2}', '2:1 expected the end of the input, found {'],
    ['[1 2]', '1:4 expected a comma, found 2'],
    ["{'a': 1}", "1:2 expected a JSON value, or a name in double quotes, found 'a'"],
    ['{1: 2}', '1:2 expected a name in double quotes, found 1'],
    ['{"a": None}', '1:7 expected a JSON value, or a name in double quotes, found None'],
    ['[1.]', '1:2 expected a JSON value, found 1.'],
    ['// a\n{}', '1:1 expected JSON without comments, found // a'],
    ['["a\nb"]', '1:2 expected a string that is closed on its line, found "a'],
    ['["a\tb"]', '1:2 expected a string without control characters, found "a\tb"'],
    ['["a\\x"]', '1:2 expected a string with valid escapes, found "a\\x"'],
    ['{"a": [', '1:8 expected ], found the end of the input'],
    [' \n', '2:1 expected a value, found the end of the input'],
  ])('%j', (text, told) => {
    expect(mistake(text)).toBe(told);
  });
});

describe('depth', () => {
  const nested = (levels: number) => `${'{"a":['.repeat(levels / 2)}${']}'.repeat(levels / 2)}`;

  test('is refused above the limit, at the bracket that is too deep', () => {
    expect(mistake(nested(depthMax))).toBe('read');
    expect(mistake(`\n${nested(depthMax + 2)}`)).toBe('2:1501 nested more than 500 deep');
  });

  test('is counted where a text is longer than the stack', () => {
    expect(mistake('['.repeat(1e5))).toBe('1:501 nested more than 500 deep');
  });
});

test('a long text with many escapes is read to its mistake', () => {
  expect(mistake(`["${'\\n'.repeat(1e6)}",]`)).toBe('1:2000005 expected a value, found ]');
});
