/** Specifications that TLC 1.7.4 fails on, and that its later versions accept. */
import { expect, test } from 'vitest';
import { run } from '../run.ts';

test.each([
  ['/\\ WF_n(Next)', 0],
  ['', 13],
])('fairness through a nested instance, given %j, has the exit code %i', (fairness, exitCode) => {
  const text = `EXTENDS Naturals
---- MODULE Lamp ----
VARIABLE isOn
Switch == isOn' = TRUE
====
---- MODULE Room ----
VARIABLE isOn
L == INSTANCE Lamp
Spec == isOn = FALSE /\\ [][L!Switch]_isOn /\\ WF_isOn(L!Switch)
====
VARIABLE n
Next == n < 3 /\\ n' = n + 1
Spec == n = 0 /\\ [][Next]_n ${fairness}
R == INSTANCE Room WITH isOn <- n = 3
Refines == R!Spec`;
  expect(run(text, 'SPECIFICATION Spec PROPERTY Refines CHECK_DEADLOCK FALSE').exitCode).toBe(
    exitCode,
  );
});

test.each(['Two', '2'])('a variable that is replaced by %s is unchanged', (value) => {
  const text = `EXTENDS Naturals
---- MODULE Inner ----
VARIABLES top, n, m
Init == n = 0 /\\ m = 0
Next == n < top /\\ n' = n + 1 /\\ UNCHANGED <<top, m>>
====
VARIABLES n, m
Two == 2
INSTANCE Inner WITH top <- ${value}`;
  expect(run(text, 'INIT Init NEXT Next CHECK_DEADLOCK FALSE')).toMatchObject({
    exitCode: 0,
    distinct: 3,
  });
});

test('functions with different domains are unequal, whatever their images', () => {
  const text = `EXTENDS Naturals\nASSUME [i \\in {1, 5} |-> "a"] # <<7, 8>>\nVARIABLE n\nInit == n = 0\nNext == n' = n`;
  expect(run(text, 'INIT Init NEXT Next').exitCode).toBe(0);
});
