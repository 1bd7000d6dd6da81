/**
 * Searches that find no error and still prove nothing: without an initial state, or with random
 * values.
 */
import { expect, test } from 'vitest';
import { checkInductive } from '../../../harness/tla/induction.ts';
import { load, run } from './run.ts';

const empty = String.raw`VARIABLE x
Init == x \in {}  Next == x' = x  Inv == x \in {1}`;
const config = 'INIT Init NEXT Next INVARIANT Inv';

test.each(['breadthFirst', 'depthFirst'] as const)(
  'an empty Init is vacuous in the mode %s',
  (mode) => {
    expect(run(empty, config, {}, { mode, depthMax: 5 })).toMatchObject({
      verdict: 'vacuous',
      exitCode: 3,
    });
  },
);

test('an empty Init makes an induction vacuous', () => {
  expect(checkInductive(load(empty, config), { invariant: 'Inv', implied: [] }, {}).verdict).toBe(
    'vacuous',
  );
});

const dice = (roll: string, fair: string): string => String.raw`EXTENDS Naturals, TLC
VARIABLES won, face
Once == RandomElement(1..50)
Roll == ~won /\ face' = (face + ${roll}) % 51 /\ won' = won
Win == won' = TRUE /\ face' = face
Spec == won \in BOOLEAN /\ face = 0 /\ [][Roll \/ Win]_<<won, face>> /\ WF_<<won, face>>(${fair})
Wins == <>won`;

test.each([
  ['RandomElement(1..50)', 'Roll', 'unknown'],
  ['RandomElement(1..50)', 'Win', 'unknown'],
  ['RandomElement(1..50)', 'won /\\ Win', 'violation'],
  ['Once', 'Roll', 'unknown'],
])('liveness with a roll of %s and fairness of %s is %s', (roll, fair, verdict) => {
  const outcome = run(dice(roll, fair), 'SPECIFICATION Spec PROPERTY Wins');
  expect([outcome.verdict, outcome.remarks]).toEqual([
    verdict,
    [expect.stringContaining('this seed')],
  ]);
});

test('`unsound` checks liveness with random values, as TLC does', () => {
  const body = dice('RandomElement(1..50)', 'Win');
  expect(run(body, 'SPECIFICATION Spec PROPERTY Wins', {}, { unsound: true }).verdict).toBe('ok');
});
