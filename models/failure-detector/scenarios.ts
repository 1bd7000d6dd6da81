/** Scenarios of the detectors: false positives, their refutation, and stale updates. */
import {
  allChecks,
  arrive,
  arriveAndDie,
  call,
  copy,
  crash,
  cut,
  type Event,
  heal,
  lose,
  loseAll,
  restart,
  type Scenario,
  scenario,
  work,
} from 'lockstep/model';
import {
  brief,
  calm,
  costing,
  hasViews,
  neverDeclaredDead,
  resume,
  silence,
  staysHealthy,
} from './moves.ts';
import { nodeScenarios } from './node-scenarios.ts';

const swim = 'Das, Gupta and Motivala, SWIM, DSN 2002';
const lifeguard = 'Dadgar, Phillips and Currey, Lifeguard, 2017';

const all = ['a', 'b', 'c', 'd'] as const;
const everybody = work(...all);
/** All know each other, and a will probe b next. */
const together = calm(3, ...all);
/** A probe of b fails, so do the indirect probes, and the next probe carries the suspicion to b. */
const suspicion = silence('a', 3);
const turn = [...silence('a', 1), everybody];

const observers: readonly Scenario[] = [
  scenario('an idle group costs one ping and one reply for each beat')
    .from(`${swim}, section 3.1: the load does not grow with the group`)
    .play(together, calm(5, ...all))
    // Each message says only that its sender is alive. Before that it also carried one update.
    .check(brief(2), costing(8, { Ping: 8, Ack: 8, claims: 16 })),
  scenario('a node crashes, and all others soon declare it dead')
    .from(`${swim}, section 3: completeness`)
    .play(together, crash('c'), calm(8, 'a', 'b', 'd'), call('a', { type: 'members' }))
    .check(staysHealthy('a', 'b', 'd'))
    .check(
      hasViews(
        'a: b alive 1, c dead 1, d alive 1',
        'b: a alive 1, c dead 1, d alive 1',
        'd: a alive 1, b alive 1, c dead 1',
      ),
    ),
  scenario('the link between two nodes is down, and helpers find that both are alive')
    .from(`${swim}, section 3.1: ping-req`)
    .play(together, cut(['a'], ['b']), cut(['b'], ['a']), calm(12, ...all))
    .check(
      neverDeclaredDead(
        'a: b alive 1, c alive 1, d alive 1',
        'b: a alive 1, c alive 1, d alive 1',
        'c: a alive 1, b alive 1, d alive 1',
      ),
    ),
  scenario('one helper cannot reach the node either, and the next one can')
    .from(`${swim}, section 3.1: others are drawn for each probe`)
    .play(together, cut(['a', 'c'], ['b']), silence('a', 2), everybody, silence('a', 2), everybody)
    .check(costing(1, { PingRequest: 1 }))
    .check(allChecks(staysHealthy('a'), hasViews('a: b alive 2, c alive 1, d alive 1'))),
  scenario('a seed never starts, and the others probe each other')
    .from(`${swim}, section 4.2: the suspicion timeout`)
    .play(crash('d'), calm(3, 'a', 'b', 'c'), crash('c'), calm(8, 'a', 'b'))
    .check(hasViews('a: b alive 1, c dead 1', 'b: a alive 1, c dead 1')),
  scenario('the observer is paused, wakes up, and declares no node dead')
    .from(`${lifeguard}: a slow observer accuses healthy members`)
    .play(together, suspicion, arrive('Ping a b'))
    // The others continue for longer than any suspicion lasts.
    .play(calm(12, 'b', 'c', 'd'), resume('a'), calm(3, ...all))
    .check(neverDeclaredDead('a: b alive 2, c alive 1, d alive 1')),
  scenario(
    'the observer receives nothing for a while, raises its local health multiplier, and declares no node dead',
  )
    .from(`${lifeguard}: local health`)
    .play(together, silence('a', 12), calm(4, ...all))
    .check(neverDeclaredDead('a: b alive 2, c alive 2, d alive 2')),
  scenario('a stale reply does not count for a new probe')
    .from('a probe that accepts any reply detects no failure')
    .play(together, silence('a', 1), arrive('Ping a b'), copy('Ack b a'))
    .play(arrive('Ack b a'), crash('b'), silence('a', 1), arrive('Ping a c', 'Ack c a'))
    .play(silence('a', 1), arrive('Ping a d', 'Ack d a'))
    .play(silence('a', 1), arrive('Ack b a'), silence('a', 2))
    .check(hasViews('a: b suspect 1, c alive 1, d alive 1')),
];

