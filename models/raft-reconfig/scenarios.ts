/** Scenarios: an ordinary change of each kind, and the known ways in which membership changes go wrong. */
import {
  arrive,
  crash,
  type FinishedRun,
  loseAll,
  restart,
  type Scenario,
  scenario,
  synced,
  timer,
  work,
} from 'lockstep/model';
import { elect, put, win } from '../raft/moves.ts';
import { interfaceScenarios } from './interface-scenarios.ts';
import {
  add,
  all,
  heartbeat,
  logged,
  members,
  promote,
  ready,
  remove,
  serverIn,
  stateOf,
  summary,
  voters,
} from './moves.ts';
import { requestScenarios } from './request-scenarios.ts';

const withFourVoters = [...ready, add('s4'), all, promote('s4'), all];

/** The CheckQuorum timers that s1 sets in the step in which it chooses a successor. */
function timersAtTransfer({ steps }: FinishedRun): string {
  const step = steps.find(({ after }) => serverIn(after, 's1').transferee !== null);
  return (step?.effects ?? [])
    .flatMap((effect) =>
      effect.kind === 'setTimer' && effect.timer === 'quorum'
        ? [`quorum in ${effect.ticks} ticks`]
        : [],
    )
    .join();
}

export const scenarios: readonly Scenario[] = [
  scenario('a server joins as a learner, catches up, and becomes a voter')
    .from('Ongaro 2014, section 4.2.1')
    .play(ready, add('s4'), all, members, all, promote('s4'), all, members, all)
    .expect(summary, 'ok, s1,s2,s3+s4, ok, s1,s2,s3,s4+', 's1 leads s1,s2,s3,s4 in term 1'),
  scenario('a learner that is down is not promoted, and writes continue')
    .from('Ongaro 2014, figure 4.4')
    .play(ready, crash('s3'), crash('s4'), add('s4'), all, promote('s4'), all, put('c2', 'a'), all)
    .play([1, 2, 3].flatMap(() => [timer('s1', 'quorum'), ...heartbeat('s1')]))
    .expect(summary, 'ok, s4 has not caught up, ok', 's1 leads s1,s2,s3+s4 in term 1'),
  scenario('a removal that would cost the quorum waits')
    .from('etcd, strict-reconfig-check')
    .play(
      ready,
      crash('s3'),
      timer('s1', 'quorum'),
      heartbeat('s1'),
      remove('s2'),
      all,
      remove('s3', 'c2'),
      all,
    )
    .expect(summary, 'ok, ok', 's1 leads s1 in term 1'),
  scenario('the last voter commits a removal alone, and begins the next change in the same step')
    .from('Ongaro 2014, section 4.1: a configuration takes effect when it is appended')
    .play(ready, members, all, remove('s2'), all, crash('s1'), restart('s1'), synced('s1'))
    // Both requests wait until the leader has committed an entry of its new term.
    .play(timer('s3', 'election'), loseAll, win('s1', 's3'))
    .play(remove('s3'), logged('c1', 's1'), add('s4', 'c2'), logged('c2', 's1'), all)
    .expect(summary, 's1,s2,s3+, ok, ok, ok', 's1 leads s1+s4 in term 2'),
  scenario('a leader removes itself, and transfers leadership without an election timeout')
    .from('Ongaro 2014, section 4.2.2')
    .play(ready, remove('s1'), all, put('c1', 'a'), all)
    .expect(summary, 'ok, ok', 's2 leads s2,s3 in term 2'),
  scenario('a removed leader steps down if its successor does not take over')
    .from('Ongaro 2014, section 4.2.2')
    .play(
      ready,
      remove('s1'),
      logged('c1', 's1'),
      work('s1', 's3'),
      arrive('AppendEntriesRequest s1 s2'),
      synced('s2'),
    )
    .play(arrive('AppendEntriesResponse s2 s1'), loseAll, timer('s1', 'quorum'))
    .expect(stateOf('s1'), 'Follower in term 1 of s2,s3, timers: none'),
  scenario('joint consensus replaces two voters, and the next leader completes it')
    .from('Ongaro 2014, section 4.3; openraft FAQ, a cluster that stays in a joint configuration')
    .play(ready, add('s4'), all, add('s5'), all, voters('s3', 's4', 's5'), logged('c1', 's1'))
    .play(
      arrive('AppendEntriesRequest s1 s3'),
      synced('s3'),
      crash('s1'),
      elect('s3', 's2', 's4', 's5'),
    )
    .play(timer('c1', 'retry'), all)
    .expect(summary, 'ok, ok, ok', 's3 leads s3,s4,s5 in term 2'),
  scenario('a new leader commits an entry of its term before it changes the membership')
    .from('Ongaro, raft-dev, 10 July 2015: bug in single-server membership changes')
    .play(withFourVoters, remove('s2'), logged('c1', 's1'), loseAll)
    // Only s1 has the configuration without s2. s2 is elected without s1, and reaches only s3.
    .play(timer('s3', 'election'), timer('s4', 'election'), loseAll, timer('s2', 'election'))
    .play(
      arrive(
        'PreVoteRequest s2 s3',
        'PreVoteRequest s2 s4',
        'PreVoteResponse s3 s2',
        'PreVoteResponse s4 s2',
      ),
      synced('s2'),
    )
    .play(arrive('RequestVoteRequest s2 s3', 'RequestVoteRequest s2 s4'), synced('s3', 's4'))
    .play(arrive('RequestVoteResponse s3 s2', 'RequestVoteResponse s4 s2'), synced('s2'))
    .play(remove('s1', 'c2'), timer('c2', 'retry'), work('s2', 's3', 'c2'), loseAll)
    // s1 and s4 are a quorum of s1's configuration. Had s2 and s3 committed the removal of s1, it would now be lost.
    .play(timer('s1', 'heartbeat'), work('s1', 's4'), loseAll, win('s1', 's4'), heartbeat('s1'))
    .expect(summary, 'ok, ok, ok, waits', 's1 leads s1,s3,s4 in term 3'),
  scenario('an uncommitted configuration is rolled back')
    .from('Ongaro 2014, section 4.1')
    .play(
      ready,
      remove('s3'),
      logged('c1', 's1'),
      crash('s1'),
      elect('s2', 's3'),
      restart('s1'),
      synced('s1'),
      heartbeat('s2'),
    )
    .expect(stateOf('s1'), 'Follower in term 2 of s1,s2,s3, timers: election'),
  scenario('a configuration that was not synced survives a crash of the process, and takes effect')
    .from('Ongaro 2014, section 4.1: a server uses the latest configuration in its log')
    .play(ready, remove('s3'), arrive('ClientRequest c1 s1'), crash('s1', { writes: 'cache' }))
    .play(restart('s1'), synced('s1'), elect('s1', 's2'), timer('c1', 'retry'), all)
    .expect(summary, 'ok', 's1 leads s1,s2 in term 2'),
  scenario('a server whose removal is uncommitted is elected, because no other can be')
    .from('Ongaro 2014, figure 4.6')
    .play(
      ready,
      remove('s3'),
      all,
      remove('s1'),
      logged('c1', 's1'),
      loseAll,
      crash('s1'),
      restart('s1'),
    )
    .settle()
    .expect(summary, 'ok, ok', 's2 leads s2 in term 3'),
  scenario(
    'a server that has missed its removal does not disrupt the leader, and stops campaigning',
  )
    .from('Ongaro 2014, section 4.2.3')
    .play(
      ready,
      crash('s3'),
      remove('s3'),
      all,
      timer('s1', 'quorum'),
      heartbeat('s1'),
      timer('s1', 'quorum'),
      loseAll,
    )
    .play(restart('s3'), synced('s3'), timer('s3', 'election'), all, timer('s3', 'election'))
    .expect(summary, 'ok', 's1 leads s1,s2 in term 1')
    .expect(stateOf('s3'), 'Follower in term 1 of s1,s2, timers: none'),
  scenario('a snapshot carries the membership, also over a restart')
    .from('Ongaro 2014, section 5.1')
    .play(ready, crash('s3'), add('s4'), all, promote('s4'), all)
    .play(
      ['a', 'b', 'c', 'd', 'e'].flatMap((value) => [put('c2', value), all]),
      loseAll,
    )
    .play(
      restart('s3'),
      synced('s3'),
      heartbeat('s1'),
      heartbeat('s1'),
      crash('s3'),
      restart('s3'),
      synced('s3'),
    )
    .expect(stateOf('s3'), 'Follower in term 1 of s1,s2,s3,s4, timers: election'),
  scenario(
    'a removed leader chooses the voter with the longest log, and gives it an election timeout',
  )
    .from('Ongaro 2014, sections 3.10 and 4.2.2')
    .play(withFourVoters, crash('s2'), remove('s1'), all)
    .expect(summary, 'ok, ok, ok', 's3 leads s2,s3,s4 in term 2')
    .expect(timersAtTransfer, 'quorum in 20 ticks'),
  scenario('a learner does not campaign while its addition is uncommitted')
    .from('Ongaro 2014, section 4.2.1')
    .play(ready, add('s4'), logged('c1', 's1'), work('s1', 's4'), timer('s4', 'election'))
    .expect(stateOf('s4'), 'Follower in term 1 of s1,s2,s3, timers: none'),
  ...requestScenarios,
  ...interfaceScenarios,
];
