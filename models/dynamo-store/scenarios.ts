/** Scripted runs of a replicated store: what quorums guarantee, and what goes wrong without each part of the protocol. */
import {
  giveUp,
  lose,
  type Moves,
  overtakeIfSent,
  type RunCheck,
  type Scenario,
  scenario,
  textIs,
} from 'lockstep/model';
import {
  arrive,
  arriveAndFail,
  crash,
  duplicate,
  expectsRest,
  hear,
  make,
  replace,
  restart,
  settle,
  storeAt,
  summary,
  timer,
} from './moves.ts';
import { sentIn } from './operations.ts';
import { optionScenarios } from './option-scenarios.ts';
import { queryScenarios } from './query-scenarios.ts';
import { recordScenarios } from './record-scenarios.ts';
import { ringScenarios } from './ring-scenarios.ts';
import { type Call, get, neighbour, put } from './workload.ts';

const strong = { strong: true };
const dynamo = 'DeCandia et al. 2007, section';

/** Alice writes, and so far only n2 has it. */
const onlyAtN1 = [
  put('alice', 'new', strong),
  ...hear('alice', 'n1', 'n2'),
  ...make('alice', 'n2'),
];

/** This replica makes the version, no other answers, and a spare node keeps it for the first of them. */
const hinted = (call: Call, replica: string, before = (_: string): Moves => []): Moves => {
  const { node } = call;
  const hint = `Hint ${node} spare`;
  return [
    call,
    ...hear(node, replica),
    ...make(node, replica),
    timer(node, 'retry'),
    ...before(hint),
    ...arrive(hint, `Hinted spare ${node}`),
  ];
};

/** The first replica of each pair compares with the second one, and finds that they have the same. */
const comparing = (...pairs: readonly string[]): Moves =>
  pairs.flatMap((pair) => {
    const [one = '', other = ''] = pair.split(' ');
    return [timer(one, 'compare'), ...arrive(`Compare ${pair}`, `Equal ${other} ${one}`)];
  });

const expectsNoHint =
  (wanted: string): RunCheck =>
  (run) =>
    run.world.nodes.get('spare')?.timers.size === 0
      ? textIs(summary, wanted)(run)
      : 'the spare node keeps something';

