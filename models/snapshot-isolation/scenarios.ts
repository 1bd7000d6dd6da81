/**
 * Scenarios that isolation levels do not cover: the cost of a run without faults, its garbage, retries, and the outcomes of
 * clients that give up.
 */
import { type Scenario, scenario } from 'lockstep/model';
import type { Mode } from '../../impl/snapshot-isolation/store.ts';
import {
  call,
  crash,
  giveUp,
  read,
  restart,
  scan,
  timer,
  turns,
  write,
} from '../lib/transactions/moves.ts';
import { keyScenarios } from '../lib/transactions/scenarios.ts';
import { endsWith } from './checks.ts';
import { conflictScenarios } from './conflict-scenarios.ts';
import { lateScenarios } from './late-scenarios.ts';
import { committed, configure, ifDue, install, reads } from './moves.ts';
import { sessionScenarios } from './session-scenarios.ts';

/** Each reads what the next one writes; all have asked for the commit when the first is installed. */
const threeInACycle = (mode: Mode, outcomes: string, stored: string): Scenario =>
  scenario(`three transactions in a cycle, ${mode}`)
    .from('Berenson et al. 1995, A5B; Fekete et al. 2005, section 3')
    .play(configure(mode), call('a', read('x'), write('y', 'a1')))
    .play(call('b', read('y'), write('z', 'b1')), call('c', read('z'), write('x', 'c1')))
    .play(['a', 'b', 'c'].flatMap((client) => turns(client, 3)))
    .play(turns('a', 1), turns('b', 1), turns('c', 1))
    .settle()
    .check(endsWith(outcomes, stored));

