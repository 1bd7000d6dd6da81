/**
 * A LET definition or an argument has the value of the states in which it is used. The answers
 * follow from substituting it.
 */
import { expect, test } from 'vitest';
import { run } from '../run.ts';

function exitCodeOf(definitions: string, init = String.raw`x = 0 /\ y = 0`) {
  const module = String.raw`EXTENDS Naturals
VARIABLES x, y
${definitions}
Init == ${init}
Next == x' \in 0..3 /\ y' = Value
Same == x = y`;
  return run(module, 'INIT Init NEXT Next INVARIANT Same').exitCode;
}

const chain = Array.from(
  { length: 20 },
  (_, i) => `f${i + 1}(v) == IF v > 5 THEN f${i}(v - 1) ELSE f${i}(v + 1)`,
).join('  ');

const values = Array.from(
  { length: 30 },
  (_, i) => `a${i + 1} == IF a${i} > 5 THEN a${i} - 1 ELSE a${i} + 0`,
).join('  ');
const down = String.raw`RECURSIVE Down(_, _)  Down(v, n) == IF n = 0 THEN v ELSE IF v >= 0 /\ ENABLED (x' = 0) THEN Down((v + (IF ENABLED (x' = 1) THEN v ELSE 0)) \div 2, n - 1) ELSE 9`;

const cases = {
  "a function's own name under a prime": String.raw`Value == LET f[n \in 0..1] == IF n = 0 THEN x ELSE f[0]' IN (x' + f[1]) - x`,
  "a function's own name under ENABLED": String.raw`Value == LET f[n \in 0..1] == IF n = 0 THEN x' ELSE IF ENABLED (x' = 7 /\ f[0] = 7) THEN 9 ELSE f[0] IN f[1]`,
  'an argument that each level of a recursion reads around an ENABLED': `${down}  Value == Down(x' + 0, 40)`,
  'a long chain of values that is passed by name': `${down}  Value == LET a0 == x' ${values} IN Down(a30, 1)`,
  'a number that a recursion passes to ENABLED': String.raw`RECURSIVE Can(_, _)  Can(v, n) == IF n = 0 THEN v > 0 /\ ENABLED (x' = 2 /\ v = 4) ELSE Can(v + 1, n - 1)  Value == IF Can(x' + 1, 1) THEN x' ELSE 9`,
  'a value that is undefined in the current state': String.raw`Value == IF x' = 0 THEN 0 ELSE LET a == (x * x) \div x IN a'`,
  'a definition of a primed variable that ENABLED assigns': `New == x'  Value == IF ENABLED (New = 2) THEN x' ELSE 9`,
  'a long chain of operators under ENABLED': String.raw`Value == LET f0(v) == v + x' ${chain} IN IF ENABLED (x' = 2 /\ f20(0) = 8) THEN x' ELSE 9`,
  'an action beside an ENABLED in a recursion': String.raw`RECURSIVE All(_, _)  All(n, b) == IF n = 0 THEN b ELSE ENABLED (x' = 0) /\ All(n - 1, b)  Value == IF All(2, x' > 0) THEN x' ELSE 0`,
  'an action that is passed to ENABLED': `Can(p) == ENABLED p\nValue == IF Can(x' = 2) THEN x' ELSE 9`,
  'an action that is passed on to ENABLED': `Value == LET Can(p) == ENABLED p  May(p) == Can(p) IN IF May(x' = 2) THEN x' ELSE 9`,
  'an argument that ENABLED has read': String.raw`F(v) == IF ENABLED (x' = 2 /\ v = 2) THEN v ELSE 9  Value == F(x' + 0)`,
  'a value that ENABLED has read': String.raw`B == LET r == x' IN IF ENABLED (x' = 2 /\ r = 2) THEN r ELSE 0
Value == LET r == B IN IF ENABLED (x' = 2 /\ r = 2) THEN r ELSE 0`,
  'an operator that ENABLED has called': String.raw`Value == LET r == x'  F(n) == r + n IN IF ENABLED (x' = 2 /\ F(0) = 2) THEN F(0) ELSE 9`,
  'a recursive operator under a prime': `Value == LET RECURSIVE A(_)  A(n) == IF n = 0 THEN x ELSE A(n - 1) IN A(2)'`,
  'two recursive operators under a prime': `Value == LET RECURSIVE A(_), B(_)  A(n) == IF n = 0 THEN x ELSE B(n)  B(n) == A(n - 1) IN A(2)'`,
  'an operator argument under a prime': `Apply(F(_)) == F(0)
Value == LET G(n) == x + n IN Apply(G)'`,
  'an operator parameter that is passed on under a prime': `Apply(F(_)) == F(0)
Primed(F(_)) == Apply(F)'
Value == LET G(n) == x + n IN Primed(G)`,
};

test.each(Object.entries(cases))("%s gives x'", (_, definitions) => {
  expect(exitCodeOf(definitions)).toBe(0);
});

