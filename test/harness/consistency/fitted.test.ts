import { describe, expect, it } from 'vitest';
import type { History } from '../../../harness/consistency/history.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { type BankInput, bank } from '../../../harness/consistency/objects/bank.ts';
import { fitted } from '../../../harness/consistency/objects/fitted.ts';
import { totalOf, wrongRead } from '../../../harness/consistency/objects/lost-money.ts';
import { queue } from '../../../harness/consistency/objects/queue.ts';
import { register } from '../../../harness/consistency/objects/register.ts';
import { set } from '../../../harness/consistency/objects/set.ts';
import { unopenedBank } from '../../../harness/consistency/objects/unopened-bank.ts';
import {
  randomFrom,
  searchedKinds,
  smallHistory,
} from '../../../scripts/dev/fuzz-consistency/generate.ts';
import { obviouslyLinearizable } from './obvious.ts';
import { ok } from './operations.ts';

describe('fitted', () => {
  const judge = (history: History, object: Parameters<typeof fitted>[0]) =>
    checkLinearizable(history, fitted(object, history, false)).verdict;

  it('judges each key by itself', () => {
    const at = (key: string, value: number) => [
      ok('a', [0, 1], { type: 'write', key: 'x', value: 1 }, null),
      ok('b', [2, 3], { type: 'read', key }, value === 0 ? null : value),
    ];
    expect(judge(at('x', 1), register())).toBe('ok');
    expect(judge(at('y', 0), register())).toBe('ok');
    expect(judge(at('y', 1), register())).toBe('violation');
    const entered = ok('a', [0, 1], { type: 'enqueue', key: 'x', value: 1 }, null);
    expect(judge([entered, ok('a', [2, 3], { type: 'dequeue', key: 'y' }, null)], queue)).toBe(
      'ok',
    );
  });

  it('reads a set as a whole where the history does', () => {
    const added = ok('a', [0, 1], { type: 'add', value: 1 }, null);
    expect(judge([added, ok('a', [2, 3], { type: 'members' }, [1])], set)).toBe('ok');
    expect(judge([added, ok('a', [2, 3], { type: 'members' }, [])], set)).toBe('violation');
  });
});

describe('a bank of which nobody says what it held at first', () => {
  const transfer = (amount: number) => ({ type: 'transfer', from: 'a', to: 'b', amount });
  const moved = (at: number, amount: number) => ok('1', [at, at + 1], transfer(amount), true);
  const seen = (at: number, a: number, b: number) =>
    ok('2', [at, at + 1], { type: 'balances' }, { a, b });

  it.each<[string, History, number | undefined, string]>([
    [
      'the first read tells it',
      [moved(0, 2), seen(2, 8, 2), moved(4, 1), seen(6, 7, 3)],
      undefined,
      'ok',
    ],
    ['money is made', [seen(0, 8, 2), moved(2, 1), seen(4, 8, 3)], undefined, 'violation'],
    ['the total is another one', [seen(0, 8, 2)], 11, 'violation'],
    [
      'a transfer did not move anything',
      [seen(0, 8, 2), moved(2, 1), seen(4, 8, 2)],
      10,
      'violation',
    ],
    ['an account is overdrawn', [seen(0, -1, 2)], undefined, 'violation'],
    [
      'it began without the money that was paid',
      [moved(0, 5), seen(2, 0, 4)],
      undefined,
      'violation',
    ],
    [
      'an account is not there',
      [seen(0, 8, 2), ok('1', [2, 3], { ...transfer(1), to: 'c' }, true)],
      10,
      'violation',
    ],
  ])('%s', (_, history, total, verdict) => {
    expect(checkLinearizable(history, unopenedBank(history, total)).verdict).toBe(verdict);
  });

  it('is any bank with some balances at first', () => {
    const kind = searchedKinds.find(({ name }) => name === 'search-bank')!;
    const tally = { ok: 0, violation: 0 };
    for (let seed = 1; seed <= 1500; seed++) {
      const history = smallHistory({ ...kind, object: bank({ a: 1, b: 2 }) }, randomFrom(seed));
      const read = history.find(
        ({ input, outcome }) => outcome === 'ok' && (input as BankInput).type === 'balances',
      );
      if (read === undefined || history.length > 5) continue;
      const total = totalOf(read.output);
      const expected = Array.from({ length: total + 1 }, (_, a) => bank({ a, b: total - a })).some(
        (object) => obviouslyLinearizable(history, object),
      );
      const { verdict } = checkLinearizable(history, unopenedBank(history));
      expect(verdict, `seed ${seed}`).toBe(expected ? 'ok' : 'violation');
      tally[verdict as 'ok']++;
    }
    expect(Math.min(tally.ok, tally.violation)).toBeGreaterThan(100);
  });

  it('is said to lose or make money by the first read that adds up to another total', () => {
    expect(wrongRead([seen(0, 8, 2), seen(2, 9, 2)])).toMatchObject({
      operation: 1,
      together: [0],
      why: 'the balances add up to 11, but transfers preserve a total of 10',
    });
    expect(wrongRead([seen(0, 8, 2), seen(2, 7, 3)])).toBeUndefined();
    expect(wrongRead([seen(0, 8, 2)], 12)?.why).toContain('transfers preserve a total of 12');
    const verdictOf = (...reads: [string, number][]) => {
      const history = reads.map(([key, b], at) =>
        ok(`${at}`, [0, 1], { type: 'balances', key }, { a: 8, b }),
      );
      return checkLinearizable(history, fitted(unopenedBank(history), history, false));
    };
    expect(verdictOf(['x', 2], ['y', 3], ['x', 2]).verdict).toBe('ok');
    expect(verdictOf(['x', 2], ['y', 3], ['y', 2])).toMatchObject({
      impossible: { why: expect.stringContaining('a total of 11') },
    });
  });
});
