import { describe, expect, test } from 'vitest';
import { grammarFiles } from '../../../../harness/files.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { parse } from '../../../../harness/tla/syntax/parse.ts';

await loadGrammar(grammarFiles);

function told(body: string): string[] {
  return parse(`---- MODULE M ----\n${body}\n====`, 'M.tla').diagnostics.map(
    ({ code, span, message, hint }) => `${code} ${span.line}:${span.column} ${message} (${hint})`,
  );
}

describe('a character that TLA+ does not have is named at its place', () => {
  test.each([
    [
      'A == 1\nB ==\n\u00a0 /\\ A = 1',
      'TLA101 4:1 this is not an ASCII space (U+00A0) (type a space in its place)',
    ],
    [
      'EXTENDS\u202fNaturals',
      'TLA101 2:8 this is not an ASCII space (U+202F) (type a space in its place)',
    ],
    ['Lon\u200bg == 1', 'TLA101 2:4 there is an invisible character here (U+200B) (delete it)'],
    ['\ufeffA == 1', 'TLA101 2:1 there is an invisible character here (U+FEFF) (delete it)'],
    ['A == 2 \u2212 1', 'TLA101 2:8 \u2212 (U+2212) is not allowed here (type - in its place)'],
    ['A == x\u2019 = 1', "TLA101 2:7 \u2019 (U+2019) is not allowed here (type ' in its place)"],
    ['\u0421ount == 1', 'TLA101 2:1 \u0421 (U+0421) is not allowed here (type C in its place)'],
    ['A == \uff11', 'TLA101 2:6 \uff11 (U+FF11) is not allowed here (type 1 in its place)'],
    [
      'Zoë == 1',
      'TLA101 2:3 ë (U+00EB) is not allowed here (names consist of the letters A to Z and a to z, digits and _)',
    ],
    ['A == "M\ufffdller"', 'TLA101 2:8 this byte is not UTF-8 (save the file as UTF-8)'],
  ])('%j', (body, expected) => {
    expect(told(body)).toEqual([expected]);
  });

  test('once, however often it comes', () => {
    expect(told('A ==\u00a01\nB ==\u00a02\nC == \u201ca\u201d')).toHaveLength(3);
  });

  test('also in the line that begins the module', () => {
    const [first] = parse('\u2014 MODULE M \u2014\n====', 'M.tla').diagnostics;
    expect(first?.hint).toBe('type - in its place');
  });
});

test('comments, strings and symbols of Unicode may have any', () => {
  const body = `\\* M\ufffdller \u00a0 Zoë
(* \u201c \ufffd *)
A == {"Zoë\u00a0\u201c"} ∪ {} = {} ∧ ∀ x ∈ {1} : x ≥ 1`;
  expect(told(body)).toEqual([]);
});
