/** What a SPECIFICATION demands besides Init, Next and fairness. */
import { expect, it } from 'vitest';
import { run } from '../run.ts';

const drops = (more: string): string => String.raw`EXTENDS Naturals
VARIABLE level
Rise == level' = (level + 1) % 4
Dry == [](level < 3)
Fairly == \A n \in 0..3 : WF_level(Rise /\ level = n)
Of(now) == WF_level(Rise /\ now)
Both(f, g) == f /\ g
Spec == level = 0 /\ [][Rise]_level /\ ${more}
Low == level < 3`;

it.each([
  ['[](level < 3)', '[](level < 3) (Test.tla:9:40)'],
  ['Dry', '[](level < 3) (Test.tla:5:8)'],
  ['[]<>(level = 0)', '[]<>(level = 0) (Test.tla:9:40)'],
])('the search goes through states that Spec forbids, and says so: %s', (more, named) => {
  const { exitCode, remarks } = run(drops(more), 'SPECIFICATION Spec INVARIANT Low');
  expect(exitCode).toBe(12);
  expect(remarks).toHaveLength(1);
  expect(remarks?.[0]).toContain(`Spec also requires ${named}, which the state search ignores`);
});

it('a search that passes says nothing of such a conjunct', () => {
  const { exitCode, remarks } = run(drops('Dry'), 'SPECIFICATION Spec');
  expect([exitCode, remarks]).toEqual([0, undefined]);
});

it.each([
  'WF_level(Rise)',
  'SF_level(Rise) /\\ WF_level(Rise)',
  'Fairly',
  'LET up == Rise IN WF_level(up)',
  'LET fair == WF_level(Rise) IN fair',
  'LET fair(n) == SF_level(Rise /\\ level = n) IN fair(1) /\\ fair(2)',
  '(\\A n \\in 0..1 : Of(level = n) /\\ Of(level = 3 - n))',
  'Both(WF_level(Rise), Fairly)',
  'IF 1 = 2 THEN WF_level(Rise) ELSE Fairly',
])('fairness forbids no state, and nothing is said of it: %s', (more) => {
  expect(run(drops(more), 'SPECIFICATION Spec INVARIANT Low').remarks).toBeUndefined();
});

it.each([
  ['[]P', '[](LET rises == Rise IN level < 3)', '[](level < 3)'],
  ['a state formula', 'level = 1 /\\ <>(level = 2)', '[](level # 0)'],
  ['[][A]_v', '[][level < 2]_level', '[](level < 3)'],
])('%s in a LET is judged on the behaviours that Spec allows', (_, property, more) => {
  const judged = (demand: string) => {
    const text = `${drops(demand)}\nProp == LET it == ${property} IN it`;
    return run(text, 'SPECIFICATION Spec PROPERTY Prop').exitCode;
  };
  expect(judged('WF_level(Rise)')).toBe(13);
  expect([0, 3]).toContain(judged(more));
});
