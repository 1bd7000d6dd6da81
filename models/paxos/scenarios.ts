/**
 * Scenarios of the register store: the guarantees of Paxos, and the results of retried requests.
 */
import { loseAll, type Moves, restart, type Scenario, scenario, work } from 'lockstep/model';
import {
  accept,
  begin,
  cas,
  complete,
  deliverReplies,
  deliverRequests,
  get,
  loseDisk,
  prepare,
  put,
  retry,
  summary,
} from './moves.ts';

const simple = 'Lamport, Paxos Made Simple, 2001, section 2.2';
const rystsov = 'Rystsov, CASPaxos, 2018';

/**
 * One acceptor accepts Alice's compare-and-set, and its reply is lost. Bob's quorum includes that
 * acceptor.
 */
const adopted: Moves = [
  cas('alice', null, 'a'),
  ...prepare('alice', 'a1', 'a2'),
  ...deliverRequests('alice', 'Accept', 'a1'),
  loseAll,
  ...complete(get('bob'), 'a1', 'a3'),
];

export const scenarios: readonly Scenario[] = [
  scenario('any two of three acceptors can choose a value')
    .from(rystsov)
    .play(begin, complete(put('alice', 'a'), 'a1', 'a2'))
    .play(complete(cas('bob', 'a', 'b'), 'a2', 'a3'), complete(cas('carol', 'a', 'c'), 'a1', 'a3'))
    .expect(summary, 'alice put null, bob cas true, carol cas false'),
  scenario("Alice's value is chosen, and Bob's proposal takes it over, though he wants another one")
    .from(`${simple}: the value of the highest-numbered proposal that is reported`)
    .play(begin, cas('bob', null, 'b'), complete(cas('alice', null, 'a'), 'a1', 'a2'))
    .play(loseAll, retry('bob'), prepare('bob', 'a2', 'a3'), accept('bob', 'a2', 'a3'))
    .expect(summary, 'bob cas false, alice cas true'),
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
    .play(begin, adopted, retry('alice'))
    .play(prepare('alice', 'a2', 'a3'), accept('alice', 'a2', 'a3'))
    .expect(summary, 'alice cas true, bob get a'),
  scenario('Alice and Bob reach one acceptor each, and both wait')
    .from(simple)
    .play(begin, cas('alice', null, 'a'), work('alice', 'a1'))
    .play(cas('bob', null, 'b'), work('bob', 'a3'))
    .expect(summary, 'alice cas open, bob cas open'),
];
