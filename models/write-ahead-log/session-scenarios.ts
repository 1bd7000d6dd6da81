/**
 * Scenarios of the exchange between clients and the store. The specification has no messages, so the clients' results are compared
 * with the values of the pages.
 */
import { type RunCheck, type Scenario, scenario } from 'lockstep/model';
import { storeName } from '../../impl/write-ahead-log/store-program.ts';
import { expecting, outcomes, summaryOf } from './checks.ts';
import {
  boot,
  commit,
  committing,
  crash,
  deliver,
  drop,
  duplicate,
  giveUp,
  hear,
  put,
  read,
  ready,
  restart,
  sync,
  timer,
  write,
} from './moves.ts';

const exactlyOnce = 'sessions with numbers: Gray and Reuter 1992, section 10.3';

/** An input of an embedded transaction. */
const own = (input: unknown) => ({ type: 'input', node: storeName, input }) as const;
const update = (tx: string, page: string) => own({ type: 'update', tx, page, value: tx });
const embeddedCommit = (tx: string) => [
  update(tx, 'p'),
  update(tx, 'q'),
  update(tx, 'r'),
  own({ type: 'commit', tx }),
];
/** The client has requested the commit of two puts, and a crash has lost them. */
const interrupted = (client: string, ...pages: readonly [string, string]) => [
  ...committing(client, ...pages).slice(0, -1),
  drop('Commit', client, storeName),
  crash(),
  restart,
  ...boot,
];
const recovering = 'Liskov and Cowling 2012: a client that recovers continues with larger numbers';
const reboot = (client: string) =>
  [
    { type: 'crash', node: client },
    { type: 'restart', node: client },
  ] as const;
const refusing =
  ({ input }: ReturnType<typeof own>): RunCheck =>
  ({ world: { nodes, protocol } }) => {
    const step = protocol.program(storeName).input?.(nodes.get(storeName)?.state, input);
    return step === undefined ? undefined : `it takes ${JSON.stringify(input)}`;
  };

/** The store undoes the one put of this transaction, and ends it. These timers run only if it is being rolled back. */
const rollsBack = (tx: string) => [timer(`undo ${tx}`), timer(`undo ${tx}`)];

