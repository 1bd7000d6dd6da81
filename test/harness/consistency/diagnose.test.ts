/**
 * The mistakes that objects name after a violation: each on an example, and never on a history that
 * is linearizable.
 */
import { describe, expect, it } from 'vitest';
import type { History } from '../../../harness/consistency/history.ts';
import { explainViolation } from '../../../harness/consistency/linearizability/explain.ts';
import {
  checkLinearizable,
  partitions,
  type Violation,
} from '../../../harness/consistency/linearizability/linearizability.ts';
import { shrinkViolation } from '../../../harness/consistency/linearizability/shrink.ts';
import { casRegister } from '../../../harness/consistency/objects/cas-register.ts';
import { counter } from '../../../harness/consistency/objects/counter.ts';
import { fencingLock } from '../../../harness/consistency/objects/fencing-lock.ts';
import { kv } from '../../../harness/consistency/objects/kv.ts';
import { log } from '../../../harness/consistency/objects/log.ts';
import { mutex } from '../../../harness/consistency/objects/mutex.ts';
import { queue } from '../../../harness/consistency/objects/queue.ts';
import { register } from '../../../harness/consistency/objects/register.ts';
import { snapshotSet } from '../../../harness/consistency/objects/set.ts';
import { stack } from '../../../harness/consistency/objects/stack.ts';
import { kinds, randomFrom, smallHistory } from '../../../scripts/dev/fuzz-consistency/generate.ts';
import { cases } from '../../effort.ts';
import type { AnyObject } from './histories.ts';
import { obviouslyLinearizable } from './obvious.ts';
import { get, info, ok, read, write } from './operations.ts';

const inTurn = (...steps: (readonly [unknown, unknown?])[]): History =>
  steps.map(([input, output = null], at) => ok(`p${at}`, [10 * at, 10 * at + 1], input, output));
const explained = (history: History, object: AnyObject) =>
  explainViolation(history, object, checkLinearizable(history, object) as Violation);

const cas = (from: number, to: number) => ({ type: 'cas', from, to });
const having = (type: string) => (value: unknown) => ({ type, value });
const enqueue = having('enqueue');
const push = having('push');
const add = having('add');
const append = having('append');
const dequeue = { type: 'dequeue' };
const members = { type: 'members' };
const addAndGet = { type: 'addAndGet', amount: 1 };

