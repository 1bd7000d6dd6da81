/**
 * The fencing lock accepts what correct locks on Redis, etcd and ZooKeeper answer, and still
 * rejects broken ones.
 */
import { expect, it } from 'vitest';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { fencingLock } from '../../../harness/consistency/objects/fencing-lock.ts';
import { info, ok } from './operations.ts';

type Step = readonly [input: object, output?: unknown];

const acquire = (owner: string, token?: number | null): Step => [{ type: 'acquire', owner }, token];
const release = (owner: string, token: number, answer: boolean): Step => [
  { type: 'release', owner, token },
  answer,
];
const write = (token: number, answer: boolean): Step => [
  { type: 'write', token, value: token },
  answer,
];

/** One step after another; a step without an output has an unknown outcome. */
function verdictOf(steps: readonly Step[]): string {
  const history = steps.map(([input, output], at) =>
    output === undefined
      ? info(`p${at}`, 2 * at, input)
      : ok(`p${at}`, [2 * at, 2 * at + 1], input, output),
  );
  return checkLinearizable(history, fencingLock()).verdict;
}

it.each<[string, Step[]]>([
  ['a release after the lease expired', [acquire('x', 1), release('x', 1, false), acquire('y', 2)]],
  [
    'tokens with gaps',
    [acquire('x', 40), release('x', 40, true), acquire('y', 9000), write(9000, true)],
  ],
  ['a store that refuses an expired token', [acquire('x', 4), write(4, true), write(4, false)]],
  [
    'a store that refuses a superseded token',
    [acquire('x', 4), acquire('y', 7), write(4, false), release('y', 7, true)],
  ],
  [
    'the release of a grant that timed out',
    [acquire('x'), acquire('y', null), release('x', 17, true)],
  ],
])('accepts %s', (_, steps) => {
  expect(verdictOf(steps)).toBe('ok');
});

it.each<[string, Step[]]>([
  [
    'a release after one that found the lease expired',
    [acquire('x', 1), release('x', 1, false), release('x', 1, true)],
  ],
  [
    'a refusal by a lock whose lease expired',
    [acquire('x', 1), release('x', 1, false), acquire('y', null)],
  ],
  ['a release by a superseded holder', [acquire('x', 3), acquire('y', 8), release('x', 3, true)]],
  ['a write with a token that was refused', [acquire('x', 4), write(4, false), write(4, true)]],
  [
    'a write below an accepted token',
    [acquire('x', 4), acquire('y', 7), write(7, true), write(4, true)],
  ],
  ['a token below one that was released', [acquire('x'), release('x', 17, true), acquire('y', 9)]],
])('rejects %s', (_, steps) => {
  expect(verdictOf(steps)).toBe('violation');
});

it('does not try every order of the grants that timed out', () => {
  const timedOut = Array.from({ length: 20 }, (_, at) => acquire(`t${at}`));
  expect(verdictOf([...timedOut, acquire('x', 50), write(50, false), write(50, true)])).toBe(
    'violation',
  );
});
