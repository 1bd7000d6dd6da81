/** The well-known anomalies, and how the store prevents them. */

import { type Scenario, scenario } from 'lockstep/model';
import { call, read, results, turns, write } from '../lib/transactions/moves.ts';
import { committed, configure, install } from './moves.ts';

export const scenarios: readonly Scenario[] = [
  scenario('a reader keeps its snapshot while a writer commits')
    .from('Berenson et al. 1995, section 4.2')
    .play(configure('SI'), committed('a', write('x', 'a1'), write('y', 'a1')))
    .play(call('r', read('x'), read('y')), turns('r', 2))
    .play(committed('b', write('x', 'b1'), write('y', 'b1')), turns('r', 2))
    .expect(results, 'a [null,null], r ["a1","a1"], b [null,null]'),
  scenario('of two transactions that update one key, the first to commit wins')
    .from('Berenson et al. 1995, P4: the lost update')
    .play(configure('SI'), call('a', read('x'), write('x', 'a1')), turns('a', 3))
    .play(call('b', read('x'), write('x', 'b1')), turns('b', 3))
    .play(turns('a', 1), install, turns('a', 1), turns('b', 1))
    .settle()
    .expect(results, 'a [null,null], b ["a1",null]'),
  scenario(
    'write skew: of two transactions that each overwrite what the other read, SSI rejects one',
  )
    .from('Cahill et al. 2008, example 1')
    .play(configure('SSI'), call('a', read('x'), write('y', 'a1')), turns('a', 3))
    .play(call('b', read('y'), write('x', 'b1')), turns('b', 3))
    .play(turns('a', 1), install, turns('a', 1), turns('b', 1))
    .settle()
    .expect(results, 'a [null,null], b ["a1",null]'),
  scenario('write skew: under SI, both transactions commit')
    .from('Berenson et al. 1995, anomaly A5B')
    .play(configure('SI'), call('a', read('x'), write('y', 'a1')), turns('a', 3))
    .play(call('b', read('y'), write('x', 'b1')), turns('b', 3))
    .play(turns('a', 1), install, turns('a', 1), turns('b', 1))
    .settle()
    .expect(results, 'a [null,null], b [null,null]'),
  scenario('a pivot is stopped because of a reader that still runs')
    .from('Ports and Grittner 2012, theorem 3')
    .play(configure('SSI'), call('a', read('x'), write('y', 'a1')), turns('a', 2))
    .play(committed('b', write('x', 'b1')))
    .play(call('r', read('y'), read('z')), turns('r', 2), turns('a', 2))
    .settle()
    .expect(results, 'a ["b1",null], b [null], r [null,null]'),
  scenario('the pivot has committed, and the writer before it is stopped')
    .from('Cahill et al. 2008, section 3.2: both neighbours may have committed before')
    .play(configure('SSI'), call('c', read('y'), write('z', 'c1')), turns('c', 1))
    .play(call('a', read('x'), write('y', 'a1')), turns('a', 2))
    .play(committed('b', write('x', 'b1')), turns('a', 2), install, turns('a', 1), turns('c', 3))
    .settle()
    .expect(results, 'c ["a1",null], a [null,null], b [null]'),
];
