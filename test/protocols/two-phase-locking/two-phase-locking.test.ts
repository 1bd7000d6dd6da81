/**
 * Keys and the names of sessions are untrusted input, and a client makes a limited number of
 * attempts.
 */

import { expect, test } from 'vitest';
import { twoPhaseLocking } from '../../../impl/two-phase-locking/two-phase-locking.ts';
import {
  append,
  call,
  read,
  scan,
  timer,
  turns,
  write,
} from '../../../models/lib/transactions/moves.ts';
import { Stage } from './stage.ts';

const oddNames = ['constructor', '__proto__', 'valueOf', 'a b', '', '10', '€', '\0', 'a\0'];

test.each(oddNames)('any text may be a key: %j', (key) => {
  const stage = new Stage().play(call('a', read(key), write(key, 'v'))).settle();
  stage.play(call('b', read(key), append(`${key}s`, 'w'), scan(key, `${key}~`))).settle();
  const scanned = Object.fromEntries([
    [key, 'v'],
    [`${key}s`, ['w']],
  ]);
  expect(stage.world.history.map(({ outcome }) => outcome)).toEqual([
    { type: 'ok', output: [null, null] },
    { type: 'ok', output: ['v', null, scanned] },
  ]);
});

test('the lock on a key is not one on its neighbours', () => {
  const stage = new Stage().play(call('a', write('a', 'v'), read('x')), ...turns('a', 2));
  stage.play(call('b', write('a\0', 'v'), write('', 'v')), ...turns('b', 3));
  expect(stage.store().locks.queue).toEqual([]);
});

test.each(['a1', 'store'])('%s is no name for a session', (name) => {
  expect(() => twoPhaseLocking({ clients: [name], attemptsMax: 1 })).toThrow(RangeError);
});

test('an append to a string extends the list of its characters', () => {
  const stage = new Stage().play(call('a', write('x', 'ab'), append('x', 'cd'), read('x')));
  expect(stage.settle().outcomes()).toEqual(['a [null,null,["a","b","cd"]]']);
});

test.each([
  [['a1'], 'a [null]'],
  [['a1', 'a2'], 'a fail'],
])('with two attempts, the timeout of %j gives %s', (txs, outcome) => {
  const timeouts = txs.flatMap((tx) => [...turns('a', 1), timer(`expire ${tx}`), ...turns('a', 1)]);
  const stage = new Stage().play(call('a', write('x', 'v')), ...timeouts);
  expect(stage.settle().outcomes()).toEqual([outcome]);
});

test('a scan that waits for a writer does not abort that writer at its next key', () => {
  const stage = new Stage().play(call('a', write('x', '1'), write('y', '1')), ...turns('a', 2));
  stage.play(call('b', scan('x', 'z')), ...turns('b', 2));
  expect(stage.store().locks.queue).toHaveLength(1);
  expect(stage.settle().outcomes()).toEqual(['a [null,null]', 'b [{"x":"1","y":"1"}]']);
});