export const scenarios: readonly Scenario[] = [
  threeInACycle(
    'SI',
    'a [null,null], b [null,null], c [null,null]; record 4 Begin 3 Reply 12 Access 6 Commit 3 install 3',
    '3: x1 y1 z1',
  ),
  threeInACycle(
    'SSI',
    'a [null,null], b fail rejected, c [null,null]; record 3 Begin 4 Reply 16 Access 8 Commit 4 install 2 readers 1',
    '2: x1 y1',
  ),
  threeInACycle(
    'OCC',
    'a [null,null], b fail rejected, c [null,null]; record 3 Begin 4 Reply 16 Access 8 Commit 4 install 2',
    '2: x1 y1',
  ),
  ...sessionScenarios,
  ...conflictScenarios,
  ...lateScenarios,
  ...keyScenarios,
  scenario('vacuum keeps what running transactions need')
    .from('Ports and Grittner 2012, sections 4.2 and 6.1')
    .play(configure('SSI'), call('a', read('x'), write('y', 'a1')), turns('a', 3))
    .play(call('r', read('x'), read('y'), read('z')), turns('r', 2))
    .play(turns('a', 1), install, turns('a', 1), call('b', read('y'), read('z'), write('y', 'b1')))
    .play(turns('b', 5), install, turns('b', 1))
    .check(
      endsWith(
        'a [null,null], r waits, b ["a1",null,null]; record 3 Begin 3 Reply 11 Access 7 Commit 2 safe 1 install 2',
        '2: y2 x y z r1 active safe r1',
      ),
    ),
  scenario('a reader that starts alone is safe, and leaves no locks')
    .from('Ports and Grittner 2012, section 4.2')
    .play(configure('SSI'))
    .play(call('a', write('x', 'a1'), write('y', 'a1')), turns('a', 4), install, turns('a', 1))
    .play(call('r', read('z'), scan('x', 'z')), turns('r', 1), timer('safe r1'), turns('r', 3))
    .check(
      endsWith(
        'a [null,null], r [null,{"x":"a1","y":"a1"}]; record 2 Begin 2 Reply 8 Access 4 Commit 2 install 1 safe 1',
        '1: x1 y1',
      ),
    ),
  scenario('a client gives up, and its transaction ends')
    .from('Gray and Reuter 1992, section 10.3: who has asked for the commit cannot know')
    .play(configure('SSI'), call('c', read('z'), write('x', 'c1')), turns('c', 2), giveUp('c'))
    .play(call('a', read('x'), write('y', 'a1')), turns('a', 3), turns('c', 1))
    .play(call('b', read('y'), write('z', 'b1')), turns('b', 2), turns('a', 1))
    .play(crash, giveUp('a'), restart)
    .settle()
    .check(
      endsWith(
        'c fail given up, a info no answer, b ["a1",null]; record 3 Begin 4 Reply 13 Access 9 Abort 1 Commit 2 install 2 readers 1',
        '2: y1 z1',
      ),
    ),
  scenario('the store crashes twice under one transaction')
    .from('exactly once: a session remembers its last commit')
    .play(configure('OCC'), call('b', scan('y', 'zz'), write('z', 'b1')), turns('b', 2))
    .play(call('a', read('x'), write('y', 'a1')), turns('a', 4), crash, restart)
    .play(timer('retry', 'a'), turns('a', 1), timer('retry', 'b'), turns('b', 3))
    .play(crash, restart, timer('retry', 'b'), turns('b', 1))
    .check(
      endsWith(
        'b fail gone, a [null,null]; record 2 Begin 3 Reply 10 Access 8 Commit 2 install 1',
        '1: y1',
      ),
    ),
  scenario('the read-only anomaly: its reader is never safe')
    .from("Fekete, O'Neil and O'Neil, SIGMOD Record 2004; Ports and Grittner 2012, section 4.2")
    .play(configure('SSI'), call('a', read('x'), write('y', 'a1')), turns('a', 2))
    .play(committed('b', write('x', 'b1')))
    .play(call('r', read('x'), read('y')), turns('r', 1), ifDue('safe r1'))
    .play(turns('a', 2), install, turns('a', 1), ifDue('safe r1'), turns('r', 3))
    .check(
      endsWith(
        'a [null,null], b [null], r waits; record 3 Begin 4 Reply 11 Access 5 Commit 3 install 2 readers 1',
        '2: x1 y1 x readers',
      ),
    ),
  scenario('a reader is safe when every running writer sees as much')
    .from('Ports and Grittner 2012, section 4.2')
    .play(configure('SSI'), call('a', read('x'), write('y', 'a1')), turns('a', 2))
    .play(committed('b', write('x', 'b1')), turns('a', 2), install, turns('a', 1))
    .play(call('c', read('x'), write('z', 'c1')), turns('c', 3))
    .play(call('r', scan('x', 'zz'), read('x')), turns('r', 1))
    .play(committed('b', write('x', 'b2')), turns('c', 1), install, timer('safe r1'), turns('r', 2))
    .check(
      endsWith(
        'a [null,null], b [null], c waits, r waits, b [null]; record 5 Begin 5 Reply 17 Access 8 Commit 5 install 4 readers 1 safe 1',
        '4: x2 y1 z1 x r1 safe',
      ),
    ),
  scenario('a pivot is stopped because of a reader that still runs')
    .from('Ports and Grittner 2012, theorem 3')
    .play(configure('SSI'), call('a', read('x'), write('y', 'a1')), turns('a', 2))
    .play(committed('b', write('x', 'b1')))
    .play(call('r', read('y'), read('z')), turns('r', 2), turns('a', 2))
    .settle()
    .check(
      endsWith(
        'a ["b1",null], b [null], r [null,null]; record 3 Begin 4 Reply 15 Access 7 Commit 4 install 2 safe 1 readers 1',
        '2: x1 y1',
      ),
    ),
  scenario('a pivot may commit when the reader began early enough')
    .from('Ports and Grittner 2012, theorem 3')
    .play(configure('SSI'), call('a', read('x'), write('y', 'a1')), turns('a', 2))
    .play(call('r', read('y'), read('z')), turns('r', 2))
    .play(committed('b', write('x', 'b1')), turns('a', 2))
    .settle()
    .check(
      endsWith(
        'a [null,null], r [null,null], b [null]; record 3 Begin 3 Reply 11 Access 5 safe 1 Commit 3 install 2 readers 1',
        '2: x1 y1',
      ),
    ),
  scenario('the pivot has committed, and the writer before it is stopped')
    .from('Cahill et al. 2008, section 3.2: both neighbours may have committed before')
    .play(configure('SSI'), call('c', read('y'), write('z', 'c1')), turns('c', 1))
    .play(call('a', read('x'), write('y', 'a1')), turns('a', 2))
    .play(committed('b', write('x', 'b1')), turns('a', 2), install, turns('a', 1), turns('c', 3))
    .settle()
    .check(
      endsWith(
        'c ["a1",null], a [null,null], b [null]; record 4 Begin 4 Reply 15 Access 7 Commit 4 install 3 readers 1',
        '3: x1 y1 z1',
      ),
    ),
  scenario('readers do not endanger each other')
    .from('Ports and Grittner 2012, section 4.2')
    .play(configure('SSI'), reads('s1'), call('r', read('x'), scan('y', 'zz')), turns('r', 4))
    .play(committed('a', write('x', 'a1')), call('r', read('x')), turns('r', 1), timer('safe r2'))
    .check(
      endsWith(
        'r [null,{}], a [null], r waits; record 2 safe 3 Begin 3 Reply 8 Access 4 Commit 2 install 1',
        '1: x1 r2 safe s1 active safe s1',
      ),
    ),
  scenario('a transaction reads its own writes, also in a range')
    .from('Adya 1999, section 4.2: reads see the own writes')
    .play(configure('OCC'), committed('a', write('x', 'a1'), write('z', 'a1')))
    .play(committed('b', write('y', 'b1'), read('y'), read('x'), scan('y', 'zz')))
    .check(
      endsWith(
        'a [null,null], b [null,"b1","a1",{"y":"b1","z":"a1"}]; record 3 Begin 2 Reply 10 Access 6 Commit 2 install 2',
        '2: x1 y1 z1',
      ),
    ),
  scenario("a client's next transaction waits until its last commit is installed")
    .from('a session has one transaction at a time')
    .play(configure('SI'), call('a', write('x', 'a1')), turns('a', 3), giveUp('a'))
    .play(call('a', read('x'), write('x', 'a2')), turns('a', 1), install)
    .settle()
    .check(
      endsWith(
        'a info no answer, a ["a1",null]; record 3 Begin 3 Reply 7 Access 3 Commit 2 install 2 vacuum 1',
        '2: x1',
      ),
    ),
  scenario('a reader locks two ranges, without its own writes')
    .from('Ports and Grittner 2012, section 5.2')
    .play(configure('SSI'), committed('c', write('x', 'c1')))
    .play(call('a', scan('z', 'zz'), scan('y', 'z'), write('x', 'a1')), turns('a', 4))
    .play(call('b', write('z', 'b1'), scan('y', 'zz'), scan('x', 'z')), turns('b', 4))
    .play(call('r', scan('y', 'zz'), scan('y', 'zz')), turns('r', 4))
    // r is forgotten, since no running transaction began before it. b is kept as long as a runs.
    .play(timer('readers'), turns('b', 1), install)
    .check(
      endsWith(
        'c [null], a waits, b waits, r [{},{}]; record 3 Begin 4 Reply 16 Access 9 Commit 4 install 2 safe 1 readers 1',
        '2: x1 z1 x x.. y.. a1 active',
      ),
    ),
  scenario('optimistic control reads current values and keeps no old ones')
    .from('Kung and Robinson 1981, section 3')
    .play(configure('OCC'), call('a', read('z'), write('y', 'a1')), turns('a', 2))
    .play(committed('b', write('x', 'b1')), committed('b', write('x', 'b2')), timer('vacuum x'))
    .check(
      endsWith(
        'a waits, b [null], b [null]; record 3 Begin 3 Reply 8 Access 4 Commit 2 install 2 vacuum 1',
        '2: x1 a1 active',
      ),
    ),
  scenario('a client asks before the store is configured')
    .from('a request is executed once, however often it is sent')
    .play(call('a', read('x'), scan('x', 'z')), timer('retry', 'a'), turns('a', 2))
    .play(configure('SI'), timer('retry', 'a'), timer('retry', 'a'), turns('a', 2))
    .play(timer('retry', 'a'))
    .settle()
    .check(endsWith('a [null,{}]; Begin 4 record 1 Reply 6 Access 3 Commit 1', '0: ')),
  scenario('every operation arrives twice')
    .from('Berenson et al. 1995: the first committer wins')
    .play(configure('SI'))
    .play(call('c', write('x', 'c1')), turns('c', 2), committed('a', write('x', 'a1')))
    .play(turns('c', 3), committed('a', write('x', 'a2')), turns('c', 1))
    .play(call('c', write('x', 'c2')), turns('c', 2), committed('a', write('x', 'a3')))
    .settle()
    .check(
      endsWith(
        'c fail rejected, a [null], a [null], c [null], a [null]; record 5 Begin 7 Reply 21 Access 7 Commit 7 install 4 vacuum 1',
        '4: x1',
      ),
    ),
  scenario('a client gives up before the commit, and leaves nothing')
    .from('Gray and Reuter 1992, section 10.3')
    .play(configure('SSI'))
    .play(call('c', read('z'), write('x', 'c1')), turns('c', 2), giveUp('c'), turns('c', 2))
    .check(endsWith('c fail given up; record 1 Begin 1 Reply 3 Access 2 Abort 1', '0: ')),
  scenario('a reader keeps its snapshot while a writer commits')
    .from('Berenson et al. 1995, section 4.2')
    .play(configure('SI'), committed('a', write('x', 'a1'), write('y', 'a1')))
    .play(call('r', read('x'), read('y')), turns('r', 2))
    .play(committed('b', write('x', 'b1'), write('y', 'b1')), turns('r', 2))
    .check(
      endsWith(
        'a [null,null], r ["a1","a1"], b [null,null]; record 3 Begin 3 Reply 12 Access 6 Commit 3 install 2 vacuum 2',
        '2: x2 y2 vacuum x vacuum y',
      ),
    ),
  scenario('of two transactions that update one key, the first to commit wins')
    .from('Berenson et al. 1995, P4: the lost update')
    .play(configure('SI'), call('a', read('x'), write('x', 'a1')), turns('a', 3))
    .play(call('b', read('x'), write('x', 'b1')), turns('b', 3))
    .play(turns('a', 1), install, turns('a', 1), turns('b', 1))
    .settle()
    .check(
      endsWith(
        'a [null,null], b ["a1",null]; record 3 Begin 3 Reply 12 Access 6 Commit 3 install 2 vacuum 1',
        '2: x1',
      ),
    ),
  scenario(
    'write skew: of two transactions that each overwrite what the other read, SSI rejects one',
  )
    .from('Cahill et al. 2008, example 1')
    .play(configure('SSI'), call('a', read('x'), write('y', 'a1')), turns('a', 3))
    .play(call('b', read('y'), write('x', 'b1')), turns('b', 3))
    .play(turns('a', 1), install, turns('a', 1), turns('b', 1))
    .settle()
    .check(
      endsWith(
        'a [null,null], b ["a1",null]; record 3 Begin 3 Reply 12 Access 6 Commit 3 install 2 readers 1',
        '2: x1 y1',
      ),
    ),
];
