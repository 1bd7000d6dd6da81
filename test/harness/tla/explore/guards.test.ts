/**
 * Guards with disjuncts: TLC follows each and counts a successor, also behind a function or an
 * operator. The counts are TLC's.
 */
import { describe, expect, it } from 'vitest';
import { run } from '../run.ts';

/** States generated where the guard is asked of 0..3 in a step, and in the initial predicate. */
function generated(definitions: string, guard: string): [number, number] {
  const before = `EXTENDS Naturals\nVARIABLES at, next\n${definitions}\n`;
  const step = `Init == at = 0 /\\ next = 0\nNext == \\E s \\in 0..3 : ${guard} /\\ at' = s /\\ UNCHANGED next`;
  const first = `Init == at = 0 /\\ \\E s \\in 0..3 : ${guard} /\\ next = s\nNext == UNCHANGED <<at, next>>`;
  const count = (text: string) => run(before + text, 'INIT Init NEXT Next').generated;
  return [count(step), count(first)];
}

describe('a guard behind a function', () => {
  it.each([
    [
      'recursive, of a LET',
      '',
      'LET f[x \\in 0..3] == x = 0 \\/ \\E t \\in 0..(x - 1) : f[t] IN f[s]',
      33,
      12,
    ],
    [
      'recursive, of the module',
      'f[x \\in 0..3] == x = 0 \\/ \\E t \\in 0..(x - 1) : f[t]',
      'f[s]',
      33,
      12,
    ],
    [
      'recursive, with two arguments',
      'f[x \\in 0..3, y \\in 0..1] == x = y \\/ x > y \\/ (x > 0 /\\ f[x - 1, y])',
      'f[s, 1]',
      25,
      9,
    ],
    ['constant, of the module', 'f == [x \\in 0..3 |-> x = 0 \\/ x < 2]', 'f[s]', 5, 4],
    ['on a variable', 'f == [x \\in 0..3 |-> x = at \\/ x < 2]', 'f[s]', 7, 4],
    ['of a LET', '', 'LET f == [x \\in 0..3 |-> x = 0 \\/ x < 2] IN f[s]', 7, 4],
    ['that is a parameter', 'Ap(f, x) == f[x]', 'Ap([x \\in 0..3 |-> x = 0 \\/ x < 2], s)', 7, 4],
    ['made by an operator', 'F(z) == [x \\in 0..3 |-> x = z \\/ x < 2]', 'F(0)[s]', 7, 4],
    ['that is compared', '', 'LET f[x \\in 0..3] == x < 2 \\/ x < 1 IN f[s] = TRUE', 5, 4],
  ])('%s', (_, definitions, guard, inStep, atFirst) => {
    expect(generated(definitions, guard)).toEqual([inStep, atFirst]);
  });
});

describe('a recursion without end in an action', () => {
  it('is an error with a place', () => {
    const { exitCode, violation } = run(
      "EXTENDS Naturals\nVARIABLE x\nRECURSIVE Down(_)\nDown(n) == n = 0 \\/ Down(n - 1)\nInit == x = 0\nNext == Down(0) /\\ x' = 1",
      'INIT Init NEXT Next',
    );
    expect([exitCode, violation?.message]).toEqual([
      75,
      'the evaluation is nested too deeply (possibly infinite recursion)',
    ]);
  });
});
