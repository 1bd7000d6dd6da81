/** The PlusCal translator, against `pcal.trans` and through checks of untranslated modules. */
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { tapes } from '../../../../scripts/dev/fuzz/choices.ts';
import { algorithmOf } from '../../../../scripts/dev/fuzz/pluscal/algorithms.ts';
import { compareTranslations } from '../../../../scripts/dev/fuzz/pluscal/compare.ts';
import { findJar, hasJdk, Tlc } from '../../../../scripts/dev/fuzz/tlc.ts';
import { refusal, run } from '../run.ts';

test.each(['Queue', 'Transfers'])('%s gets the translation that pcal.trans wrote', (name) => {
  const value = readFileSync(new URL(`../../../../bench/tla/${name}.tla`, import.meta.url), 'utf8');
  expect(compareTranslations(value, { value })).toEqual({ kind: 'same' });
});

/** Constructs that the generator does not write. */
const rare = [
  'variable x = 0; begin a: while (TRUE) do x := 1 end while end algorithm',
  '{ variable x = 0; procedure P() { p: stack := Tail(stack); x := Len(stack); q: return } { a: call P() } }',
  '{ variable x = 0; fair { a: x := 1 } } PlusCal options (version 1.5)',
].map(
  (text) => `---- MODULE Algorithm ----\nEXTENDS Sequences\n(* --algorithm A ${text} *)\n====\n`,
);

const jar = findJar(undefined);
test.skipIf(jar === undefined || !hasJdk())(
  'generated algorithms agree with pcal.trans',
  async () => {
    const tlc = new Tlc(jar as string, 120);
    try {
      for (const text of [
        ...rare,
        ...fc.sample(tapes(400), { seed: 1, numRuns: 60 }).map(algorithmOf),
      ])
        expect(
          compareTranslations(text, await tlc.translate('Algorithm', text)).difference,
        ).toBeUndefined();
    } finally {
      tlc.stop();
    }
  },
  180_000,
);

/** The text starts in line 4. */
const algorithm = (text: string, after = ''): string =>
  `EXTENDS Naturals, Sequences, TLC\n(* --fair algorithm A { variables x = 0, y;\n${text} } *)\n${after}`;

test('labels decide what is atomic', () => {
  const [atomic, racy] = ['', 'write:'].map((label) => {
    const text = `process (P \\in 1..2) variable seen; { read: seen := x; ${label} x := seen + 1 }`;
    return run(algorithm(text, 'Counts == <>(x = 2)'), 'PROPERTY Counts').exitCode;
  });
  expect([atomic, racy]).toEqual([0, 13]);
});

test.each([
  [
    'recursion',
    'procedure Sum(n) { if (n > 0) { call Sum(n - 1); x := x + n }; return }\n{ call Sum(4); assert x = 10 }',
  ],
  ['an operator on a later line', '{ y := FALSE\n       \\/ TRUE; assert y }'],
  [
    'a list that a macro moves',
    'macro M(a) { y := a /\\ \\/ FALSE\n                       \\/ TRUE }\n{ M(x + 1 = 0); assert ~y }',
  ],
  ['Unicode', '{ x := 1; y := ⟨[x ↦ x], 2⟩; assert y[1].x = 1 }'],
  [
    'a tail call in a recursive procedure',
    'procedure Q() { return }\nprocedure P(n) { if (n = 0) { call Q(); return }; call P(n - 1); x := x + n; return }\n{ call P(2); assert x = 3 }',
  ],
  ['a renamed label after a call', 'procedure P() { p: return }\n{ a: call P(); goto x; x: skip }'],
])('%s keeps its meaning', (_, text) => {
  expect(run(algorithm(text), 'PROPERTY Termination').verdict).toBe('ok');
});

test.each([
  ['{ a: x := 1;\nx := 2 }', 'x is already assigned'],
  ['{ a: skip;\nwhile (TRUE) skip }', 'it is a loop'],
  ['{ a: if (TRUE) goto a;\nskip }', 'follows "if"'],
  ['{ a: with (i = 1) {\nb: skip } }', 'cannot contain a label'],
  ['{ a: skip;\ngoto b }', 'no label b'],
  ['{ a: skip;\na: skip }', 'already declared'],
  ['{ skip;\nz := 1 }', 'not a declared variable'],
  ['{ skip\nskip }', 'expected ";"'],
  ['{\nx := (1; }', 'not closed'],
  ['{\nreturn }', 'only in a procedure'],
  ['macro M(a) { skip } {\nM() }', 'takes 1 argument'],
  ['macro M() {\nM() } { M() }', 'recursive'],
  ['{ x := 1 +\n       unheard }', 'unheard'],
  ['{ skip;\nx := 1 2 }', ''],
])('the error in %j names its line', (text, message) => {
  expect(refusal(algorithm(text))[0]).toMatchObject({
    span: { file: 'Test.tla', line: 5 },
    message: expect.stringContaining(message),
  });
});

test('a violation names its line in the untranslated file', () => {
  expect(run(algorithm('{ skip;\nx := Head(<<>>) }'), '').report).toMatch(
    /in: Head\(<<>>\)\s+at +Test.tla:5:6/,
  );
  expect(run(algorithm('{ x := 1 }', 'Inv == x = 0'), 'INVARIANT Inv').report).toMatch(
    /false: x = 0\s+at +Test.tla:5:8/,
  );
});

test('an algorithm beside a behaviour in TLA+ is a comment', () => {
  expect(
    run(algorithm('{ ... }', "VARIABLE v Init == v = 0 Next == v' = v"), 'INIT Init NEXT Next')
      .verdict,
  ).toBe('ok');
});

test('deep nesting and exponential macros are refused', () => {
  const macros = Array.from({ length: 40 }, (_, i) => `macro M${i + 1}(a) { M${i}(a + a) }`);
  expect(
    refusal(algorithm(`macro M0(a) { x := a } ${macros.join(' ')} { M40(1) }`))[0]?.message,
  ).toContain('tokens');
  expect(refusal(algorithm(`{ ${'if (x)\n'.repeat(5000)} skip }`))[0]?.message).toContain('nested');
});

test('the fairness of a process covers a procedure that it calls through a macro', () => {
  const text = 'macro M() { call P() } procedure P() { p: return } fair process (q = 0) { a: M() }';
  expect(run(algorithm(text).replace('--fair ', '--'), 'PROPERTY Termination').verdict).toBe('ok');
});

test('self in a single process gets a hint', () => {
  expect(refusal(algorithm('process (q = 7) { a: x := self }'))[0]?.hint).toContain(
    'set of processes',
  );
});

test('an algorithm in a line comment does not hide the real one', () => {
  expect(run(`\\* --algorithm Old {\n${algorithm('{ assert x = 1 }')}`, '').exitCode).toBe(14);
});
