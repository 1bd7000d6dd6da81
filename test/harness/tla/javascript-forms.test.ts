/** A form of JavaScript or TypeScript in a module gets its TLA+ form as the hint. */
import { beforeAll, expect, test } from 'vitest';
import { grammarFiles } from '../../../harness/files.ts';
import { check } from '../../../harness/tla/check.ts';
import { DiagnosticError } from '../../../harness/tla/diagnostic.ts';
import { describeOutcome } from '../../../harness/tla/report.ts';
import { memoryResolver } from '../../../harness/tla/resolver.ts';
import { loadSpecification } from '../../../harness/tla/specification.ts';
import { loadGrammar } from '../../../harness/tla/syntax/grammar.ts';

beforeAll(() => loadGrammar(grammarFiles));

/** The hint of the first error, as the terminal has it. */
function hintFor(conjunct: string, unit = ''): string {
  const text = `---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets
VARIABLES x, s, q, f
Init == x = 0 /\\ s = {1} /\\ q = <<1>> /\\ f = [k \\in {"k"} |-> 0]
${unit}
Next ==
  /\\ ${conjunct}
  /\\ UNCHANGED <<x, s, q, f>>
====`;
  const config = { text: 'INIT Init NEXT Next', file: 'M.cfg' };
  try {
    const resolver = memoryResolver({ 'M.tla': text });
    const spec = loadSpecification({ resolver, specPath: 'M.tla', config });
    const report = describeOutcome(spec, check(spec));
    return /hint {2}(.*)/.exec(report)?.[1] ?? `no hint: ${report}`;
  } catch (error) {
    if (!(error instanceof DiagnosticError)) throw error;
    return error.diagnostics[0]?.hint ?? `no hint: ${error.message}`;
  }
}

/** What is written, and a part of its TLA+ form. */
const rows = (table: string) =>
  table
    .trim()
    .split('\n')
    .map((row) => row.split(/ {3,}/) as [string, string]);

test.each(
  rows(String.raw`
if (x <= 0) return;        /\ x > 0
if (x > 0) { x = 1 } else { x = 2 }   IF c THEN a ELSE b
x > 0 ? 1 : 2              IF c THEN a ELSE b
x' = (x > 0 ? 1 : 2)       IF c THEN a ELSE b
x = x + 1                  x' =
x := 1                     x' =
x += 1                     x' =
x' -= 1                    x' =
x++                        x' =
x--                        x' =
++x                        x' =
f["k"] += 1                EXCEPT
f["k"] := 1                EXCEPT
f["k"]' = 1                [f EXCEPT
f'["k"] = 1                [f EXCEPT
x == 1                     is written =
x === 1                    is written =
x != 1                     #
x !== 1                    #
x = 0 && x < 1             /\
(x = 0) && (x < 1)         /\
(x = 0) & (x < 1)          /\
x = 0 || x < 1             \/
(x = 0) | (x < 1)          \/
!(x = 0)                   ~
IF !TRUE THEN 1 ELSE 2     ~
x = 'text'                 double quotes
x' = 'two words'           double quotes
x = "a" + "b"              \o
x = true                   TRUE
x # null                   None
x # undefined              None
this.x = 0                 phase[n]
x = 4 / 2                  \div
x = 2 ** 3                 ^
x = f["k"] ?? 0            DOMAIN
x = f?.k                   DOMAIN
x = 0;                     /\
x = 0 // join              \*
x = 0 // it's the first    \*
UNCHANGED x // join        \*
x = 0 /* join */           (*
q' = []                    <<>>
q' = [1, 2]                <<a, b>>
q' = [x]                   <<a, b>>
q' = [...q, 1]             Append
f' = { ...f, k: 1 }        EXCEPT
f' = { k: 1 }              |->
f' = { k: x, j: 2 }        |->
x = q[0]                   index 1
q.length > 0               Len(s)
s.size > 0                 Cardinality
s.add(1)                   \cup
s.delete(1)                s \ {e}
s.has(1)                   \in
s.clear()                  {}
"k" in f                   \in
q.includes(1)              \E
f.get("k") = 0             f[k]
f.set("k", 1)              EXCEPT
delete f["k"]              DOMAIN
q.push(1)                  Append
q.shift()                  Tail
x = q.pop()                Len(s)
q' = q.slice(1)            Tail
q' = q.concat(q)           \o
q' = q.filter(e => e > 0)   SelectSeq
q' = q.map((e) => e + 1)   |->
q.every(e => e > 0)        \A
q.some(e => e > 0)         \E
x = q.find(e => e > 0)     CHOOSE
q.forEach(e => e)          \A
x = q.reduce((a, b) => a + b)   RECURSIVE
q.sort()                   SortSeq
s = Object.keys(f)         DOMAIN f
s = f.values()             f[k]
x = Math.max(x, 1)         IF a > b
x = Math.floor(x / 2)      \div
x = Math.abs(x)            -a
x = Math.random()          \E
console.log(x)             PrintT
q.reverse()                Name(x, y)
s' = new Set()             {}
f' = new Map()             |->
q' = new Array(3)          <<
f' = new Entry(1)          record
const y = 1                LET
let y = 1                  LET
for (const e of s) { }     \A
while (x > 0) x = 1        \A
switch (x) { }             CASE
return x                   guard
throw new Error("no")      Assert
typeof x = "number"        \in Nat
await x                    guard`),
)('the conjunct %s names %s', (conjunct, form) => {
  expect(hintFor(conjunct)).toContain(form);
});

test.each(
  rows(String.raw`
// grants                        \*
// The client gets the lock.     \*
/** The client waits. */         (*
function grant(c) { }            ==
Grant(c) { }                     ==
Grant(c: Client) == TRUE         \E c \in
Grant == (c) => c                Name(a, b) ==
const Quorum = 2;                ==
import { Len } from "lists";     EXTENDS
export const Quorum = 2          ==
type Phase = "idle" | "busy"     a set`),
)('the line %s names %s', (unit, form) => {
  expect(hintFor('TRUE', unit)).toContain(form);
});

test('a template string names the strings of TLA+', () => {
  expect(hintFor('x = `a`')).toContain('double quotes');
});

test('a number that is read too early is not taken for a function', () => {
  expect(hintFor("x' > 0")).toMatch(/^move the line/);
});

test.each([
  'x = "a != b; // c" x',
  '{e : e \\in s} = s x',
  '[f EXCEPT !.k = 1, !["k"] = 2] = f x',
  "<<x', s'>> = <<1, 2>> x",
  'f.length = f.size x',
  '1..Len(q) = s x',
  'x = 1 x \\* x++;',
])('the valid TLA+ in %s is not blamed for its other error', (conjunct) => {
  expect(hintFor(conjunct)).toBe('is an operator missing between the two?');
});