const observed: readonly Scenario[] = [
  scenario('a node learns that it is suspect, and refutes it')
    .from(`${swim}, section 4.2: incarnations`)
    .play(together, suspicion, everybody)
    .check(neverDeclaredDead('a: b alive 2, c alive 1, d alive 1')),
  scenario('the first accusation is lost, and the next probe brings it again')
    .from(`${lifeguard}: the buddy system`)
    .play(together, suspicion, silence('a', 1), loseAll, turn, turn, turn, turn)
    .check(neverDeclaredDead('a: b alive 2, c alive 1, d alive 1')),
  scenario('a node learns that it was declared dead, and refutes it')
    .from(`${swim}, section 4.2: incarnations`)
    .play(together, cut(['c'], ['a', 'b', 'd']), cut(['a', 'b', 'd'], ['c']))
    .play(calm(9, 'a', 'b', 'd'), heal, calm(3, ...all))
    .check(hasViews('a: b alive 1, c alive 2, d alive 1', 'b: a alive 1, c alive 2, d alive 1')),
  scenario('a partition cuts the group in two, and it comes together again')
    .from('hashicorp/serf: a failed node is called again')
    // For each of them the next name is a crashed node, which it contacts first.
    .play(together, crash('b'), crash('d'), cut(['a'], ['c']), cut(['c'], ['a']))
    .play(calm(24, 'a', 'c'), loseAll, heal, calm(4, 'a', 'c'))
    .check(hasViews('a: b dead 1, c alive 2, d dead 1', 'c: a alive 2, b dead 1, d dead 1')),
  scenario('a node crashes while it refutes its death, and never uses an incarnation twice')
    .from('an incarnation that was announced before it was on disk')
    .play(together, suspicion, lose('Ping a b'), arriveAndDie('Ping a b'), restart('b'))
    .play(calm(3, ...all))
    .check(hasViews('a: b alive 3, c alive 1, d alive 1', 'c: a alive 1, b alive 3, d alive 1')),
  scenario("a stale 'alive' arrives late, and the dead node stays dead")
    .from('Cassandra: gossip about a removed node brought it back')
    // The last message of c stays in the network.
    .play(together, silence('c', 1), crash('c'), cut(['c'], ['d']))
    .play(calm(9, 'a', 'b', 'd'), heal, arrive('Ping c d'))
    .check(hasViews('d: a alive 1, b alive 1, c dead 1')),
  scenario('a node restarts, and its new incarnation overrides its death')
    .from(`${swim}, section 4.2: incarnations`)
    .play(together, crash('c'), calm(9, 'a', 'b', 'd'), restart('c'), calm(3, ...all))
    .check(hasViews('a: b alive 1, c alive 2, d alive 1', 'c: a alive 1, b alive 1, d alive 1')),
  scenario('a node leaves, and is not declared dead')
    .from('hashicorp/memberlist: a node that leaves says so')
    .play(together, call('c', { type: 'leave' }), everybody, calm(12, 'a', 'b', 'd'))
    // Each passes it on twice, which is once for each doubling of the group, and probes only members.
    .check(costing(36, { Ping: 36, Ack: 36, claims: 72 + 6 }))
    .check(
      neverDeclaredDead('a: b alive 1, c left 1, d alive 1', 'b: a alive 1, c left 1, d alive 1'),
    ),
  scenario(
    'a node is switched off right after it announces that it leaves, and all others learn it',
  )
    .from('hashicorp/memberlist: a node that leaves says so')
    // Four effects: the timer is cancelled, and each other node gets the announcement. The client has no answer yet.
    .play(together, { ...call('c', { type: 'leave' }), crashAfter: 4 } as Event, everybody)
    .check(hasViews('a: b alive 1, c left 1, d alive 1', 'd: a alive 1, b alive 1, c left 1')),
];

export const scenarios: readonly Scenario[] = [...observers, ...observed, ...nodeScenarios];
