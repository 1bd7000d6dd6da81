/** The fair steps of a specification whose Next cannot be enumerated as a whole. */
import { beforeAll, expect, test } from 'vitest';
import { grammarFiles } from '../../../harness/files.ts';
import { EvaluationError } from '../../../harness/tla/diagnostic.ts';
import { loadSpec } from '../../../harness/tla/engine.ts';
import { fairSuccessors } from '../../../harness/tla/fair-steps.ts';
import { memoryResolver } from '../../../harness/tla/resolver.ts';
import { loadGrammar } from '../../../harness/tla/syntax/grammar.ts';

beforeAll(() => loadGrammar(grammarFiles));

function clock(isFair: string, times = 'Nat', premise = '') {
  const text = `---- MODULE Clock ----
EXTENDS Naturals
VARIABLES now, done
Tick(time) == time > now /\\ now' = time /\\ UNCHANGED done
Finish(n) == n \\notin done /\\ done' = done \\cup {n} /\\ UNCHANGED now
Next == (\\E time \\in ${times} : Tick(time)) \\/ \\E n \\in 1..2 : Finish(n)
Spec == now = 0 /\\ done = {} /\\ [][Next]_<<now, done>> /\\ (${premise} WF_<<now, done>>(${isFair}))
====`;
  return loadSpec({
    resolver: memoryResolver({ 'Clock.tla': text }),
    specPath: 'Clock.tla',
    config: { text: 'SPECIFICATION Spec', file: 'Clock.cfg' },
  });
}

function fairActions(...given: Parameters<typeof clock>) {
  const spec = clock(...given);
  const [state = []] = spec.initialStates();
  return fairSuccessors(spec, state, () => true)?.map(({ action, args }) => [action, ...args]);
}

test('a fair action is found beside one with an infinite domain', () => {
  expect(fairActions('Finish(2)')).toEqual([['Finish', 2]]);
});

test('a fair action with an infinite domain is an error, and not an empty list', () => {
  expect(() => fairActions('Tick(5)')).toThrow(EvaluationError);
});

test('of a billion successors, only the first are tried', () => {
  expect(fairActions('Tick(5)', '1..1000000000')).toEqual([['Tick', 5]]);
  expect(fairActions('Finish(2)', '1..1000000000')).toBeUndefined();
});

test('fairness under a constant condition applies if that holds', () => {
  expect(fairActions('Finish(2)', '1..2', '1 < 2 =>')).toEqual([['Finish', 2]]);
  expect(fairActions('Finish(2)', '1..2', '2 < 1 =>')).toEqual([]);
});

test.each([
  ['\\A n \\in 1..2 :', 'Finish(n)', [1, 2]],
  ['\\A n \\in 2..3 :', 'Finish(n)', [2]],
  ['\\A n \\in 0..1 : LET m == n + 1 IN', 'Finish(m)', [1, 2]],
  ['\\A n \\in 3..4, m \\in 2..2 :', 'Finish(n - m)', [1, 2]],
  [
    '\\A n \\in 3..4 : LET Fair(m) == WF_done(Finish(m)) IN Fair(n + 3) /\\ Fair(n - 3) /\\',
    'FALSE',
    [1],
  ],
])('each instance of quantified fairness has its own values: %s %s', (binder, action, values) => {
  expect(fairActions(action, '1..2', binder)).toEqual(values.map((n) => ['Finish', n]));
});

test('fairness that depends on the initial state is named as not checked', () => {
  const undecided = (condition: string) =>
    clock('Finish(2)', 'Nat', `IF ${condition} THEN WF_done(Finish(1)) ELSE`).undecided;
  expect(undecided('now = 0')).toEqual([expect.stringContaining('IF now = 0')]);
  expect(undecided('1 = 0')).toEqual([]);
});

test.each([
  ['WF_x(Expire)', ['Expire']],
  ['WF_x(Age)', ['Expire']],
  ['Fair(Expire)', ['Expire']],
  ['LET Old == Expire IN WF_x(Old)', ['Expire']],
  ['WF_x(Expire /\\ ENABLED Reset)', ['Expire']],
  ['WF_x(Expire) /\\ SF_x(Reset)', ['Expire', 'Reset']],
  ['WF_x(Next)', ['Expire', 'Reset']],
  ["WF_x(x' = 0)", ['Expire', 'Reset']],
])('of two actions with the same successor, %s makes %j fair', (fairness, expected) => {
  const text = `---- MODULE Twin ----
VARIABLE x
Expire == x = 1 /\\ x' = 0
Reset == x' = 0
Age == Expire
Next == Expire \\/ Reset
Fair(A) == WF_x(A)
Spec == x = 1 /\\ [][Next]_x /\\ ${fairness}
====`;
  const spec = loadSpec({
    resolver: memoryResolver({ 'Twin.tla': text }),
    specPath: 'Twin.tla',
    config: { text: 'SPECIFICATION Spec', file: 'Twin.cfg' },
  });
  const [state = []] = spec.initialStates();
  expect(fairSuccessors(spec, state, () => true)?.map(({ action }) => action)).toEqual(expected);
});
