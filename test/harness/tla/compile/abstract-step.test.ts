/** The memo for steps of a refinement changes no verdict. The exit codes are TLC 1.7.4's. */
import { expect, test } from 'vitest';
import { run } from '../run.ts';

const abstract = (subscript: string) => ({
  Abstract: `
EXTENDS Naturals
VARIABLES seen, limit
Grow == \\E n \\in 0..9 : (\\A m \\in seen : m <= limit) /\\ seen' = seen \\cup {n}
Clear == seen' = {}
Steps == [][Grow \\/ Clear]_${subscript}`,
});
const config = 'INIT Init NEXT Next PROPERTY Refines CHECK_DEADLOCK FALSE';

test('an action may read a variable that is not in its subscript', () => {
  // The same abstract step from {1} to {1, 2} is allowed in the first round, and not in the second.
  const body = (limit: string) => `
EXTENDS Naturals
VARIABLES count, round
Init == count = 0 /\\ round = 0
Next == \\/ count < 2 /\\ count' = count + 1 /\\ UNCHANGED round
        \\/ count = 2 /\\ round = 0 /\\ count' = 0 /\\ round' = 1
A == INSTANCE Abstract WITH seen <- {n \\in 1..9 : n <= count}, limit <- ${limit}
Refines == A!Steps`;
  expect(run(body('1 - round'), config, abstract('seen')).exitCode).toBe(13);
  expect(run(body('2 - round'), config, abstract('seen')).exitCode).toBe(0);
});

test('a mapping that is undefined in a state is an error only if the step needs it', () => {
  const body = (seen: string) => `
EXTENDS Naturals
VARIABLE count
Init == count = 0
Next == count < 3 /\\ count' = count + 1
A == INSTANCE Abstract WITH seen <- ${seen}, limit <- CHOOSE n \\in 0..9 : n = 9 /\\ count < 2
Refines == A!Steps`;
  const others = abstract('<<seen, limit>>');
  expect(run(body('{n \\in 1..9 : n + 3 <= count}'), config, others).exitCode).toBe(0);
  const needed = run(body('{n \\in 1..9 : n <= count}'), config, others);
  expect([needed.exitCode, needed.report]).toEqual([75, expect.stringContaining('CHOOSE')]);
});
