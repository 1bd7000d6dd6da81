/**
 * Operators that are given temporal formulas, or make them: most of it TLC refuses, and TLA+
 * allows.
 */
import { describe, expect, it } from 'vitest';
import { DiagnosticError } from '../../../../harness/tla/diagnostic.ts';
import { isNightly } from '../../../effort.ts';
import { run } from '../run.ts';

const blink = String.raw`EXTENDS Naturals
VARIABLE lit
Init == lit = FALSE
Next == lit' = ~lit
Spec == Init /\ [][Next]_lit /\ WF_lit(Next)
Both(f, g) == f /\ g
With(F(_), a) == F(a)
Join(op(_, _), a, b) == op(a, b)
Turns(b) == []<>(lit = b)
Fairly(A) == WF_lit(A)
RECURSIVE Down(_)
Down(n) == IF n = 0 THEN []<>lit ELSE Down(n - 1)
RECURSIVE Stays(_)
Stays(n) == IF n = 0 THEN <>[]lit ELSE Stays(n - 1)
RECURSIVE Each(_)
Each(n) == n = 0 \/ (n > 0 /\ Turns(n % 2 = 0) /\ Each(n - 1))
RECURSIVE Again(_, _)
Again(n, f) == IF n = 0 THEN f ELSE Again(n - 1, []<>f)
RECURSIVE Endless(_)
Endless(n) == []<>lit /\ Endless(n + 1)
RECURSIVE Wide(_)
Wide(n) == IF n = 0 THEN []<>lit ELSE Wide(n - 1) /\ Wide(n - 1)
`;

function verdictOf(property: string, specification = 'Spec'): number {
  return run(`${blink}P == ${property}`, `SPECIFICATION ${specification} PROPERTY P`).exitCode;
}

describe('operators of temporal formulas', () => {
  it.each<[property: string, exitCode: number]>([
    ['Both(<>lit, []<>~lit)', 0],
    ['Both(<>lit, <>[]lit)', 13],
    ['With(Turns, TRUE)', 0],
    ['With(LAMBDA b : []<>(lit = b), FALSE)', 0],
    ['With(LAMBDA b : <>[](lit = b), FALSE)', 13],
    [String.raw`Join(/\, <>lit, []<>~lit)`, 0],
    [String.raw`Join(LAMBDA a, b : a /\ b, <>lit, <>[]lit)`, 13],
    ['Fairly(Next)', 0],
    ['IF lit THEN <>[]lit ELSE <>lit', 0],
    ['IF lit THEN <>lit ELSE <>[]lit', 13],
    ['CASE lit -> <>[]lit [] OTHER -> <>lit', 0],
    ['CASE 1 = 2 -> <>[]lit [] 1 = 1 -> <>lit', 0],
  ])('%s: %d', (property, exitCode) => {
    expect(verdictOf(property)).toBe(exitCode);
  });

  it('fairness that an operator says is assumed', () => {
    const specification = String.raw`Given == Init /\ [][Next]_lit /\ Fairly(Next)`;
    expect(
      run(`${blink}${specification}\nP == <>lit`, 'SPECIFICATION Given PROPERTY P').exitCode,
    ).toBe(0);
  });
});

describe('recursive operators of temporal formulas', () => {
  it.each<[property: string, exitCode: number]>([
    ['Down(3)', 0],
    ['Stays(3)', 13],
    ['Each(3)', 0],
    ['Again(3, lit)', 0],
    ['Again(2, []lit)', 13],
    ['LET RECURSIVE go(_) go(n) == IF n = 0 THEN []<>lit ELSE go(n - 1) IN go(3)', 0],
    ['LET RECURSIVE go(_) go(n) == IF n = 0 THEN <>[]lit ELSE go(n - 1) IN go(3)', 13],
  ])('are unfolded while their conditions are constant: %s: %d', (property, exitCode) => {
    expect(verdictOf(property)).toBe(exitCode);
  });

  it.each([
    ['Endless(1)', 'Endless', 'after 250 calls'],
    ...(isNightly ? [['Wide(100)', 'Wide', 'after 10,000 calls']] : []),
  ])('are refused where that has no end: %s', (property, name, calls) => {
    const refused = (): unknown => verdictOf(property);
    expect(refused).toThrow(DiagnosticError);
    expect(refused).toThrow(
      new RegExp(`${name} cannot be expanded to a temporal formula: ${calls}`),
    );
  });
});

describe('a formula that cannot be judged', () => {
  it('is named, and not the next-state relation', () => {
    const refused = (): unknown => verdictOf('CASE lit -> <>[]lit [] ~lit -> <>lit');
    expect(refused).toThrow(/a CASE of temporal formulas needs an OTHER/);
  });
});

it.runIf(isNightly).each([
  ['100,000 nodes', String.raw`\E n \in 1..30 : x = n ~> x = n + 1`],
  ['2,000,000 transitions', String.raw`\E n \in 1..7 : <>(x = 2 * n /\ [](x # 2 * n + 1))`],
])('a property whose automaton has more than %s is refused', (limit, property) => {
  const counter = String.raw`EXTENDS Naturals
VARIABLE x
Spec == x = 0 /\ [][x' = (x + 1) % 40]_x
P == ${property}`;
  expect(run(counter, 'SPECIFICATION Spec\nPROPERTY P')).toMatchObject({
    exitCode: 2,
    limit: expect.stringContaining(`more than ${limit}`),
  });
});
