/** The famous failures that locks prevent, and what they cost: waits, deadlocks, and locks whose holder has vanished. */
import {
  arrive,
  arriveAndDie,
  lose,
  type Outcome,
  type RunCheck,
  type Scenario,
  scenario,
} from 'lockstep/model';
import type { Store } from '../../impl/two-phase-locking/store.ts';
import {
  append,
  call,
  giveUp,
  read,
  reboot,
  restart,
  scan,
  timer,
  turns,
  write,
} from '../lib/transactions/moves.ts';
import { endsWith } from './checks.ts';
import { optionScenarios } from './option-scenarios.ts';

/** The last operation ends like this: and then the store holds this value of x. */
function ending(type: Outcome['type'], x?: string): RunCheck {
  return ({ world: { history, nodes } }) => {
    const { outcome } = history.at(-1) ?? {};
    if (outcome?.type !== type) return `its client receives ${JSON.stringify(outcome)}`;
    const found = (nodes.get('store')?.state as Store | undefined)?.data.get('x');
    return found === x ? undefined : `x is ${found}`;
  };
}

const clients: readonly Scenario[] = [
  scenario('a client gives up while its commit is in flight, and its outcome is not a failure')
    .from('a commit without an answer may still happen')
    .play(call('a', write('x', 'a1')), turns('a', 2), giveUp('a'))
    .settle()
    .check(ending('info', 'a1')),
  scenario('a transaction times out twice, and its client gives up')
    .from('a client that would try forever')
    .play(call('a', write('x', 'a1')), turns('a', 1), timer('expire a1'), turns('a', 2))
    .play(timer('expire a2'), turns('a', 1))
    .check(ending('fail')),
  scenario('a client crashes, and its next transaction has a number that it has not used')
    .from('impl/lib/client/request-numbers.ts: the store refuses a number that is used twice')
    .play(
      ['1', '2', '3', '4'].flatMap((value) => [call('a', write('x', value)), 'settle' as const]),
    )
    .play(reboot('a'), call('a', write('x', '5')))
    .settle()
    .check(ending('ok', '5')),
];