test('an operator in Init reads what the body of its LET assigns', () => {
  expect(exitCodeOf("Value == x'", String.raw`LET A(n) == x + n IN x \in 0..3 /\ y = A(0)`)).toBe(
    0,
  );
});

test.each([
  `Value == LET RECURSIVE c  d == c + 0  c == x' IN d`,
  `RECURSIVE Can(_, _)  Can(p, n) == IF n = 0 THEN ENABLED p ELSE Can(p, n - 1)  Value == IF Can(x' = 2, 1) THEN x' ELSE 9`,
])('what is not supported is an error, and no verdict: %s', (definitions) => {
  expect(exitCodeOf(definitions)).toBe(75);
});

test('an argument in Init reads what the operator assigns', () => {
  expect(exitCodeOf(String.raw`Value == x'  F(e) == x \in 0..3 /\ y = e`, 'F(x + 0)')).toBe(0);
});

test('a value that is computed after an assignment keeps that assignment', () => {
  const module = String.raw`EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == LET can == LET RECURSIVE R(_)  R(v) == ENABLED (x' = 1 /\ v = 2) IN R(x' + 1) IN x' = 1 - x /\ can`;
  expect(run(module, 'INIT Init NEXT Next')).toMatchObject({ exitCode: 0, distinct: 2 });
});

test('an argument that would assign under a recursive ENABLED is refused by name', () => {
  const module = String.raw`VARIABLE x
RECURSIVE Can(_, _)  Can(p, now) == IF now THEN ENABLED p ELSE Can(p, TRUE)
Init == x = 0
Next == x' = 0 /\ Can(x' = 1, FALSE)`;
  expect(run(module, 'INIT Init NEXT Next').report).toContain('argument of a RECURSIVE');
});

test('a value under a primed ENABLED is that of the next state', () => {
  const module = String.raw`EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 4
Stays == [][LET low == x < 2 IN low => (ENABLED (low /\ Next))']_x`;
  expect(run(module, 'INIT Init NEXT Next PROPERTY Stays').exitCode).toBe(13);
});

test.each([
  String.raw`Can(v) == ENABLED (x' = 0 /\ v = 0)  Zero == Can(x * 2)`,
  String.raw`Can(f) == f[1] > 0 /\ ENABLED (x' = 0 /\ f[0] = 0)  Zero == Can([n \in Nat |-> x + n])`,
  String.raw`f[n \in 0..1] == IF n = 0 THEN x = 0 ELSE ENABLED (x' = 0 /\ f[0] = TRUE)  Zero == f[1]`,
  String.raw`Zero == LET g[i \in 0..1] == IF i = 0 THEN x = 1 ELSE ENABLED g[i - 1] IN ~ENABLED (x' = 1 /\ g[1]')`,
  String.raw`Zero == LET g[i \in 0..1] == IF i = 0 THEN x = 1 ELSE ENABLED (x' = 0 /\ g[i - 1])  f[j \in 0..1] == IF j = 0 THEN g[1] ELSE f[j - 1] IN ~ENABLED (x' = 1 /\ f[1]')`,
])('a name in an invariant keeps its value under ENABLED: %s', (definitions) => {
  const module = `EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 4
${definitions}`;
  expect(run(module, 'INIT Init NEXT Next INVARIANT Zero').exitCode).toBe(12);
});

test.each([
  'Next == LET I == INSTANCE Switch IN I!Flip',
  "J == INSTANCE Value WITH v <- LET I == INSTANCE Switch IN ~x  Next == x' = J!Get",
])('a module is found that only a LET instantiates: %s', (next) => {
  const module = `VARIABLE x\nInit == x = TRUE\n${next}`;
  const result = run(module, 'INIT Init NEXT Next', {
    Value: 'VARIABLE v\nGet == v',
    Switch: "VARIABLE x\nFlip == x' = ~x",
  });
  expect([result.exitCode, result.distinct]).toEqual([0, 2]);
});

// TLC 1.7.4 has no composition. This follows from substituting the definition.
test.each([
  String.raw`Next == LET more == (x + 1) % 4 IN (x' = more) \cdot (x' = more)`,
  String.raw`Two(v) == (x' = v) \cdot (x' = v)  Next == x' \in 0..3 /\ Two((x + 1) % 4)`,
  String.raw`RECURSIVE Do(_, _)  Do(n, v) == IF n = 1 THEN x' = v ELSE (x' = v) \cdot Do(n - 1, v)  Next == Do(10, (x + 1) % 4)`,
  String.raw`Next == LET RECURSIVE Do(_)  v == (x + 1) % 4  Do(n) == IF n = 1 THEN x' = v ELSE (x' = v) \cdot Do(n - 1) IN x' \in 0..3 /\ Do(10)`,
])('each action of a composition reads a value in its own state: %s', (next) => {
  const module = `EXTENDS Naturals
VARIABLE x
Init == x = 0
${next}
Even == x % 2 = 0`;
  expect(run(module, 'INIT Init NEXT Next INVARIANT Even')).toMatchObject({
    exitCode: 0,
    distinct: 2,
  });
});

