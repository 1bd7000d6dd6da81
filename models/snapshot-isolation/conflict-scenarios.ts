/** Scenarios of conflicts that are easy to miss: phantoms, commits that are not installed yet, and several antidependencies. */
import { type Moves, type Scenario, scenario } from 'lockstep/model';
import { call, read, scan, turns, write } from '../lib/transactions/moves.ts';
import { results } from './checks.ts';
import { committed, configure, ifDue, install } from './moves.ts';

const kung = 'Kung and Robinson 1981, section 4';
const ports = 'Ports and Grittner 2012, theorem 3';

/** A commit of one write that is validated, and not installed yet. */
const validated = (client: string, key: string): Moves => [
  call(client, write(key, `${client}1`)),
  ...turns(client, 3),
];

export const conflictScenarios: readonly Scenario[] = [
  scenario('optimistic control rejects a transaction whose range has gained a key')
    .from(kung)
    .play(configure('OCC'), call('a', scan('x', 'z'), write('z', 'a1')), turns('a', 3))
    .play(committed('b', write('y', 'b1')))
    .settle()
    .expect(results, 'a [{"y":"b1"},null], b [null]'),
  scenario('a scan does not hide that an earlier read is stale')
    .from(kung)
    .play(configure('OCC'), call('a', read('x'), scan('x', 'z')), turns('a', 2))
    .play(committed('b', write('x', 'b1')))
    .settle()
    .expect(results, 'a ["b1",{"x":"b1"}], b [null]'),
  scenario('a read conflicts with any one write of a commit that is not installed yet')
    .from(kung)
    .play(configure('OCC'), call('a', read('x'), write('z', 'a1')), turns('a', 3))
    .play(call('b', write('x', 'b1'), write('y', 'b1')), turns('b', 4), turns('a', 1), install)
    .settle()
    .expect(results, 'a ["b1",null], b [null,null]'),
  scenario("the first commit among a pivot's out-conflicts decides")
    .from(ports)
    .play(configure('SSI'), call('a', read('x'), read('y'), write('z', 'a1')), turns('a', 3))
    .play(committed('b', write('x', 'b1')), call('r', read('x'), read('z')), turns('r', 3))
    .play(committed('c', write('y', 'c1')), turns('a', 2))
    .settle()
    .expect(results, 'a ["b1","c1",null], b [null], r ["b1",null], c [null]'),
  scenario("commits that are not installed yet come after a reader's snapshot")
    .from(ports)
    .play(configure('SSI'), committed('c', write('z', 'c1')))
    .play(call('a', read('x'), write('y', 'a1')), turns('a', 1))
    .play(validated('c', 'z'), validated('b', 'x'), call('r', read('y')), turns('r', 2))
    .play(turns('a', 3))
    .settle()
    .expect(results, 'c [null], a [null,null], c [null], b [null], r [null]'),
  scenario("a pivot's version makes a snapshot unsafe, also on a key with older versions")
    .from('Ports and Grittner 2012, section 4.2')
    .play(configure('SSI'), committed('c', write('y', 'c1')))
    .play(call('a', read('x'), write('y', 'a1')), turns('a', 2), committed('b', write('x', 'b1')))
    .play(call('r', read('x'), read('y')), turns('r', 1), turns('a', 2), install, ifDue('safe r1'))
    .settle()
    .expect(results, 'c [null], a [null,null], b [null], r ["b1","a1"]'),
];