export const sessionScenarios: readonly Scenario[] = [
  scenario('a long transaction fills the log, and is rolled back and tried again')
    .from('long transactions: Informix rolls them back at a high-water mark of the log, LTXHWM')
    .play(ready, write('a', { p: 'a1' }), put('a'), drop('Commit', 'a', storeName))
    .play(write('b', { q: 'b1', r: 'b1' }), put('b'), put('b'), commit('b'), sync)
    .play(hear('b'), write('b', { r: 'b2' }), put('b'), commit('b'), sync, hear('b'))
    .play(write('b', { r: 'b3' }), put('b'), commit('b'), sync, hear('b'))
    // 8 of 12 frames are written, and 2 are kept for the end of the first one.
    .play(write('b', { r: 'b4' }), write('c', { q: 'c1' }))
    .settle()
    .play(read('c', 'p', 'q', 'r'))
    .settle()
    .check(
      expecting(
        outcomes,
        'a null, b null, b null, b null, b null, c null, c {"p":"a1","q":"c1","r":"b4"}',
      ),
    ),
  scenario('a log is used to its last frame')
    .from('group commit and the space of a log: Gray and Reuter 1992, chapter 9')
    .play(ready, write('b', { q: 'b1', r: 'b1' }), put('b'), put('b'), commit('b'))
    .play(sync, hear('b'), write('b', { r: 'b2' }), put('b'), commit('b'), sync)
    // With the third commit these are 7 frames; the other one needs at most 5.
    .play(hear('b'), write('b', { r: 'b3' }), put('b'), commit('b'))
    .play(write('a', { p: 'a1', q: 'a1' }), put('a'), put('a'))
    .settle()
    .check(expecting(outcomes, 'b null, b null, b null, a null')),
  scenario('a store that is still opening answers no request')
    .from('Rebello et al. 2020: what is read after a failed fsync is in the page cache alone')
    .play(ready, committing('a', 'p'), crash({ writes: 'cache' }), restart)
    .play(timer('retry', 'a'), commit('a'), read('b', 'p'), deliver('Read', 'b', storeName))
    .play(crash(), restart)
    .settle()
    .play(read('c', 'p'))
    .settle()
    .check(expecting(outcomes, 'a null, b fail locked, c {"p":"a1"}')),
  scenario('a crash takes half a transaction, and the rest does not commit')
    .from(exactlyOnce)
    .play(ready, write('a', { p: 'a1', q: 'a1' }), put('a'), crash(), restart, boot)
    .play(put('a'), commit('a'))
    .settle()
    .play(read('c', 'p', 'q'))
    .settle()
    .check(expecting(outcomes, 'a null, c {"p":"a1","q":"a1"}')),
  scenario('a client that asked for a commit never calls it failed')
    .from(exactlyOnce)
    .play(ready, write('a', { p: 'a1' }), duplicate('Put', 'a', storeName), put('a'))
    .play(duplicate('Commit', 'a', storeName), crash(), restart, boot)
    .play(write('b', { p: 'b1' }), put('b'), commit('a'), hear('a'), put('a'))
    // What was in flight before the crash may yet commit it.
    .play(commit('b'), sync, hear('b'), deliver('Put', 'a', storeName), commit('a'), sync)
    .play(read('c', 'p'))
    .settle()
    .check(expecting(outcomes, 'a null, b null, c {"p":"a1"}')),
  scenario("two clients want each other's locks, and neither waits forever")
    .from('no hold and wait: Coffman, Elphick and Shoshani, System Deadlocks, 1971')
    .play(ready, interrupted('a', 'p', 'q'), interrupted('b', 'q', 'r'))
    .play(
      interrupted('c', 'r', 'p'),
      ['a', 'b', 'c'].map((name) => timer('retry', name)),
    )
    .settle()
    .check(expecting(outcomes, 'a null, b null, c null')),
  scenario('a client gives up, and its next transaction ends the old one')
    .from(exactlyOnce)
    .play(ready, write('a', { p: 'a1' }), put('a'), drop('Commit', 'a', storeName))
    .play(giveUp('a'), write('a', { q: 'a2' }))
    .settle()
    .play(write('b', { p: 'b1' }))
    .settle()
    .check(expecting(outcomes, 'a info no answer, a null, b null')),
  scenario('a late write starts a transaction, and it is rolled back')
    .from('half-open connections: RFC 793, section 3.4')
    .play(ready, write('a', { p: 'a1' }), duplicate('Put', 'a', storeName), put('a'))
    .play(drop('Commit', 'a', storeName), crash(), giveUp('a'), restart)
    .settle()
    .play(write('b', { p: 'b1' }))
    .settle()
    .check(expecting(outcomes, 'a info no answer, b null')),
  scenario('an abort is lost, and the idle timeout releases the locks')
    .from('PostgreSQL: idle_in_transaction_session_timeout')
    .play(ready, write('a', { p: 'a1', q: 'a1' }), put('a'), drop('Put', 'a', storeName))
    .play(giveUp('a'), drop('Abort', 'a', storeName))
    .settle()
    .play(write('b', { p: 'b1' }))
    .settle()
    .check(expecting(outcomes, 'a fail given up, b null')),
  scenario('a duplicate reply is processed once')
    .from("the Sorcerer's Apprentice Syndrome of TFTP: RFC 1123, section 4.2.3.1")
    .play(ready, write('a', { p: 'a1', q: 'a1' }), deliver('Put', 'a', storeName))
    .play(duplicate('Reply', storeName, 'a'), hear('a'), hear('a'))
    .settle()
    .check(expecting(summaryOf, 'write 9 sync 9 rename 2 Put 2 Reply 3 Commit 1; a null')),
  scenario('a client gives up before the commit, and leaves no lock')
    .from(exactlyOnce)
    .play(ready, write('a', { p: 'a1' }))
    .settle()
    .play(write('a', { p: 'a2', q: 'a2' }), put('a'), giveUp('a'))
    .settle()
    .play(read('a', 'p'), giveUp('a'), write('b', { p: 'b1' }))
    .settle()
    .check(expecting(outcomes, 'a null, a fail given up, a fail given up, b null')),
  scenario('a client waits until its own transaction, interrupted by a crash, is rolled back')
    .from(exactlyOnce)
    .play(ready, write('a', { p: 'a1', q: 'a1' }), put('a'), sync, crash(), restart)
    .play(boot, deliver('Put', 'a', storeName))
    .settle()
    .check(expecting(outcomes, 'a null')),
  scenario("a late request does not disturb its client's next transaction")
    .from(exactlyOnce)
    .play(ready, write('a', { p: 'a1' }), put('a'), duplicate('Commit', 'a', storeName))
    .play(crash(), giveUp('a'), restart, boot, write('a', { q: 'a2' }), put('a'))
    .play(deliver('Commit', 'a', storeName, 1), deliver('Commit', 'a', storeName, 2), sync)
    .play(hear('a'), deliver('Commit', 'a', storeName, 1))
    .check(
      expecting(
        summaryOf,
        'write 9 sync 9 rename 2 Put 2 Reply 3 Commit 2; a info no answer, a null',
      ),
    ),
  scenario('a restarted client gets no acknowledgement for a commit from before its crash')
    .from(recovering)
    .play(ready, write('a', { p: 'a1' }))
    .settle()
    .play(reboot('a'), write('a', { p: 'a2' }))
    .settle()
    .play(read('b', 'p'))
    .settle()
    .check(expecting(outcomes, 'a null, a null, b {"p":"a2"}')),
  scenario('a client crashes and restarts, and its transaction is rolled back')
    .from('PostgreSQL: the transaction of a connection that breaks is rolled back')
    .play(ready, write('a', { p: 'a1' }), put('a'), drop('Commit', 'a', storeName))
    .play(reboot('a'), drop('AbortOld', 'a', storeName), timer('abort', 'a'))
    .play(read('a', 'q'))
    .settle()
    .play(write('b', { p: 'b1' }))
    .settle()
    .check(
      expecting(
        summaryOf,
        'write 12 sync 13 rename 3 Put 2 Reply 5 Commit 2 AbortOld 3 Read 1; a info the client crashed, a {"q":null}, b null',
      ),
    ),
  scenario('an old answer arrives late, and the rollback happens anyway')
    .from(exactlyOnce)
    .play(ready, write('a', { q: 'a1' }))
    .settle()
    .play(reboot('a'), deliver('AbortOld', 'a', storeName), write('a', { p: 'a2' }))
    .play(deliver('Put', 'a', storeName), deliver('Reply', storeName, 'a', 2))
    .play(drop('Commit', 'a', storeName), reboot('a'), drop('AbortOld', 'a', storeName))
    .play(deliver('Reply', storeName, 'a', 1))
    .settle()
    .play(write('b', { p: 'b1' }))
    .settle()
    .check(expecting(outcomes, 'a null, a info the client crashed, b null')),
  scenario('a client that waits for nothing cannot give up')
    .from(exactlyOnce)
    .play(ready, write('a', { p: 'a1' }))
    .check(({ world: { nodes, protocol } }) => {
      const [a, b] = ['a', 'b'].map((client) => protocol.program(client));
      const second = a?.call?.(nodes.get('a')?.state, { type: 'read', pages: ['p'] });
      if (second !== undefined) return 'it does two things at once';
      const given = b?.input?.(nodes.get('b')?.state, { type: 'give up' });
      return given === undefined ? undefined : 'it gives up without an open operation';
    }),
  scenario('a transaction without writes ends at once')
    .from('PostgreSQL: a transaction that has changed nothing gets no number, and no commit record')
    .play(ready, write('a', {}))
    .check(expecting(outcomes, 'a null')),
  scenario('a committed transaction is not done again')
    .from(exactlyOnce)
    .play(ready, committing('a', 'p'), sync)
    .check(refusing(update('a1', 'q'))),
  scenario("a program in the store's process aborts, and its page is restored at once")
    .from('Mohan et al. 1992, section 1.2: rollback')
    .play(
      ready,
      update('a1', 'p'),
      own({ type: 'abort', tx: 'a1' }),
      timer('undo a1'),
      timer('undo a1'),
    )
    .play(read('b', 'p'), deliver('Read', 'b', storeName), hear('b'))
    .check(expecting(outcomes, 'b {"p":null}')),
  scenario('a client changes its own page twice')
    .from('locks that their holder may ask for again: Gray and Reuter 1992, chapter 8')
    .play(ready, update('a1', 'p'))
    .check((run) => {
      const again = own({ type: 'update', tx: 'a1', page: 'p', value: 'again' });
      return refusing(again)(run) === undefined ? 'it is refused' : undefined;
    }),
  scenario('a full log takes no more writes')
    .from('SQL Server, error 9002: the transaction log is full')
    .play(ready, embeddedCommit('a1'), sync, embeddedCommit('a2'), sync, sync, update('a3', 'p'))
    // 9 of 12 frames are written. A second update and the rollback of both would take 4 more.
    .check(refusing(update('a3', 'q'))),
  scenario('a value that is one byte too long for a frame is refused')
    .from('an update record holds the old value and the new one, and both must fit')
    .play(ready, write('a', { p: 'x'.repeat(11) }))
    .settle()
    .check(expecting(outcomes, 'a fail a value has at most 10 bytes')),
  scenario('a put overtaken by its abort is rolled back without the idle timeout')
    .from('half-open connections: RFC 793, section 3.4')
    .play(ready, write('a', { p: 'a1' }), giveUp('a'), deliver('Abort', 'a', storeName), put('a'))
    .play(deliver('Abort', 'a', storeName), rollsBack('a1'), write('b', { p: 'b1' }), put('b'))
    .settle()
    .check(expecting(outcomes, 'a fail given up, b null')),
  scenario("a client's next transaction rolls back its old one without the idle timeout")
    .from(exactlyOnce)
    .play(ready, write('a', { p: 'a1' }), put('a'), drop('Commit', 'a', storeName), giveUp('a'))
    .play(write('a', { q: 'a2' }), deliver('Put', 'a', storeName), rollsBack('a1'))
    .settle()
    .check(expecting(outcomes, 'a info no answer, a null')),
  scenario(
    'a put that finds the log full rolls back the oldest transaction without the idle timeout',
  )
    .from('long transactions: Informix rolls them back at a high-water mark of the log, LTXHWM')
    .play(ready, write('a', { p: 'a1' }), put('a'), drop('Commit', 'a', storeName))
    .play(committing('b', 'q', 'r'), sync, hear('b'))
    .play(write('b', { r: 'b2' }), put('b'), commit('b'), sync, hear('b'))
    .play(write('b', { r: 'b3' }), put('b'), commit('b'), sync, hear('b'))
    .play(write('b', { r: 'b4' }), deliver('Put', 'b', storeName), rollsBack('a1'))
    .check(expecting(outcomes, 'a waits, b null, b null, b null, b waits')),
  scenario('the answer to an earlier restart does not stop the rollback request of a later one')
    .from(recovering)
    .play(ready, committing('a', 'q'), sync, hear('a'), reboot('a'))
    .play(deliver('AbortOld', 'a', storeName), read('a', 'p'), reboot('a'))
    .play(deliver('Reply', storeName, 'a', 1), timer('abort', 'a'))
    .check(expecting(outcomes, 'a null, a info the client crashed')),
  scenario('a client that has used several blocks of numbers reuses none after a restart')
    .from(recovering)
    .play(
      ready,
      ['a1', 'a2'].flatMap((p) => [write('a', { p }), 'settle' as const]),
    )
    .play(reboot('a'), write('a', { p: 'a3' }))
    .settle()
    .play(read('b', 'p'))
    .settle()
    .check(expecting(outcomes, 'a null, a null, a null, b {"p":"a3"}')),
];
