/**
 * The famous failures that locks prevent, and what they cost: waits, deadlocks, and locks whose
 * holder has vanished.
 */

import { type Scenario, scenario } from 'lockstep/model';
import { call, read, results, scan, timer, turns, write } from '../lib/transactions/moves.ts';

export const scenarios: readonly Scenario[] = [
  scenario('write skew: two doctors go off call')
    .from('Berenson et al. 1995, A5B; Cahill et al. 2008: doctors on call')
    .play(call('a', read('x'), read('y'), write('x', 'off')), turns('a', 3))
    .play(call('b', read('x'), read('y'), write('y', 'off')), turns('b', 3))
    // a waits for b, and b would wait for a: it begins again, and sees that a has left.
    .play(turns('a', 1), turns('b', 1))
    .settle()
    .expect(results, 'a [null,null,null], b ["off",null,null]'),
  scenario('two readers both want to write: a deadlock')
    .from('Gray and Reuter 1992: lock conversions deadlock')
    .play(call('a', read('x'), write('x', 'a1')), turns('a', 2))
    .play(call('b', read('x'), write('x', 'b1')), turns('b', 2), turns('a', 1), turns('b', 1))
    .settle()
    .expect(results, 'a [null,null], b ["a1",null]'),
  scenario('a phantom: two bookings for one free week')
    .from('Eswaran et al. 1976: locks on what does not exist')
    .play(call('a', scan('x', 'zz'), write('y', 'a1')), turns('a', 2))
    .play(call('b', scan('x', 'zz'), write('z', 'b1')), turns('b', 2))
    .play(call('c', write('z', 'c1')), turns('c', 2), turns('a', 1), turns('b', 1))
    .settle()
    .expect(results, 'a [{},null], b [{"y":"a1","z":"c1"},null], c [null]'),
  scenario('readers queue behind a waiting writer')
    .from('Gray and Reuter 1992: first come, first served')
    .play(call('a', read('x'), write('y', 'a1')), turns('a', 2))
    .play(call('b', write('x', 'b1')), turns('b', 2))
    .play(call('c', read('x'), read('y')), turns('c', 2), call('r', read('x')), turns('r', 2))
    .play(turns('a', 2), turns('b', 2))
    .settle()
    .expect(results, 'a [null,null], b [null], c ["b1","a1"], r ["b1"]'),
  scenario('a client vanishes with its locks')
    .from('PostgreSQL: idle_in_transaction_session_timeout')
    .play(call('a', write('x', 'a1'), write('y', 'a1')), turns('a', 2))
    .play(call('b', read('x'), read('y')), turns('b', 2), { type: 'crash', node: 'a' } as const)
    .play(timer('expire a1'), turns('b', 3))
    .expect(results, 'a info, b [null,null]'),
];
