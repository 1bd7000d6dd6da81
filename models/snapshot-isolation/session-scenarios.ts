/** Scenarios of sessions: clients that crash or give up, programs in the store's process, and the records that they leave. */
import {
  type FinishedRun,
  input,
  loseAll,
  type Scenario,
  scenario,
  tryInput,
} from 'lockstep/model';
import type { Store } from '../../impl/snapshot-isolation/store.ts';
import { compactedCount } from '../lib/compacted-count.ts';
import {
  call,
  calling,
  giveUp,
  read,
  reboot,
  timer,
  turns,
  write,
} from '../lib/transactions/moves.ts';
import { endsWith, results } from './checks.ts';
import { committed, configure, install, reads } from './moves.ts';

const recovering = 'Liskov and Cowling 2012: a client that recovers continues with larger numbers';

const timersOfStore = ({ world }: FinishedRun): string =>
  [...(world.nodes.get('store')?.timers.keys() ?? [])].join(', ') || 'no timers';

export const sessionScenarios: readonly Scenario[] = [
  scenario('a restarted client gets no acknowledgement for a commit from before its crash')
    .from(recovering)
    .play(configure('SI'), committed('a', write('x', 'a1')), reboot('a'))
    .play(call('a', read('x'), write('x', 'a2')))
    .settle()
    .check(
      endsWith(
        'a [null], a ["a1",null]; record 3 Begin 2 Reply 8 Access 3 Commit 2 install 2 Abort 1 vacuum 1',
        '2: x1',
      ),
    ),
  scenario("a transaction's number is durable before the store receives it")
    .from(recovering)
    .play(configure('SI'), { ...calling('a', read('x')), crashAfter: 1 })
    .play({ type: 'restart', node: 'a' }, call('a', write('x', 'a1')))
    .settle()
    .play(call('b', read('x')))
    .settle()
    .check(
      endsWith(
        'a info the client crashed, a [null], b ["a1"]; record 2 Abort 1 Begin 2 Reply 7 Access 2 Commit 2 install 1',
        '1: x1',
      ),
    ),
  scenario("a program in the store's process reads, scans and commits")
    .from('an embedded store, as SQLite is')
    .play(configure('SI'), reads('s1'), input('store', { type: 'read', tx: 's1', key: 'x' }))
    .play(input('store', { type: 'scan', tx: 's1', range: { from: 'y', to: 'zz' } }))
    .play(input('store', { type: 'commit', tx: 's1' }))
    .check(endsWith('; record 1', '0: ')),
  scenario("a transaction in the store's process has no idle timeout")
    .from('the documentation of `idleTicks`')
    .play(configure('SI'), reads('s1'))
    .expect(timersOfStore, 'no timers'),
  scenario("a program in the store's process aborts")
    .from('an embedded store, as SQLite is')
    .play(configure('SI'), reads('s1'), input('store', { type: 'abort', tx: 's1' }))
    .check(endsWith('; record 1', '0: ')),
  scenario('the mode cannot be changed')
    .from('the README: the mode belongs to the store')
    .play(configure('SI'), tryInput('store', { type: 'configure', mode: 'OCC' }))
    .expect(({ world }) => `${(world.nodes.get('store')?.state as Store | undefined)?.mode}`, 'SI'),
  scenario("a client's next transaction aborts one whose Abort was lost")
    .from('a session has one transaction at a time')
    .play(configure('SI'), call('a', write('x', 'a1')), turns('a', 1), giveUp('a'), loseAll)
    .play(call('a', write('x', 'a2')), turns('a', 1), timer('retry', 'a'), turns('a', 3))
    .play(install, turns('a', 1))
    .expect(results, 'a fail, a [null]'),
  scenario('a client writes one record for each block of numbers')
    .from('the documentation of `numbersAtOnce`')
    .play(
      configure('SI'),
      ['a1', 'a2', 'a3'].flatMap((value) => committed('a', write('x', value))),
    )
    .expect(({ world }) => `${world.nodes.get('a')?.records.length} records`, '2 records'),
  scenario('compaction replaces all commits by one checkpoint')
    .from('the README')
    .play(configure('SI'), committed('a', write('x', 'a1')), committed('b', write('y', 'b1')))
    .expect(compactedCount('store'), '3 records compact to 2'),
  scenario('a client fails, and the idle timeout lets vacuum continue')
    .from('PostgreSQL: a session that is idle in a transaction bloats every table')
    .play(configure('SI'), committed('b', write('x', 'b1')))
    .play(call('a', read('x'), write('x', 'a1')), turns('a', 1), { type: 'crash', node: 'a' })
    .play(committed('b', write('x', 'b2')), timer('expire a1'), timer('vacuum x'))
    .check(
      endsWith(
        'b [null], a info the client crashed, b [null]; record 3 Begin 3 Reply 7 Access 3 Commit 2 install 2 vacuum 1',
        '2: x1',
      ),
    ),
  scenario('a client crashes and restarts, and its transaction is aborted')
    .from('PostgreSQL: the transaction of a connection that breaks is rolled back')
    .play(configure('SI'), committed('b', write('x', 'b1')))
    .play(call('a', read('x'), write('x', 'a1')), turns('a', 2), reboot('a'))
    .play(committed('b', write('x', 'b2')))
    .settle()
    .check(
      endsWith(
        'b [null], a info the client crashed, b [null]; record 3 Begin 3 Reply 9 Access 4 Commit 2 install 2 Abort 1 vacuum 1',
        '2: x1',
      ),
    ),
];