const counter = `EXTENDS Naturals
CONSTANT K
VARIABLE c
RECURSIVE Now(_)  Now(n) == IF n = 0 THEN c ELSE K + Now(n - 1)
RECURSIVE After(_)  After(n) == IF n = 0 THEN c' ELSE K + After(n - 1)
RECURSIVE Add(_)  Add(n) == IF n = 0 THEN c' = (c + K) % 4 ELSE Add(n - 1)`;

test.each([
  [
    String.raw`Ap(Op(_), v) == Op(v)  Next == LET z == Ap(UNCHANGED, x) IN x' \in 0..3 /\ y' = IF z = (x' = x) THEN 0 ELSE 1`,
    4,
  ],
  [
    String.raw`RECURSIVE R(_, _)  R(n, v) == IF n = 0 THEN v >= 0 /\ ENABLED (x' = 0) ELSE R(n - 1, v)
Next == x' = (x + 1) % 4 /\ LET f[n \in 0..1] == IF n = 0 THEN R(1, x') ELSE y' = x /\ f[0] = TRUE IN f[1]`,
    5,
  ],
  [
    String.raw`N(v) == INSTANCE Counter WITH c <- v, K <- 1  Next == x' \in 0..3 /\ y' = N(x)!After(2)`,
    5,
  ],
  [String.raw`N(k) == INSTANCE Counter WITH c <- y, K <- k  Next == x' = x /\ N(2)!Add(2)`, 2],
  [
    String.raw`RECURSIVE R(_)  R(n) == LET unused == x IN IF n = 0 THEN 0 ELSE R(n - 1)  ASSUME R(1) = 0  Next == x' = R(x) /\ y' = y`,
    1,
  ],
  [
    String.raw`Next == x' = 1 - x /\ LET new == x' + 0 IN y' = (LET N(k) == INSTANCE Counter WITH c <- x, K <- k IN N(1)!Now(1))'`,
    3,
  ],
])('%s reaches %i states', (next, distinct) => {
  const module = String.raw`EXTENDS Naturals
VARIABLES x, y
Init == x = 0 /\ y = 0
${next}`;
  expect(run(module, 'INIT Init NEXT Next', { Counter: counter })).toMatchObject({
    exitCode: 0,
    distinct,
  });
});

test('a random value is drawn once, although it is passed by name', () => {
  const module = `EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 4
${down}
Same == LET r == RandomElement(x..1000) IN Down(r, 1) = r`;
  expect(run(module, 'INIT Init NEXT Next INVARIANT Same').exitCode).toBe(0);
});

test("UNCHANGED of an instance's parameter in a recursive action is refused by name", () => {
  const module =
    'VARIABLE x\nN(v) == INSTANCE Idle WITH c <- v\nInit == x = 0\nNext == N(x)!Wait(FALSE)';
  const Idle =
    'VARIABLE c\nRECURSIVE Wait(_)  Wait(now) == IF now THEN UNCHANGED c ELSE Wait(TRUE)';
  expect(run(module, 'INIT Init NEXT Next', { Idle }).report).toContain('a RECURSIVE action');
});

// The answers are those of TLC.
test.each([
  [String.raw`x > 0 ELSE y = x /\ ENABLED (x' = 0 /\ f[0] = TRUE)`, 'Init', { distinct: 3 }],
  [String.raw`x > 0 ELSE y = x /\ ENABLED (x' = 0 /\ f[0]' = TRUE)`, 'Init', { distinct: 3 }],
  [String.raw`x' # 1 ELSE y' = 0 /\ ENABLED (x' = 1 /\ f[0] = TRUE)`, 'Next', { distinct: 3 }],
  [String.raw`y > 0 ELSE y \in 0..3 /\ f[0] = TRUE`, 'Init', { exitCode: 75 }],
  [String.raw`y' # 1 ELSE y' \in 0..3 /\ f[0] = TRUE`, 'Next', { exitCode: 75 }],
])(
  'a recursive function that assigns is a value of the states before it: %s',
  (body, where, outcome) => {
    const applied = String.raw`LET f[n \in 0..1] == IF n = 0 THEN ${body} IN f[1]`;
    const formulas =
      where === 'Init'
        ? String.raw`Init == x \in 0..3 /\ ${applied}  Next == UNCHANGED <<x, y>>`
        : String.raw`Init == x = 0 /\ y = 0  Next == x' \in 0..3 /\ ${applied}`;
    expect(
      run(`EXTENDS Naturals\nVARIABLES x, y\n${formulas}`, 'INIT Init NEXT Next'),
    ).toMatchObject(outcome);
  },
);

test('a disjunct that becomes a function of its own reads a value in other states', () => {
  const module = String.raw`EXTENDS Naturals
VARIABLE x
Either(Other(_)) == LET v == x + 1 IN (x' \in 0..2 /\ (ENABLED (x' = v /\ v > 2))') \/ Other(0)
Init == x = 0
Next == Either(LAMBDA n : x' = n)`;
  expect(run(module, 'INIT Init NEXT Next')).toMatchObject({ exitCode: 0, distinct: 2 });
});
