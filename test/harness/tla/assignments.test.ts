/** The remarks on what the branches of Next assign, and the correct forms that must get none. */
import { expect, test } from 'vitest';
import { assignmentMistakes } from '../../../harness/tla/assignments/assignments.ts';
import { counts, load, run } from './run.ts';

const config = 'INIT Init NEXT Next CHECK_DEADLOCK FALSE';
const start = 'EXTENDS Naturals, TLC VARIABLES x, y vars == <<x, y>> Init == x = 0 /\\ y = 0\n';

/** The definitions start in line 3. */
function mistakes(definitions: string, more = '', others = {}): string[] {
  return assignmentMistakes(load(start + definitions, `${config} ${more}`, others)).map(
    ({ span, message }) => `${span.line}: ${message}`,
  );
}

test.each([
  [
    'a branch that the model does not reach',
    String.raw`Next == IF x < 5 THEN x' = 1 /\ y' = y
                                ELSE y' = 1`,
    '4: a branch of Next gives no value to x',
  ],
  [
    'an action behind a quantifier and a guard',
    String.raw`Set(i) == x' = i
Next == UNCHANGED vars \/ \E i \in 1..2 : y = 0 /\ Set(i)`,
    '3: Set gives no value to y',
  ],
  [
    'the action, and not the helper that it calls',
    String.raw`Set(v, e) == v' = e
Act == y = 0 /\ Set(x, 1)
Next == Act \/ UNCHANGED vars`,
    '4: Act gives no value to y',
  ],
  [
    'an arm of a CASE in a LET',
    `Next == LET Keep == UNCHANGED vars IN
  CASE x = 0 -> Keep [] OTHER -> TRUE`,
    '4: a branch of Next gives no value to x, y',
  ],
  [
    'an action beside a construct that is not understood',
    String.raw`Next == \A i \in {1} : x' = i`,
    '3: Next gives no value to y',
  ],
  [
    'a change beside UNCHANGED',
    String.raw`Next == x' = 1 /\ UNCHANGED vars`,
    '3: Next changes x, but also lists it as UNCHANGED',
  ],
  [
    'a change in one branch of a helper',
    String.raw`Free == IF x = 1 THEN x' = 0 ELSE UNCHANGED x
Next == Free /\ UNCHANGED vars`,
    '4: Next changes x, but also lists it as UNCHANGED',
  ],
  [
    'UNCHANGED in one branch',
    String.raw`Next == x' = 1 /\ IF y = 0 THEN y' = 1 ELSE UNCHANGED vars`,
    '3: Next changes x, but also lists it as UNCHANGED',
  ],
])('a remark names %s', (_, definitions, expected) => {
  expect(mistakes(definitions)).toEqual([expected]);
});

test.each([
  [
    'branches that complement each other',
    String.raw`Next == /\ x' = 1
        /\ IF x = 0 THEN y' = 1 ELSE TRUE
        /\ IF x = 0 THEN TRUE ELSE UNCHANGED y`,
  ],
  [
    'branches that stop the search',
    `Fail(text) == Print(text, FALSE)
Next == CASE x = 0 -> UNCHANGED vars [] x = 1 -> Assert(FALSE, "no") [] x = 2 -> Fail("no")
          [] OTHER -> "impossible"`,
  ],
  [
    'an action that is switched off',
    String.raw`Next == UNCHANGED vars \/ (FALSE /\ (\E i \in {1} : x' = i /\ UNCHANGED x))`,
  ],
  [
    'a helper whose caller chooses the branch',
    String.raw`Put(v) == IF v = "none" THEN TRUE ELSE x' = v
Next == y' = y /\ (Put("a") \/ (Put("none") /\ UNCHANGED x))`,
  ],
  [
    'UNCHANGED that selects among actions',
    String.raw`A == x' = 1 /\ y' = y  B == y' = 1 /\ x' = x
Next == (A \/ B) /\ UNCHANGED x`,
  ],
  ['a copy beside UNCHANGED', String.raw`Next == x' = x /\ UNCHANGED vars`],
  ['a bound on the next value', String.raw`Next == UNCHANGED vars /\ x' \in 0..3`],
  [
    'an action that is passed as an argument',
    String.raw`Do(A(_)) == A(1) /\ y' = y  Set(v) == x' = v
Next == Do(Set) \/ Do(LAMBDA v : x' = v)`,
  ],
  [
    'a recursive action',
    String.raw`RECURSIVE Set(_)  Set(n) == IF n = 0 THEN x' = 0 ELSE Set(n - 1)
Next == Set(2) /\ y' = y`,
  ],
  ['a boxed action', String.raw`Next == [x' = 1 /\ y' = 1]_vars`],
])('there is no remark on %s', (_, definitions) => {
  expect(mistakes(definitions)).toEqual([]);
});

test('the overrides of the configuration and the substitutions of an instance apply', () => {
  const overridden = String.raw`Act == x' = 1  Whole == Act /\ y' = 1  Old == x' = 2  Next == Old`;
  expect(mistakes(overridden, 'CONSTANT Old <- Whole')).toEqual([]);
  const others = { Cell: "VARIABLE v  Set == v' = 1" };
  expect(mistakes('C == INSTANCE Cell WITH v <- y  Next == C!Set', '', others)).toEqual([
    '2: Set gives no value to x',
  ]);
});

test('a check shows the remark, suggests the prime, and keeps its verdict and counts', () => {
  const outcome = run(
    String.raw`${start}Force == /\ y = 1
         /\ UNCHANGED x
Next == Force \/ (x' = 1 - x /\ y' = y)`,
    config,
  );
  expect([outcome.verdict, counts(outcome), outcome.remarks]).toEqual([
    'ok',
    '2 3 2',
    [
      'Force gives no value to y (Test.tla:3:1): assign it, or add it to UNCHANGED; or does y in line 3 lack a prime?',
    ],
  ]);
});

test('a relation with exponentially many branches is left to the search', () => {
  const levels = Array.from({ length: 60 }, (_, i) => `A${i + 1} == A${i} \\/ A${i}`);
  expect(mistakes(`A0 == x' = 1\n${levels.join('\n')}\nNext == A60`)).toEqual([]);
});