describe('an explanation names', () => {
  it.each<[string, AnyObject, History, string]>([
    [
      'a stale read of a value that is written twice',
      register(),
      inTurn([write(7)], [write(7)], [write(8)], [write(9)], [read, 7]),
      'read -> 7 (p4) is stale: write 8 had replaced 7 before it began.',
    ],
    [
      'a stale initial value',
      register(0),
      inTurn([write(8)], [read, 0]),
      'write 8 had replaced the initial 0',
    ],
    [
      'both reads of a non-monotonic read',
      register(),
      [
        ok('a', [0, 1], write(7), null),
        info('a', 2, write(8)),
        ok('b', [3, 4], read, 8),
        ok('c', [5, 6], read, 7),
      ],
      'read -> 7 (c) is a non-monotonic read: read -> 8 had seen a newer value',
    ],
    [
      'a lost update',
      casRegister(3),
      [ok('a', [0, 5], cas(3, 4), true), ok('b', [1, 6], cas(3, 5), true)],
      'is a lost update: cas 3 4 -> true also replaced the initial 3',
    ],
    [
      'a lost increment',
      counter,
      [ok('a', [0, 5], addAndGet, 1), ok('b', [1, 6], addAndGet, 1)],
      'is a lost update: two additions started from 0',
    ],
    [
      'a count that goes back',
      counter,
      [info('a', 0, addAndGet), ok('b', [1, 2], read, 1), ok('c', [3, 4], read, 0)],
      'it found 0 after 1 had been seen',
    ],
    [
      'a lost append',
      kv,
      inTurn([{ ...append('ab'), key: 'k' }], [{ ...append('cd'), key: 'k' }], [get('k'), 'cd']),
      'It lacks 1 of 2 acknowledged appends.',
    ],
    [
      'the elements that a queue lost',
      queue,
      inTurn([enqueue(1)], [enqueue(2)], [enqueue(3)], [enqueue(4)], [dequeue, 3]),
      '2 of 4 acknowledged elements are lost',
    ],
    [
      'a lower bound of the loss after a timeout',
      stack,
      [...inTurn([push(1)], [push(2)], [{ type: 'pop' }]), info('z', 0, { type: 'pop' })],
      'At least 1 of 2 acknowledged elements is lost',
    ],
    [
      'the elements that a set lost',
      snapshotSet,
      inTurn([add(4)], [add(5)], [members, [4]], [add(6)], [members, [4]]),
      '2 of 3 acknowledged elements are lost: the last read lacks 5, 6.',
    ],
    [
      'elements that were only late',
      snapshotSet,
      inTurn([add(4)], [members, []], [members, [4]]),
      'Nothing is lost',
    ],
    [
      'two entries at one position',
      log(),
      [ok('a', [0, 5], append('x'), 0), ok('b', [1, 6], append('y'), 0)],
      'position 0 holds both x and y',
    ],
    [
      'a mutex that is granted twice',
      mutex,
      inTurn([{ type: 'acquire' }, true], [{ type: 'acquire' }, true]),
      'the mutex was held',
    ],
    [
      'a release by a superseded holder',
      fencingLock(),
      inTurn(
        [{ type: 'acquire', owner: 'x' }, 2],
        [{ type: 'acquire', owner: 'y' }, 6],
        [{ type: 'release', owner: 'x', token: 2 }, true],
      ),
      'token 2 no longer held the lock once token 6 was granted',
    ],
  ])('%s', (_, object, history, words) => {
    expect(explained(history, object).replaceAll('\n', ' ')).toContain(words);
  });
});

it('no object names a mistake in a linearizable history, and every explanation fits 100 columns', () => {
  let named = 0;
  for (const kind of kinds)
    for (let seed = 1; seed <= cases(1500, 200); seed++) {
      const { object } = kind;
      const history = smallHistory(kind, randomFrom(seed));
      for (const [, indices] of partitions(history, object)) {
        const part = indices.map((index) => history[index]!);
        if (object.diagnose?.(part, object.initial, seed % part.length) === undefined) continue;
        named++;
        expect(obviouslyLinearizable(part, object), `${kind.name}, seed ${seed}`).toBe(false);
      }
      const verdict = checkLinearizable(history, object, { afterInfo: 'go on' });
      if (verdict.verdict === 'violation')
        expect(explainViolation(history, object, verdict)).not.toMatch(/.{101}/);
    }
  expect(named).toBeGreaterThan(cases(300, 30));
});

it('a named mistake decides a search that ran out of budget', () => {
  const history = inTurn([write(7)], [write(7)], [write(8)], [read, 7]);
  expect(checkLinearizable(history, register(), { stepsMax: 1 }).verdict).toBe('violation');
});

it('long values and many concurrent operations fit 100 columns', () => {
  const value = 'v'.repeat(300);
  const history = Array.from({ length: 9 }, (_, at) =>
    ok(`client-${at}`, [at, 50 + at], { type: 'enqueue', value }, null),
  );
  const taken = [...history, history[0]!].map((_, at) =>
    ok(`taker-${at}`, [60 + at, 90 + at], dequeue, value),
  );
  expect(explained([...history, ...taken], queue)).not.toMatch(/.{101}/);
});

it('shrinking applies the object no more once its time is up', () => {
  const history = inTurn([{ type: 'acquire' }, true], [{ type: 'acquire' }, true]);
  const verdict = checkLinearizable(history, mutex, { algorithm: 'search' }) as Violation;
  const apply = () => expect.unreachable();
  expect(shrinkViolation(history, { ...mutex, apply }, verdict, { millisMax: 0 })).toMatchObject({
    core: [0, 1],
    minimal: false,
  });
});
