/** Scenarios of the register store: the guarantees of Paxos, and the results of retried requests. */
import { type Moves, type Scenario, scenario, textIs } from 'lockstep/model';
import type { Acceptor } from '../../impl/paxos/acceptor.ts';
import type { Client } from '../../impl/paxos/client.ts';
import {
  accept,
  begin,
  cas,
  complete,
  completeAfterRefusal,
  copyAll,
  crash,
  deliverReplies,
  deliverRequests,
  get,
  loseAll,
  loseDisk,
  prepare,
  put,
  registersOf,
  removeAll,
  restart,
  retry,
  summary,
} from './moves.ts';

const simple = 'Lamport, Paxos Made Simple, 2001, section 2.2';
const rystsov = 'Rystsov, CASPaxos, 2018';

/** One acceptor accepts Alice's compare-and-set, and its reply is lost. Bob's quorum includes that acceptor. */
const adopted = (key?: string): Moves => [
  cas('alice', null, 'a', key),
  ...prepare('alice', 'a1', 'a2'),
  deliverRequests('alice', 'Accept', 'a1'),
  loseAll,
  ...complete(get('bob', key), 'a1', 'a3'),
];

/** This many reads of Bob. */
const reads = (count: number, key: string): Moves =>
  Array.from({ length: count }, () => complete(get('bob', key), 'a1', 'a3')).flat();

const all = ['a1', 'a2', 'a3'];

/** All acceptors accept the deletion, and remove the register. */
const erase = (client: string): Moves => [...complete(put(client, null), ...all), removeAll];

const reboot = ['a1', 'a2'].flatMap((acceptor) => [crash(acceptor), restart(acceptor)]);

/** A ballot that is far too low. */
const refusedRetry = (client: string): Moves => [
  retry(client),
  deliverRequests(client, 'Prepare', 'a3'),
  deliverReplies(client, 'Refused', 'a3'),
];

const other = 'y';

