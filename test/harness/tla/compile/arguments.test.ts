/**
 * Arguments that are evaluated early, and constructors that are outlined, keep the meaning of lazy
 * evaluation.
 */
import { describe, expect, it } from 'vitest';
import { counts, run } from '../run.ts';

const head = `
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANTS a, b
VARIABLES n, f
Init == n = 0 /\\ f = [k \\in {a, b} |-> [log |-> <<>>, count |-> 0]]
Next == n < 6 /\\ n' = n + 1
  /\\ \\E k \\in {a, b} : f' = [f EXCEPT ![k].log = Append(@, n), ![k].count = @ + 1]
If(condition, x) == IF condition THEN \\A i \\in 1..2 : x = x ELSE TRUE
Id(x) == IF n >= 0 THEN CHOOSE y \\in {x} : TRUE ELSE 0
`;
const config = 'CONSTANTS a = a b = b INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE';

function expectHolds(text: string): void {
  const result = run(`${head}${text}`, config);
  expect(result.verdict, result.report).toBe('ok');
  expect(counts(result)).toBe('127 127 7');
}

describe('a lazy argument', () => {
  it.each([
    ['f[n]', 'not in its domain'],
    ['f[a].size', 'nonexistent field'],
    ['f[a].log[n + 1]', 'out of domain'],
    ['f[a].log[n - 9]', 'out of domain'],
    ['n.log', 'non-record'],
    ['Head(f[a].log)', 'empty sequence'],
    ['n + f', 'should be an integer'],
    ['n + 9007199254740991 + 1', 'Overflow'],
    ['1 \\div 0', 'is 0'],
  ])('%s is an error only if it is used', (argument, message) => {
    expectHolds(`Inv == If(n < 0, ${argument})`);
    expect(run(`${head}Inv == If(n >= 0, ${argument})`, config).report).toContain(message);
  });

  it('has the value of its expression', () => {
    expectHolds(`Inv == \\A k \\in {a, b} :
      /\\ Id(f[k].count) = Len(f[k].log)
      /\\ Id(n - f[a].count) = f[b].count
      /\\ Id(f[a].count + f[b].count) = n
      /\\ \\A i \\in 1..Len(f[k].log) : Id(f[k].log[i]) = f[k].log[i]
      /\\ f[k].log # <<>> => Id(Head(f[k].log)) = f[k].log[1]`);
  });

  it('is evaluated once, even if a LET passes it on', () => {
    expectHolds(`Inv == LET r == RandomElement(n..1000) IN
      n >= 0 /\\ Id(r) = Id(r) /\\ {r + d : d \\in {0}} = {r}`);
  });

  it('is read in the state in which the operator is', () => {
    const body = `${head}Step == [][Id(n + 1)' = Id(n + 1) + 1]_n`;
    expect(run(body, config.replace('INVARIANT Inv', 'PROPERTY Step')).verdict).toBe('ok');
  });
});

describe('a memoized result', () => {
  it('depends on which constant lazy set is the argument', () => {
    expectHolds(`Count(S) == Cardinality({x \\in S : TRUE})
      Inv == \\A i \\in 1..3 : Count(IF i = 1 THEN 1..2 ELSE IF i = 2 THEN SUBSET (1..3) ELSE n..9)
        = <<2, 8, 10 - n>>[i]`);
  });

  it('of a constructor without variables depends on all its bound names', () => {
    expectHolds(`Inv == \\A i \\in 0..n, j \\in 1..2 :
      /\\ {i + d * j : d \\in 0..1} = {i, i + j}
      /\\ {d \\in 0..i : d < j} = IF i > 0 /\\ j = 2 THEN {0, 1} ELSE {0}
      /\\ [d \\in 1..j |-> i] = IF j = 1 THEN <<i>> ELSE <<i, i>>`);
  });

  it('of a constructor depends on the variables behind a parameter', () => {
    expectHolds(`Shifted(by) == n >= 0 /\\ {by + d : d \\in 0..1} = {2 * n, 2 * n + 1}
      Inv == Shifted(2 * n)`);
  });

  it('of a constructor does not evaluate a name that the constructor does not use', () => {
    expectHolds(`Mapped(S, x) == n >= 0 /\\ {x : d \\in S} = {}
      Inv == Mapped({}, 1 \\div (n - n))`);
  });
});