export const scenarios: readonly Scenario[] = [
  ...clients,
  scenario('write skew: two doctors go off call')
    .from('Berenson et al. 1995, A5B; Cahill et al. 2008: doctors on call')
    .play(call('a', read('x'), read('y'), write('x', 'off')), turns('a', 3))
    .play(call('b', read('x'), read('y'), write('y', 'off')), turns('b', 3))
    // a waits for b, and b would wait for a: it begins again, and sees that a has left.
    .play(turns('a', 1), turns('b', 1))
    .settle()
    .check(
      endsWith(
        'a [null,null,null], b ["off",null,null]; Begin 3 Reply 14 expire 11 Access 9 Commit 2 record 2',
        'x=off y=off',
      ),
    ),
  scenario('two readers both want to write: a deadlock')
    .from('Gray and Reuter 1992: lock conversions deadlock')
    .play(call('a', read('x'), write('x', 'a1')), turns('a', 2))
    .play(call('b', read('x'), write('x', 'b1')), turns('b', 2), turns('a', 1), turns('b', 1))
    .settle()
    .check(
      endsWith(
        'a [null,null], b ["a1",null]; Begin 3 Reply 11 expire 8 Access 6 Commit 2 record 2',
        'x=b1',
      ),
    ),
  scenario('asking to write at once avoids the deadlock')
    .from('Gray and Reuter 1992: update locks; SELECT ... FOR UPDATE')
    .play(call('a', append('x', 'a1')), call('b', append('x', 'b1')), turns('a', 2), turns('b', 2))
    .settle()
    .check(
      endsWith(
        'a [null], b [null]; Begin 2 Reply 6 expire 4 Access 2 Commit 2 record 2',
        'x=a1,b1',
      ),
    ),
  scenario('a phantom: two bookings for one free week')
    .from('Eswaran et al. 1976: locks on what does not exist')
    .play(call('a', scan('x', 'zz'), write('y', 'a1')), turns('a', 2))
    .play(call('b', scan('x', 'zz'), write('z', 'b1')), turns('b', 2))
    .play(call('c', write('z', 'c1')), turns('c', 2), turns('a', 1), turns('b', 1))
    .settle()
    .check(
      endsWith(
        'a [{},null], b [{"y":"a1","z":"c1"},null], c [null]; Begin 4 Reply 14 expire 10 Access 7 Commit 3 record 3',
        'y=a1 z=b1',
      ),
    ),
  scenario('readers queue behind a waiting writer')
    .from('Gray and Reuter 1992: first come, first served')
    .play(call('a', read('x'), write('y', 'a1')), turns('a', 2))
    .play(call('b', write('x', 'b1')), turns('b', 2))
    .play(call('c', read('x'), read('y')), turns('c', 2), call('r', read('x')), turns('r', 2))
    .play(turns('a', 2), turns('b', 2))
    .check(
      endsWith(
        'a [null,null], b [null], c waits, r waits; Begin 4 Reply 11 expire 9 Access 5 Commit 2 record 2',
        'x=b1 y=a1; c1 read x; r1 read x; expire c1; expire r1',
      ),
    ),
  scenario('a client vanishes with its locks')
    .from('PostgreSQL: idle_in_transaction_session_timeout')
    .play(call('a', write('x', 'a1'), write('y', 'a1')), turns('a', 2))
    .play(call('b', read('x'), read('y')), turns('b', 2), { type: 'crash', node: 'a' } as const)
    .play(timer('expire a1'), turns('b', 3))
    .check(
      endsWith(
        'a info the client crashed, b [null,null]; Begin 2 Reply 6 expire 5 Access 4 Commit 1',
        '',
      ),
    ),
  scenario('the store crashes before it can confirm a commit')
    .from('Gray and Reuter 1992, section 10.3')
    .play(call('a', write('x', 'a1')), turns('a', 2), call('b', read('x')), turns('b', 2))
    .play(arriveAndDie('Commit'), restart)
    .settle()
    .check(
      endsWith('a [null], b ["a1"]; Begin 3 Reply 8 expire 5 Access 4 Commit 3 record 1', 'x=a1'),
    ),
  scenario('a restarted client releases its old locks')
    .from('PostgreSQL: the transaction of a connection that breaks is rolled back')
    .play(call('a', write('x', 'a1'), write('y', 'a1')), turns('a', 2))
    .play(call('b', read('x')), turns('b', 2), reboot('a'), turns('a', 2), turns('b', 2))
    .check(
      endsWith(
        'a info the client crashed, b [null]; Begin 2 Reply 6 expire 5 Access 3 Abort 1 Commit 1',
        '',
      ),
    ),
  scenario('a new transaction ends the old one of its session')
    .from('Liskov and Cowling 2012: a client that recovers continues with larger numbers')
    .play(call('a', write('x', 'a1'), write('y', 'a1')), turns('a', 2), call('b', read('x')))
    .play(turns('b', 2))
    .play(reboot('a'), lose('Abort'), call('a', read('y')), turns('a', 2), turns('b', 2))
    .check(
      endsWith(
        'a info the client crashed, b [null], a waits; Begin 3 Reply 6 expire 5 Access 3 Abort 1 Commit 1',
        '',
      ),
    ),
  scenario('a transaction reads its own writes, and no other one does')
    .from('Adya 1999, section 4.2: reads see the own writes')
    .play(call('b', write('y', 'b1')))
    .settle()
    .play(
      call(
        'a',
        write('x', 'a1'),
        read('x'),
        scan('x', 'zz'),
        scan('x', 'y'),
        write('x', 'a2'),
        read('x'),
      ),
    )
    .play(turns('a', 2), call('c', read('x')))
    .settle()
    .check(
      endsWith(
        'b [null], a [null,"a1",{"x":"a1","y":"b1"},{"x":"a1"},null,"a2"], c ["a2"]; Begin 3 Reply 14 expire 11 Access 8 Commit 3 record 2',
        'x=a2 y=b1',
      ),
    ),
  scenario('every request arrives twice')
    .from('a table of locks that grows with every read')
    .play(
      call(
        'a',
        read('y'),
        read('y'),
        write('x', 'a1'),
        write('x', 'a2'),
        scan('x', 'z'),
        scan('x', 'z'),
      ),
    )
    .play(Array.from({ length: 7 }, () => [timer('retry', 'a'), ...turns('a', 2)]).flat())
    // The range ends before z.
    .play(call('c', write('z', 'c1')), turns('c', 3))
    .check(
      endsWith(
        'a waits, c [null]; Begin 3 Reply 17 expire 9 Access 13 Commit 2 record 1',
        'z=c1; a1 read y, write x, read x..z; expire a1',
      ),
    ),
  scenario('a waiting client gives up, and the queue moves on')
    .from('a queue in which each transaction waits for the one before')
    .play(call('a', read('x'), write('y', 'a1')), turns('a', 2))
    .play(call('c', read('z'), write('x', 'c1')), turns('c', 3))
    .play(call('b', read('x')), turns('b', 2), giveUp('c'), turns('c', 1), turns('b', 2))
    .check(
      endsWith(
        'a waits, c fail given up, b [null]; Begin 3 Reply 7 expire 6 Access 5 Abort 1 Commit 1',
        'a1 read x; expire a1',
      ),
    ),
  scenario('a transaction expires before its client learns that it has begun')
    .from('a client whose first answer is lost, and who is slow to ask again')
    .play([call('a', write('x', 'a1')), arrive('Begin'), lose('Reply'), timer('expire a1')].flat())
    .play(timer('retry', 'a'))
    .settle()
    .check(endsWith('a [null]; Begin 3 Reply 5 expire 3 Access 1 Commit 1 record 1', 'x=a1')),
  scenario('a wider scan queues like any other request')
    .from('Gray and Reuter 1992: first come, first served')
    .play(call('a', read('x'), scan('x', 'zz')), turns('a', 2))
    .play(call('b', read('y'), write('z', 'b1')), turns('b', 2))
    .play(call('c', write('y', 'c1')), turns('c', 2), turns('a', 1))
    .check(
      endsWith(
        'a waits, b waits, c waits; Begin 3 Reply 5 expire 5 Access 5',
        'a1 read x; b1 read y; c1 waits to write y; a1 waits to read x..zz; expire b1',
      ),
    ),
  ...optionScenarios,
];