export const scenarios: readonly Scenario[] = [
  scenario('Alice writes and Bob reads, with two of three replicas each')
    .from(`${dynamo} 4.5`)
    .play(put('alice', 'new', strong), hear('alice', 'n1', 'n2'), make('alice', 'n2'))
    .play(storeAt('alice', 'n1'), get('bob'), hear('bob', 'n3', 'n1'))
    .check((run) =>
      sentIn(run.world)
        .get('Store')
        ?.some((one) => one.source === 'alice' && one.dest === 'n2')
        ? 'n2 gets what it has made'
        : textIs(summary, 'alice put ok, bob get new')(run),
    ),
  scenario(
    'the new value, and then the old one: Bob waits until Carol cannot miss what he has read',
  )
    .from('Attiya, Bar-Noy and Dolev 1995: reads must write. Cassandra: blocking read repair')
    .play(onlyAtN1, get('bob', strong), hear('bob', 'n2', 'n3'))
    // He has seen the new value. If he returned it now, Carol could still read the old one.
    .play(get('carol', strong), hear('carol', 'n1', 'n3'), storeAt('bob', 'n1'))
    .play(get('carol', strong), hear('carol', 'n1', 'n3'), storeAt('carol', 'n3'))
    .expect(summary, 'alice put open, bob get new, carol get nothing, carol get new'),
  scenario('no replica has both writes that Carol finds, and she waits until two replicas do')
    .from('Attiya, Bar-Noy and Dolev 1995')
    .play(put('alice', 'a'), hear('alice', 'n1'), make('alice', 'n1'))
    .play(put('bob', 'b'), hear('bob', 'n2'), make('bob', 'n2'))
    .play(get('carol', strong), hear('carol', 'n1', 'n2'), storeAt('carol', 'n1', 'n2'))
    .expect(summary, 'alice put open, bob put open, carol get b + a'),
  scenario('weak reads do not wait, and Carol reads the old value after Bob has read the new one')
    .from('Lamport 1986: a regular register is less than an atomic one')
    .play(onlyAtN1, get('bob'), hear('bob', 'n2', 'n3'), get('carol'), hear('carol', 'n1', 'n3'))
    .expect(summary, 'alice put open, bob get new, carol get nothing'),
  scenario(
    'Bob reads the new value, sends it to the replica that lacks it, and Carol finds it there',
  )
    .from(`${dynamo} 5: read repair`)
    .play(onlyAtN1, get('bob'), hear('bob', 'n2', 'n3'), arrive('Store bob n3'))
    .play(get('carol'), hear('carol', 'n1', 'n3'))
    .expect(summary, 'alice put open, bob get new, carol get new'),
  scenario(
    'a sloppy quorum acknowledges a write, and Bob does not see it until the hint is handed off',
  )
    .from(`${dynamo} 4.6`)
    .play(put('alice', 'new'), hear('alice', 'n1'), make('alice', 'n1'))
    .play(timer('alice', 'retry'), arrive('Hint alice spare', 'Hinted spare alice'))
    .play(get('alice'), hear('alice', 'n1', 'n2'))
    .play(get('bob', strong), hear('bob', 'n2', 'n3'), settle, get('bob', strong), settle)
    .check(expectsRest('alice put ok, alice get new, bob get nothing, bob get new')),
  scenario('a strong write waits for the replicas themselves, and no hint counts')
    .from(`${dynamo} 4.6: a sloppy quorum need not overlap a read quorum`)
    .play(onlyAtN1, timer('alice', 'retry'), get('bob', strong), hear('bob', 'n1', 'n3'), settle)
    .check(expectsRest('alice put ok, bob get nothing')),
  scenario('the deleted item that comes back: n3 was down when it was deleted')
    .from('Cassandra: gc_grace_seconds, and the zombies of those who repair too late')
    .play(put('alice', 'old', strong), settle, crash('n3'))
    .play(put('alice', null, strong), hear('alice', 'n1', 'n2'), make('alice', 'n2'))
    .play(storeAt('alice', 'n1'), get('carol'), hear('carol', 'n1', 'n2'))
    // n1 and n2 find that they have the same. The tombstone must stay, because n3 has not seen it.
    .play(timer('n1', 'compare'), arrive('Compare n1 n2', 'Equal n2 n1'))
    .play(settle, get('bob', strong), settle)
    .check(expectsRest('alice put ok, alice put ok, carol get nothing, bob get nothing')),
  scenario('n3 gets two items at once that it has missed, fails, and still has both')
    .from(`${dynamo} 4.7`)
    .play(crash('n3'), put('alice', 'milk', strong), hear('alice', 'n1', 'n2'))
    .play(make('alice', 'n2'), storeAt('alice', 'n1'))
    .play(put('alice', 'eggs', { key: neighbour }), hear('alice', 'n1'), make('alice', 'n1'))
    .play(storeAt('alice', 'n2'), lose('Store alice n3'), lose('Store alice n3'))
    .play(settle, crash('n3'), restart('n3'), settle, get('bob'), settle)
    .check(expectsRest('alice put ok, alice put ok, bob get milk')),
  scenario('n1 and n2 have each missed something, and one exchange brings both up to date')
    .from(`${dynamo} 4.7`)
    .play(put('alice', 'milk'), hear('alice', 'n1'), make('alice', 'n1'))
    .play(put('bob', 'eggs'), hear('bob', 'n2'), make('bob', 'n2'))
    // The root, the nodes below it, and the leaf, in both directions.
    .play(timer('n1', 'compare'), arrive('Compare n1 n2', 'Compare n2 n1', 'Compare n1 n2'))
    .play(arrive('Leaf n2 n1', 'Leaf n1 n2'))
    .play(get('carol'), hear('carol', 'n2', 'n3'), get('carol'), hear('carol', 'n1', 'n3'))
    .expect(summary, 'alice put open, bob put open, carol get eggs + milk, carol get eggs + milk'),
  scenario('Alice gives up, and her write happens anyway')
    .from('Cassandra: a write that timed out has not failed')
    .play(put('alice', 'new'), hear('alice', 'n1'), giveUp('alice'))
    .play(get('bob'), hear('bob', 'n2', 'n3'), arrive('Write alice n1'))
    // Only n1 knows of it, and fails before it can replicate it.
    .play(crash('n1'), restart('n1'), settle, get('bob'), hear('bob', 'n2', 'n3'), settle)
    .check(expectsRest('alice put info, bob get nothing, bob get new')),
  scenario(
    'n2 learns last that all have seen its writes, and still sends its next one to the others',
  )
    .from('a replica that considers itself up to date, and no longer compares')
    .play(put('alice', 'one', strong), hear('alice', 'n2', 'n1'), make('alice', 'n1'))
    .play(storeAt('alice', 'n2', 'n3'), comparing('n2 n1', 'n2 n3', 'n2 n1', 'n2 n3'))
    .play(timer('n1', 'compare'), arrive('Compare n1 n3'), lose('Equal n3 n1'))
    .play(comparing('n3 n1', 'n3 n2', 'n1 n2', 'n1 n2', 'n1 n3'))
    // Only n2 knows of this write.
    .play(put('alice', 'two'), hear('alice', 'n2'), giveUp('alice'))
    .play(arrive('Write alice n2'), settle, get('bob'), hear('bob', 'n1', 'n3'), settle)
    .check(expectsRest('alice put ok, alice put info, bob get two + one')),
  scenario(
    'n1 has dropped the tombstone of a key when Bob writes the key again, and his value stays',
  )
    .from('one replica forgets a tombstone before the others do')
    .play(put('carol', null), hear('carol', 'n1'), make('carol', 'n1'))
    .play(storeAt('carol', 'n2', 'n3'), timer('n1', 'compare'))
    .play(arrive('Compare n1 n2', 'Equal n2 n1'), timer('n1', 'compare'))
    .play(arrive('Compare n1 n3', 'Equal n3 n1'))
    .play(put('bob', 'new'), hear('bob', 'n2'), make('bob', 'n2'), settle)
    .play(get('alice'), hear('alice', 'n2', 'n3'), settle)
    .check(expectsRest('carol put ok, bob put ok, alice get new')),
  scenario('Alice gives up a write, and it arrives after her next one, too late to count')
    .from('impl/lib/client/request-numbers.ts: one session for each client')
    .play(put('alice', 'milk'), hear('alice', 'n1'), giveUp('alice'))
    .play(put('alice', 'eggs', { key: neighbour }), hear('alice', 'n1'), make('alice', 'n1'))
    .play(arrive('Write alice n1'), settle, get('bob'), settle)
    .check(expectsRest('alice put info, alice put ok, bob get nothing')),
  scenario(
    'Carol deletes without having seen what Alice wrote before, and the deletion stays the newest',
  )
    .from('a tombstone that goes too early would let the older value through')
    .play(put('alice', 'old'), hear('alice', 'n1'), make('alice', 'n1'))
    .play(put('carol', null), hear('carol', 'n2'), make('carol', 'n2'), settle, get('bob'), settle)
    .check(expectsRest('alice put ok, carol put ok, bob get deleted + old')),
  scenario(
    'two carts: Alice and Bob write at the same time, and both carts stay until Carol merges them',
  )
    .from(`${dynamo} 4.4`)
    .play(put('alice', 'milk'), settle, get('alice'), settle, get('bob'), settle)
    .play(replace('alice', 'milk, bread'), settle, replace('bob', 'milk, eggs'), settle)
    .play(get('carol'), settle, replace('carol', 'milk, bread, eggs'), settle, get('bob'), settle)
    .check(
      expectsRest(
        'alice put ok, alice get milk, bob get milk, alice put ok, bob put ok, ' +
          'carol get milk, eggs + milk, bread, carol put ok, bob get milk, bread, eggs',
      ),
    ),
  scenario('a replica makes two versions for Alice, and Bob replaces the first one alone')
    .from('Preguica et al. 2010: a version vector of replicas cannot say this without dots')
    .play(put('alice', 'one'), hear('alice', 'n1'), make('alice', 'n1'), settle)
    .play(get('bob'), settle, put('alice', 'two'), hear('alice', 'n1'), make('alice', 'n1'))
    .play(settle, replace('bob', 'three'), settle, get('carol'), settle)
    .check(
      expectsRest('alice put ok, bob get one, alice put ok, bob put ok, carol get three + two'),
    ),
  scenario("Carol has replaced Alice's write, and Bob's older one does not take its place")
    .from('Lamport 1978: an order of writes must respect causality')
    // Alice and Bob have not seen each other.
    .play(put('alice', 'a', strong), put('bob', 'b', strong))
    .play(hear('alice', 'n1', 'n3'), hear('bob', 'n1', 'n2'))
    .play(make('alice', 'n3'), make('bob', 'n2'), storeAt('alice', 'n1'))
    // Carol has seen Alice's write. Before she has written, Alice sees both, and her own is the newer one.
    .play(put('carol', 'c', strong), hear('carol', 'n3', 'n1'), storeAt('bob', 'n3'))
    .play(get('alice', strong), hear('alice', 'n2', 'n3'), storeAt('alice', 'n2'))
    .play(make('carol', 'n1'), storeAt('carol', 'n3'))
    .play(get('bob', strong), hear('bob', 'n1', 'n3'), storeAt('bob', 'n1'))
    .expect(summary, 'alice put ok, bob put ok, carol put ok, alice get a + b, bob get c + b'),
  scenario('n2 has made fewer versions than n1, and what it makes later is newer anyway')
    .from(
      'Cassandra: the last writer by the clock loses writes that were acknowledged (Jepsen 2013)',
    )
    .play(
      ['one', 'two', 'three'].flatMap((value) => [
        put('alice', value, strong),
        ...hear('alice', 'n2', 'n1'),
        ...make('alice', 'n1'),
        ...storeAt('alice', 'n2'),
      ]),
    )
    .play(put('bob', 'four'), hear('bob', 'n2'), make('bob', 'n2'), storeAt('bob', 'n1'))
    .play(settle, get('carol'), settle)
    .check(
      expectsRest('alice put ok, alice put ok, alice put ok, bob put ok, carol get four + three'),
    ),
  scenario('n1 crashes as it makes a version, and has not acknowledged what it lost')
    .from('an answer that goes out before its record is durable')
    .play(put('alice', 'new', strong), hear('alice', 'n2', 'n1'))
    .play(arriveAndFail(1, 'Write alice n1'), restart('n1'), settle, get('bob', strong), settle)
    .check(expectsRest('alice put ok, bob get new')),
  scenario('n1 crashes as it stores a version, and has not acknowledged what it lost')
    .from('an acknowledgement from memory')
    .play(put('alice', 'new', strong), hear('alice', 'n1', 'n2'), make('alice', 'n2'))
    .play(arriveAndFail(1, 'Store alice n1'), restart('n1'))
    .play(get('bob', strong), hear('bob', 'n1', 'n3'), settle)
    .check(expectsRest('alice put ok, bob get new')),
  scenario('n1 gets a version twice, and writes it once')
    .from('each record begins another round of comparisons')
    .play(put('alice', 'new', strong), hear('alice', 'n1', 'n2'), make('alice', 'n2'))
    .play(duplicate('Store alice n1'), storeAt('alice', 'n1'), arrive('Store alice n1'))
    .check(({ world }) =>
      world.nodes.get('n1')?.records.length === 1 ? undefined : 'n1 has written it twice',
    ),
  scenario('the spare node crashes as it stores a hint, and has not acknowledged what it lost')
    .from(`${dynamo} 4.6: hints are kept on disk`)
    .play(put('alice', 'new'), hear('alice', 'n1'), make('alice', 'n1'))
    .play(timer('alice', 'retry'), arriveAndFail(1, 'Hint alice spare'), overtakeIfSent('Hinted'))
    .expect(summary, 'alice put open'),
  scenario('a duplicate of a write arrives late, and makes no second version')
    .from('a retry without a number: the old value comes back after a later write')
    .play(put('alice', 'one', strong), hear('alice', 'n2', 'n1'), duplicate('Write alice n1'))
    .play(make('alice', 'n1'), storeAt('alice', 'n2'))
    .play(put('bob', 'two', strong), hear('bob', 'n1', 'n2'), make('bob', 'n2'))
    .play(storeAt('bob', 'n1'), arrive('Write alice n1'), settle, get('carol', strong), settle)
    .check(expectsRest('alice put ok, bob put ok, carol get two')),
  scenario('the spare node fails with hints for n1, and hands all of them off when it is back')
    .from(`${dynamo} 4.6: hints are kept on disk`)
    .play(hinted(put('alice', 'a'), 'n2'), hinted(put('bob', 'b'), 'n3'))
    .play(hinted(put('carol', 'c', { key: 'other' }), 'n2'))
    .play(crash('spare'), restart('spare'), timer('spare', 'hand off'))
    .play(arrive('Store spare n1', 'Stored n1 spare'), timer('spare', 'hand off'))
    .play(arrive('Store spare n1'), arrive('Stored n1 spare'), crash('spare'), restart('spare'))
    .play(get('bob'), hear('bob', 'n1', 'n2'))
    .play(get('carol', { key: 'other' }), hear('carol', 'n1', 'n3'))
    .check(expectsNoHint('alice put ok, bob put ok, carol put ok, bob get b + a, carol get c')),
  scenario('n1 acknowledges one hint while the spare node gets another one for it, and both arrive')
    .from(`${dynamo} 4.6: a hint goes when its replica has it`)
    .play(hinted(put('alice', 'a'), 'n2'), timer('spare', 'hand off'))
    .play(arrive('Store spare n1'), hinted(put('bob', 'b'), 'n3', duplicate))
    // This is about Alice's write alone.
    .play(arrive('Stored n1 spare'), timer('spare', 'hand off'), lose('Store spare n1'))
    .play(timer('spare', 'hand off'))
    .play(arrive('Store spare n1', 'Stored n1 spare'), arrive('Hint bob spare'))
    .play(get('carol'), hear('carol', 'n1', 'n2'))
    .check(expectsNoHint('alice put ok, bob put ok, carol get b + a')),
  scenario('a second hint does not postpone the handoff of the first')
    .from(`${dynamo} 4.6: under load, a timer that is restarted never fires`)
    .play(hinted(put('alice', 'a'), 'n2'), hinted(put('bob', 'b'), 'n3'))
    .expect(({ steps }) => {
      const effects = steps.flatMap((step) => (step.node === 'spare' ? step.effects : []));
      return `${effects.filter(({ kind }) => kind === 'setTimer').length} timer set`;
    }, '1 timer set'),
  scenario('n2 and n3 confirm that they have the same as n1, but n1 has changed since')
    .from('a stale reply: the floor would cover writes that the others have not seen')
    .play(put('alice', 'one', strong), hear('alice', 'n2', 'n1'), make('alice', 'n1'))
    .play(storeAt('alice', 'n2', 'n3'), timer('n1', 'compare'), arrive('Compare n1 n2'))
    .play(timer('n1', 'compare'), arrive('Compare n1 n3'))
    .play(put('alice', 'two', strong), hear('alice', 'n2', 'n1'), make('alice', 'n1'))
    .play(arrive('Equal n2 n1', 'Equal n3 n1'), timer('n1', 'compare'))
    .play(arrive('Compare n1 n2'), get('bob', strong), hear('bob', 'n2', 'n3'))
    .expect(summary, 'alice put ok, alice put open, bob get one'),
  scenario(
    'Carol dies as she asks, and late replies are not mistaken for those to her next request',
  )
    .from('impl/lib/client/request-numbers.ts: a number is on disk before it is used')
    .play({ ...get('carol', strong), crashAfter: 3 }, arrive('Read carol n1', 'Read carol n2'))
    .play(restart('carol'), put('alice', 'new', strong), hear('alice', 'n1', 'n2'))
    .play(make('alice', 'n2'), storeAt('alice', 'n1'), get('carol', strong))
    .play(arrive('Known n1 carol', 'Known n2 carol'), hear('carol', 'n1', 'n2'))
    .expect(summary, 'carol get info, alice put ok, carol get new'),
  scenario('a restarted client does not reuse the number of an old write')
    .from(
      'impl/lib/client/request-numbers.ts: a write that was never executed would be acknowledged',
    )
    .play(['one', 'two', 'three'].flatMap((value) => [put('alice', value, strong), settle]))
    .play(crash('alice'), restart('alice'), put('alice', 'four', strong), settle)
    .play(get('bob'), settle)
    .check(expectsRest('alice put ok, alice put ok, alice put ok, alice put ok, bob get four')),
  ...queryScenarios,
  ...ringScenarios,
  ...optionScenarios,
  ...recordScenarios,
];