export const scenarios: readonly Scenario[] = [
  scenario("Alice writes, Bob's compare-and-set takes place, and Carol's comes too late")
    .from(rystsov)
    .play(begin, complete(put('alice', 'a'), 'a1', 'a2'))
    .play(complete(cas('bob', 'a', 'b'), 'a2', 'a3'), complete(cas('carol', 'a', 'c'), 'a1', 'a3'))
    .check((run) => {
      const sent = run.steps.flatMap(({ effects }) =>
        effects.filter(({ kind }) => kind === 'send'),
      );
      // For each request, two round trips: three messages out, and two answers.
      return sent.length === 3 * (3 + 2 + 3 + 2)
        ? textIs(summary, 'alice put null, bob cas true, carol cas false')(run)
        : `it took ${sent.length} messages`;
    }),
  scenario("Alice's value is chosen, and Bob's proposal takes it over, though he wants another one")
    .from(`${simple}: the value of the highest-numbered proposal that is reported`)
    .play(begin, cas('bob', null, 'b'), complete(cas('alice', null, 'a'), 'a1', 'a2'))
    .play(loseAll, retry('bob'), prepare('bob', 'a2', 'a3'), accept('bob', 'a2', 'a3'))
    .play(completeAfterRefusal(get('carol'), 'a3', 'a1'))
    .expect(summary, 'bob cas false, alice cas true, carol get a'),
  scenario(
    'an acceptor loses its disk and restarts with amnesia: it stays silent, and nothing is lost',
  )
    .from('Chandra, Griesemer and Redstone, Paxos Made Live, 2007, section 5.1: disk corruption')
    .play(begin, complete(cas('alice', null, 'a'), 'a1', 'a2'))
    .play(loseAll, loseDisk('a2'), restart('a2'), cas('bob', null, 'b'))
    // The other two know nothing of Alice's value.
    .play(deliverRequests('bob', 'Prepare', 'a2', 'a3'), deliverReplies('bob', 'Promise', 'a3'))
    .settle()
    .expect(summary, 'alice cas true, bob cas false'),
  scenario('Alice and Bob duel, until one of them proceeds alone')
    .from('Lamport, Paxos Made Simple, 2001, section 2.4: two proposers without progress')
    .play(begin, put('alice', 'a'), prepare('alice', 'a1', 'a2'))
    .play(put('bob', 'b'), prepare('bob', 'a1', 'a2'))
    .play(
      deliverRequests('alice', 'Accept', 'a1', 'a2'),
      deliverReplies('alice', 'Refused', 'a1', 'a2'),
    )
    .play(retry('alice'), prepare('alice', 'a1', 'a2'))
    .play(
      deliverRequests('bob', 'Accept', 'a1', 'a2'),
      deliverReplies('bob', 'Refused', 'a1', 'a2'),
    )
    .play(retry('bob'), prepare('bob', 'a1', 'a2'))
    .play(
      deliverRequests('alice', 'Accept', 'a1', 'a2'),
      deliverReplies('alice', 'Refused', 'a1', 'a2'),
    )
    .settle()
    .expect(summary, 'alice put null, bob put null'),
  scenario('Alice retries, and learns that her compare-and-set has succeeded after all')
    .from(`${rystsov}, section 2: a change that was not confirmed may still be carried out`)
    .play(begin, adopted(), retry('alice'))
    .play(prepare('alice', 'a2', 'a3'), accept('alice', 'a2', 'a3'))
    .expect(summary, 'alice cas true, bob get a'),
  scenario('Bob has written since, and Alice still learns that her compare-and-set has succeeded')
    .from(`${rystsov}, section 2: a change that was not confirmed may still be carried out`)
    .play(begin, adopted(other), reads(5, other), complete(put('bob', 'b', other), 'a1', 'a3'))
    .play(refusedRetry('alice'), retry('alice'))
    .play(prepare('alice', 'a2', 'a3'), accept('alice', 'a2', 'a3'))
    .play(completeAfterRefusal(get('carol', other), 'a2', 'a1'))
    .expect(
      summary,
      `alice cas true, bob get a, ${'bob get a, '.repeat(5)}bob put null, carol get b`,
    ),
  scenario('the register has forgotten the request of Alice, and her outcome is unknown')
    .from('memory is bounded: a register remembers its last requests only')
    .play(begin, adopted(other), reads(6, other), complete(put('bob', null, other), 'a1', 'a3'))
    .play(refusedRetry('alice'), retry('alice'), prepare('alice', 'a2', 'a3'))
    .settle()
    .play(completeAfterRefusal(get('carol', other), 'a3', 'a2'))
    .expect(
      summary,
      `alice cas unknown, bob get a, ${'bob get a, '.repeat(6)}bob put null, carol get null`,
    ),
  scenario(
    "Alice's proposal arrives late, and an acceptor that has promised Bob's ballot refuses it",
  )
    .from(`${simple}: an acceptor keeps its promise`)
    .play(begin, cas('alice', null, 'a'), prepare('alice', 'a1', 'a2'))
    .play(
      complete(cas('bob', null, 'b'), 'a2', 'a3'),
      deliverRequests('alice', 'Accept', 'a1', 'a2'),
    )
    .settle()
    .expect(summary, 'alice cas false, bob cas true'),
  scenario('Alice is refused a second time, and waits before she tries again')
    .from('Lamport, Paxos Made Simple, 2001, section 2.4: two proposers without progress')
    .play(begin, complete(put('bob', 'b'), 'a1', 'a2'), put('alice', 'a'))
    .play(put('bob', 'c'), deliverRequests('bob', 'Prepare', 'a2'))
    .play(deliverRequests('alice', 'Prepare', 'a1'), deliverReplies('alice', 'Refused', 'a1'))
    .play(deliverRequests('alice', 'Prepare', 'a2'), deliverReplies('alice', 'Refused', 'a2'))
    .check(({ world }) => {
      const alice = world.nodes.get('alice')?.state as Client | undefined;
      const count = alice?.attempt?.count;
      return count === 2 ? undefined : `she has tried ${count} times`;
    }),
  scenario('one acceptor refuses the proposal of Alice, and she needs no second ballot')
    .from(`${simple}: a majority is enough`)
    .play(begin, put('alice', 'a'), prepare('alice', 'a1', 'a2'), get('bob'))
    .play(
      deliverRequests('bob', 'Prepare', 'a3'),
      deliverRequests('alice', 'Accept', 'a3'),
      deliverReplies('alice', 'Refused', 'a3'),
    )
    .play(accept('alice', 'a1', 'a2'))
    .expect(summary, 'alice put null, bob get open'),
  scenario('each message of Alice arrives twice, and the copies get no answer')
    .from('a duplicate that is mistaken for a rival makes its own sender retry')
    .play(begin, put('alice', 'a'), copyAll)
    .settle()
    .play(put('alice', 'b'), prepare('alice', 'a1', 'a2'), copyAll)
    .settle()
    .check((run) => {
      const sent = run.steps.flatMap(({ effects }) =>
        effects.filter(({ kind }) => kind === 'send'),
      );
      return sent.length === 2 * (3 + 3 + 3 + 3)
        ? textIs(summary, 'alice put null, alice put null')(run)
        : `it took ${sent.length} messages`;
    }),
  scenario('one acceptor has accepted the value of Alice, which is not enough to answer her')
    .from(`${simple}: a value is chosen by a majority`)
    .play(begin, put('alice', 'a'), prepare('alice', 'a1', 'a2'), accept('alice', 'a1'))
    .play(complete(get('carol'), 'a2', 'a3'))
    .expect(summary, 'alice put open, carol get null'),
  scenario(
    'Alice dies in the middle of a write, Bob reads nothing, and her write does not show up later',
  )
    .from('Aguilera and Froelund, Strict Linearizability and the Power of Aborting, 2003')
    .play(begin, put('alice', 'a'), prepare('alice', 'a1', 'a2'), accept('alice', 'a1'))
    .play(crash('alice'), get('bob'), prepare('bob', 'a2', 'a3'))
    .settle()
    .play(get('carol'))
    .settle()
    .expect(summary, 'alice put unknown, bob get null, carol get null'),
  scenario("two acceptors have accepted Alice's value in two ballots, which is not enough either")
    .from(`${simple}: a value is chosen in one ballot`)
    // In her first ballot, a1 accepts it. That reply is delayed.
    .play(
      begin,
      put('alice', 'a'),
      prepare('alice', 'a1', 'a2'),
      deliverRequests('alice', 'Accept', 'a1'),
    )
    .play(cas('bob', null, 'b'), prepare('bob', 'a2', 'a3'), deliverRequests('bob', 'Accept', 'a3'))
    // In her second one, a2.
    .play(retry('alice'), prepare('alice', 'a2', 'a3'), accept('alice', 'a2'))
    .play(deliverReplies('alice', 'Accepted', 'a1'), completeAfterRefusal(get('carol'), 'a3', 'a1'))
    .expect(summary, 'alice put open, bob cas open, carol get b'),
  scenario('Alice crashes, and her next request is not mistaken for the last one')
    .from('Lamport, Paxos Made Simple, 2001, section 2.2: one proposal for each number')
    .play(begin, get('alice'), prepare('alice', 'a1', 'a2'), accept('alice', 'a1'))
    .play(crash('alice'), loseAll, restart('alice'), put('alice', 'new'))
    .settle()
    .play(get('carol'))
    .settle()
    .expect(summary, 'alice get unknown, alice put null, carol get new'),
  scenario('an acceptor crashes before it sends its promise to Bob, and keeps that promise')
    .from('Lamport, Paxos Made Simple, 2001, section 2.5: stable storage before the response')
    .play(begin, cas('alice', null, 'a'), prepare('alice', 'a1', 'a2'), cas('bob', null, 'b'))
    .play((world) =>
      deliverRequests(
        'bob',
        'Prepare',
        'a2',
      )(world).map((event) => ({ ...event, crashAfter: 1 }) as const),
    )
    .play(
      deliverRequests('bob', 'Prepare', 'a3'),
      deliverReplies('bob', 'Promise', 'a3'),
      restart('a2'),
    )
    .play(deliverRequests('alice', 'Accept', 'a1', 'a2'))
    .settle()
    .expect(summary, 'alice cas true, bob cas false'),
  scenario(
    'Bob deletes a register, which takes no memory then, and a late proposal of Alice does not bring it back',
  )
    .from(`${rystsov}, section 3.1: deleting`)
    .play(begin, put('alice', 'a'), prepare('alice', 'a1', 'a2'))
    .play(put('bob', null), prepare('bob', ...all), copyAll, accept('bob', ...all))
    // Bob's proposal is duplicated, and Alice's arrives late.
    .play(
      removeAll,
      deliverRequests('bob', 'Accept', ...all),
      deliverRequests('alice', 'Accept', 'a1', 'a2'),
    )
    .play(deliverReplies('alice', 'Refused', 'a1', 'a2'), crash('alice'))
    .check((run) => {
      const states = all.map((node) => run.world.nodes.get(node)?.state as Acceptor);
      return states.every((state) => registersOf(state) === 0)
        ? textIs(summary, 'alice put unknown, bob put null')(run)
        : 'an acceptor still holds the register';
    }),
  scenario(
    'one acceptor has missed that Bob deletes the value of Alice, and the others must not forget it',
  )
    .from(`${rystsov}, section 3.1: all acceptors must have the deletion`)
    .play(begin, complete(put('alice', 'a'), 'a1', 'a2'))
    .play(put('bob', null), deliverRequests('bob', 'Prepare', 'a1'), prepare('bob', 'a2', 'a3'))
    .play(accept('bob', 'a2', 'a3'), deliverReplies('bob', 'Promise', 'a1'))
    // What it accepts for another register does not count either.
    .play(complete(put('bob', 'b', other), 'a1', 'a2'), removeAll)
    .play(complete(get('carol'), 'a1', 'a3'))
    .expect(summary, 'alice put null, bob put null, bob put null, carol get null'),
  scenario(
    'an acceptor gets a Remove after it has promised a higher ballot, and keeps that promise',
  )
    .from(`${simple}: an acceptor keeps its promise`)
    .play(begin, complete(put('alice', null), ...all))
    .play(cas('bob', null, 'b'), prepare('bob', 'a1', 'a2'))
    .play(cas('carol', null, 'c'), prepare('carol', 'a2', 'a3'))
    .play(deliverRequests('alice', 'Remove', 'a2'), deliverRequests('bob', 'Accept', 'a1', 'a2'))
    .settle()
    .expect(summary, 'alice put null, bob cas false, carol cas true'),
  scenario('Alice tries again after her value was read and deleted, and does not write it again')
    .from(`${rystsov}, section 2: a change that was not confirmed may still be carried out`)
    .play(begin, adopted(), erase('bob'), retry('alice'))
    .settle()
    .play(get('carol'))
    .settle()
    .expect(summary, 'alice cas unknown, bob get a, bob put null, carol get null'),
  scenario('an old removal arrives late, and a deleted register still refuses an old proposal')
    .from(`${rystsov}, section 3.1: messages of before must not bring a register back`)
    .play(begin, complete(put('carol', null, other), ...all))
    .play(complete(get('alice', 'z'), 'a1', 'a2'), complete(get('bob', 'z'), 'a1', 'a2'))
    .play(put('alice', 'a'), prepare('alice', 'a1', 'a2'))
    .play(
      complete(put('bob', null), ...all),
      deliverRequests('bob', 'Remove', ...all),
      removeAll,
      reboot,
    )
    .play(
      deliverRequests('alice', 'Accept', 'a1', 'a2'),
      deliverReplies('alice', 'Refused', 'a1', 'a2'),
    )
    .expect(summary, 'carol put null, alice get null, bob get null, alice put open, bob put null'),
  scenario('Alice crashes, and late answers to her last request do not count for the next one')
    .from('Lamport, Paxos Made Simple, 2001, section 2.2: one proposal for each number')
    .play(begin, put('alice', 'a'), deliverRequests('alice', 'Prepare', 'a1', 'a2'), copyAll)
    .play(
      deliverReplies('alice', 'Promise', 'a1', 'a2'),
      deliverRequests('alice', 'Accept', 'a1', 'a2'),
    )
    .play(crash('alice'), restart('alice'), put('alice', 'new'))
    .play(
      deliverReplies('alice', 'Promise', 'a1', 'a2'),
      deliverReplies('alice', 'Accepted', 'a1', 'a2'),
    )
    .settle()
    .play(get('carol'))
    .settle()
    .expect(summary, 'alice put unknown, alice put null, carol get new'),
  scenario('the two acceptors that have accepted a value restart, and still have it')
    .from('Lamport, Paxos Made Simple, 2001, section 2.5: stable storage before the response')
    .play(begin, complete(put('alice', 'a'), 'a1', 'a2'), reboot, complete(get('bob'), 'a2', 'a3'))
    .expect(summary, 'alice put null, bob get a'),
  scenario('an acceptor restarts, and keeps the promise that it gave to Bob')
    .from('Lamport, Paxos Made Simple, 2001, section 2.5: stable storage before the response')
    .play(begin, cas('alice', null, 'a'), prepare('alice', 'a1', 'a2'))
    .play(cas('bob', null, 'b'), prepare('bob', 'a2', 'a3'), crash('a2'), restart('a2'))
    .play(deliverRequests('alice', 'Accept', 'a1', 'a2'), accept('bob', 'a2', 'a3'))
    .play(deliverReplies('alice', 'Refused', 'a2'))
    .settle()
    .expect(summary, 'alice cas false, bob cas true'),
  scenario(
    'no quorum is there: a request that was never proposed has failed, and another one may yet succeed',
  )
    .from(`${rystsov}, section 2: a change that was not confirmed may still be carried out`)
    .play(
      begin,
      put('alice', 'a'),
      prepare('alice', 'a1', 'a2'),
      deliverRequests('alice', 'Accept', 'a1'),
    )
    .play(crash('a2'), crash('a3'), put('bob', 'b'))
    .play(Array.from({ length: 6 }, () => [loseAll, retry('alice'), retry('bob')]).flat())
    .play(restart('a2'), complete(get('carol'), 'a1', 'a2'))
    .expect(summary, 'alice put unknown, bob put fail, carol get a'),
];
