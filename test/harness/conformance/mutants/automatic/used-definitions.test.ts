import { expect, test } from 'vitest';
import { usedDefinitions } from '../../../../../harness/conformance/mutants/automatic/used-definitions.ts';
import { grammarFiles } from '../../../../../harness/files.ts';
import { memoryResolver } from '../../../../../harness/tla/resolver.ts';
import { loadGrammar } from '../../../../../harness/tla/syntax/grammar.ts';

await loadGrammar(grammarFiles);

const module = (name: string, text: string) => `---- MODULE ${name} ----\n${text}\n====`;
const used = (text: string, config: string) =>
  usedDefinitions({
    resolver: memoryResolver({
      's/Root.tla': module('Root', `VARIABLE x\n${text}`),
      's/Inner.tla': module('Inner', 'CONSTANT C\nInv == C'),
      's/Other.tla': module('Other', 'Inv == TRUE'),
    }),
    specPath: 's/Root.tla',
    config: { text: config, file: 's/Root.cfg' },
  });

test.each([
  ['a chain of calls', 'D == 1\nE == D\nA == E', 'INVARIANT A', 'D'],
  ['the subscript of an action', 'D == x\nA == [][TRUE]_D', 'PROPERTY A', 'D'],
  ['the subscript of fairness', 'D == x\nA == WF_D(TRUE)', 'PROPERTY A', 'D'],
  ['an operator symbol', 'a (+) b == a\nA == 1 \\oplus 2', 'INVARIANT A', '\\oplus'],
  ['an operator as an argument', 'D(a) == a\nF(G(_)) == G(1)\nA == F(D)', 'INVARIANT A', 'D'],
  ['a subexpression name', 'D == 1 = 2\nA == D!1', 'INVARIANT A', 'D'],
  ['a named theorem', 'D == TRUE\nTHEOREM T == D\nA == T', 'INVARIANT A', 'D'],
  ['an assumption', 'D == TRUE\nASSUME D', '', 'D'],
  ['an override', 'D == 1\nE == 2', 'CONSTANT E <- D', 'D'],
  ['a view', 'D == x', 'VIEW D', 'D'],
  ['a substitution', 'D == 1\nI == INSTANCE Inner WITH C <- D\nA == I!Inv', 'INVARIANT A', 'D'],
  ['an implicit substitution', 'D == 1\nC == D\nINSTANCE Inner', 'INVARIANT Inv', 'D'],
])('a definition is used through %s', (_, text, config, name) => {
  const { names } = used(`${text}\nUnused == 1`, config);
  expect([names.has(name), names.has('Unused')]).toEqual([true, false]);
});

test('a theorem, a RECURSIVE declaration and a comment are no use', () => {
  const text = 'RECURSIVE D(_)\nD(n) == D(n)\nTHEOREM D(1)\nA == TRUE \\* D';
  expect(used(text, 'INVARIANT A \\* D').names.has('D')).toBe(false);
});

test('the files are those that the root module loads', () => {
  expect([...used('C == 1\nINSTANCE Inner', '').files]).toEqual(['s/Root.tla', 's/Inner.tla']);
});
