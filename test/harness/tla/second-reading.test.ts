/** With `strict`, a verdict of TLC's that misleads is withdrawn, and any other is kept. */
import { expect, test } from 'vitest';
import { run } from './run.ts';

const tank = String.raw`EXTENDS Naturals, Sequences, TLC, CSV
VARIABLES level, open
vars == <<level, open>>
Init == level = 0 /\ open = FALSE
Rise == level' = (level + 1) % 5 /\ UNCHANGED open
Stuck == Rise \/ (open' = ~open /\ UNCHANGED vars)
Draw == level' = RandomElement(0..4) /\ UNCHANGED open
Capped == Init /\ [][Rise]_vars /\ [](level < 3)
Shut == ~open
Low == level < 4
Lower == level < 2
LowInitially == Low
LowAtFirst == Init => Low
Slow == [][level' < 4]_vars
Listed == Len(CSVRead(<<"a">>, ",", "none.csv")) <= level`;

test.each([
  ['INIT Init NEXT Rise INVARIANT Shut', 'ok', 'ok'],
  ['INIT Init NEXT Stuck INVARIANT Shut', 'ok', 'vacuous'],
  ['INIT Init NEXT Stuck INVARIANT Low', 'violation', 'violation'],
  ['INIT Init NEXT Draw INVARIANT Shut', 'ok', 'unknown'],
  ['INIT Init NEXT Rise INVARIANT Listed', 'ok', 'unknown'],
  ['INIT Init NEXT Rise PROPERTY Low', 'ok', 'unknown'],
  ['INIT Init NEXT Rise PROPERTY Shut', 'ok', 'ok'],
  ['INIT Init NEXT Rise PROPERTY LowInitially', 'ok', 'unknown'],
  ['INIT Init NEXT Rise PROPERTY Init', 'ok', 'ok'],
  ['INIT Init NEXT Rise INVARIANT LowAtFirst', 'ok', 'ok'],
  ['SPECIFICATION Capped INVARIANT Low', 'violation', 'unknown'],
  ['SPECIFICATION Capped PROPERTY Slow', 'violation', 'unknown'],
  ['SPECIFICATION Capped INVARIANT Lower', 'violation', 'violation'],
])('%s is %s in TLC, and %s here', (config, asTlc, verdict) => {
  const host = { readFile: () => undefined };
  const plain = run(tank, config, {}, { host });
  const strict = run(tank, config, {}, { host, strict: true });
  expect([plain.verdict, strict.verdict]).toEqual([asTlc, verdict]);
  expect([strict.distinct, strict.generated]).toEqual([plain.distinct, plain.generated]);
});

test.each([
  ['Empty', '', 'ok'],
  ['Small', '', 'unknown'],
  ['Small', String.raw`Inductive == Small /\ [][TRUE]_height`, 'unknown'],
])('a property that is the predicate %s of an instance with "%s" is %s', (name, more, verdict) => {
  const text = String.raw`${tank}
---- MODULE Gauge ----
VARIABLE height
Empty == height = 0
Small == height < 2
Spec == Empty /\ [][height' \in 0..4]_height
${more}
====
G == INSTANCE Gauge WITH height <- level
Mapped == G!${name}`;
  const outcome = run(text, 'INIT Init NEXT Rise PROPERTY Mapped', {}, { strict: true });
  expect([outcome.verdict, outcome.remarks]).toEqual([verdict, undefined]);
});

test.each([
  ['INIT Start NEXT Rise PROPERTY Start', '', 'ok'],
  ['SPECIFICATION Spec PROPERTY Start', String.raw`Spec == Start /\ [][Rise]_level`, 'ok'],
  [
    'SPECIFICATION Spec PROPERTY Low',
    String.raw`Spec == Low /\ Start /\ [][Rise]_level`,
    'unknown',
  ],
  ['INIT Low NEXT Rise PROPERTY Low', String.raw`Spec == Start /\ [][Rise]_level`, 'unknown'],
  ['INIT Low NEXT Rise PROPERTY Low', 'Init == Start', 'unknown'],
  ['INIT Start NEXT Rise PROPERTY Init', 'Init == Low', 'ok'],
])('%s with "%s" is %s', (config, more, verdict) => {
  const text = String.raw`EXTENDS Naturals
VARIABLE level
Start == level = 0
Rise == level' = (level + 1) % 5
Low == level \in 0..3
${more}`;
  const outcome = run(text, config, {}, { strict: true });
  expect([outcome.verdict, outcome.remarks]).toEqual([verdict, undefined]);
});

test('--unsound accepts a sample of random values', () => {
  const config = 'INIT Init NEXT Draw INVARIANT Shut';
  expect(run(tank, config, {}, { strict: true, unsound: true }).verdict).toBe('ok');
});

test('a Guess that leaves elements out is unknown, unless --unsound accepts it', () => {
  const verdictOf = (set: string, unsound: boolean) => {
    const text = `EXTENDS Apalache\nVARIABLE x\nInit == x = 1\nNext == x' = Guess(${set})\nOne == x = 1`;
    return run(text, 'INIT Init NEXT Next INVARIANT One', {}, { strict: true, unsound }).verdict;
  };
  expect(verdictOf('{1, 2}', false)).toBe('unknown');
  expect([verdictOf('{1, 2}', true), verdictOf('{1}', false)]).toEqual(['ok', 'ok']);
});
