/**
 * What one operator of a cycle depends on, all of them do. TLC finds the same violation in each
 * case.
 */
import { expect, test } from 'vitest';
import { run } from '../run.ts';

const cycle = (leaf: string) => String.raw`
  RECURSIVE A(_), B(_)
  A(n) == IF n > 0 THEN B(n - 1) ELSE ${leaf}
  B(n) == IF \E i \in 1..3 : i + 5 = n THEN 0 ELSE A(n)`;

const cases = {
  'TLCGet in a cycle': `${cycle('TLCGet("level")')}\nValue == A(2)`,
  'TLCGet behind both operators': `${cycle('TLCGet("level")')}\nOne == A(0)\nTwo == B(2)\nValue == 0 * One + Two`,
  'a variable in a cycle of a LET': `Value == LET ${cycle('x + 1')}\n  C(unused) == 0 IN C(A(0)) + B(2)`,
  'TLCGet behind a constant that is passed as an operator':
    'Apply(F(_)) == F(1)\nValue == Apply(Op)',
};

test.each(Object.entries(cases))('%s is evaluated in each state', (_, definitions) => {
  const module = String.raw`EXTENDS Naturals, TLC
CONSTANT Op(_)
VARIABLE x
Level(n) == TLCGet("level")
${definitions}
Init == x = 0
Next == x < 4 /\ x' = Value
Small == x < 3`;
  expect(run(module, 'CONSTANT Op <- Level INIT Init NEXT Next INVARIANT Small').exitCode).toBe(12);
});

const actions = `RECURSIVE A(_), B(_)
  A(n) == IF n > 0 THEN B(n - 1) ELSE x' = x + 1
  B(n) == A(n)`;
const either = String.raw`(x = 0 /\ A(1)) \/ (x \in 1..4 /\ B(1))`;

test.each([`${actions}\nNext == ${either}`, `Next == LET ${actions} IN ${either}`])(
  'each action of a cycle assigns what the others do: %s',
  (next) => {
    const module = `EXTENDS Naturals\nVARIABLE x\nInit == x = 0\n${next}\nSmall == x < 3`;
    expect(run(module, 'INIT Init NEXT Next INVARIANT Small').exitCode).toBe(12);
  },
);
