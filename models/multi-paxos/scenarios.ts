/** Scenarios of Multi-Paxos: the steady state, and what a new leader must do about the old one's work. */
import { arrive, crash, loseAll, type Scenario, scenario, timer, work } from 'lockstep/model';
import { delayScenarios } from './delay-scenarios.ts';
import { count, deliverAll, elect, first, get, leaderSilent, put, summary } from './moves.ts';
import { optionScenarios } from './option-scenarios.ts';

const simple = 'Lamport, Paxos Made Simple, 2001, section 3';
const live = 'Chandra, Griesemer and Redstone, Paxos Made Live, 2007';

export const scenarios: readonly Scenario[] = [
  scenario('a stable leader runs phase 1 once, and then needs one round trip for each command')
    .from(simple)
    .play(first, put('alice', 'a'), deliverAll, get('bob'), deliverAll)
    .expect(summary('s1'), 'alice null, bob a', 'alice put, bob get')
    .expect(count('Prepare'), '2 Prepare')
    .expect(count('Accept'), '4 Accept'),
  scenario('a new leader completes a reported command, and fills the gap before it with a no-op')
    .from(`${simple}: commands 136 and 137`)
    .play(first, put('alice', 'a'), arrive('Request alice'), loseAll)
    .play(put('bob', 'b'), arrive('Request bob', 'Accept s1 s2'), loseAll, crash('s1'))
    .play(elect('s3', 's2'), work('s2', 's3', 'bob'))
    .expect(summary('s3'), 'alice open, bob null', 'no-op, bob put'),
  scenario('a deposed leader cannot answer a read, and its follower drops the vote that has lost')
    .from(`${live}, section 5.2: a former master must not serve stale data`)
    .play(first, get('alice'), arrive('Request alice'), loseAll, elect('s2', 's3'))
    .play(put('bob', 'b'), timer('bob', 'retry'), work('s2', 's3', 'bob'), loseAll)
    .play(timer('s2', 'heartbeat'), arrive('Heartbeat s2 s1', 'Alive s1 s2', 'CatchUp s2 s1'))
    .expect(summary('s1'), 'alice open, bob null', 'bob put'),
  scenario('a server that has lost contact campaigns, and does not disturb the leader')
    .from(`${live}, section 5.2: master churn`)
    .play(first, leaderSilent('s3'), timer('s3', 'election'), deliverAll)
    .play(put('alice', 'a'), deliverAll)
    .expect(summary('s1'), 'alice null', 'alice put')
    .expect(count('Refused'), '0 Refused'),
  scenario('a candidate that lags behind the retained log gets a snapshot with the promise')
    .from(`${live}, section 5.5: snapshots`)
    .play(
      first,
      ['a', 'b', 'c'].flatMap((value) => [put('alice', value), work('s1', 's2', 'alice')]),
    )
    .play(timer('s1', 'heartbeat'), work('s1', 's2'), loseAll, crash('s1'), elect('s3', 's2'))
    .play(get('bob'), timer('bob', 'retry'), work('s2', 's3', 'bob'))
    .expect(
      summary('s3'),
      'alice null, alice null, alice null, bob c',
      'alice put, alice put, alice put, bob get',
    ),
  scenario('a new leader keeps a write that its predecessor has acknowledged')
    .from('Lamport, Paxos Made Simple, 2001, section 2.2')
    .play(first, put('alice', 'a'), work('alice', 's1', 's2'), loseAll, crash('s1'))
    .play(elect('s3', 's2'), work('s2', 's3'), get('bob'))
    .play(timer('bob', 'retry'), work('s2', 's3', 'bob'))
    .expect(summary('s3'), 'alice null, bob a', 'alice put, bob get'),
  ...delayScenarios,
  ...optionScenarios,
];
