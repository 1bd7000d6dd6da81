/** Scenarios for requests that the leader refuses, or that wait in its queue. */
import {
  crash,
  type FinishedRun,
  lose,
  loseAll,
  type Moves,
  restart,
  type Scenario,
  scenario,
  synced,
  timer,
  work,
} from 'lockstep/model';
import type { SessionRequest } from '../../impl/raft/command.ts';
import { entryAt, lastIndex, type Server } from '../../impl/raft/server.ts';
import { decideNext } from '../../impl/raft-reconfig/pending.ts';
import { put, transfer, win } from '../raft/moves.ts';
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
  summary,
  voters,
} from './moves.ts';

const round: Moves = [timer('s1', 'quorum'), ...heartbeat('s1')];

/** s1 leads in term 2 and has not committed an entry of it, so every change waits. Both clients have sessions. */
const newLeader: Moves = [
  ...ready,
  put('c1', 'a'),
  all,
  put('c2', 'b'),
  all,
  crash('s1'),
  restart('s1'),
  synced('s1'),
  timer('s3', 'election'),
  loseAll,
  ...win('s1', 's3'),
];

/** c1's five retries are lost. It has then tried every server, and asks s1 first again. */
const givesUp: Moves = [
  ...[1, 2, 3, 4, 5].flatMap(() => [timer('c1', 'retry'), ...lose('ClientRequest')]),
  timer('c1', 'retry'),
];

const learnersDown: Moves = [...ready, crash('s4'), crash('s5'), add('s4'), all, add('s5'), all];

/** Whether the leader logs this request, if it finds it in its queue. */
function fateOf(server: Server, request: SessionRequest): string {
  const changes = [{ request, goal: lastIndex(server), rounds: 0 }];
  const after = decideNext({ ...server, changes }).at(-1)?.state;
  if (after === undefined) return 'waits';
  return lastIndex(after) > lastIndex(server) ? 'logged' : 'dropped';
}

const operation = { type: 'add', server: 's4' };

/** The fates of a client's first request, if sessions up to index 1 have expired: without and with knowledge of that. */
function afterExpiry({ world }: FinishedRun): string {
  const server = serverIn(world, 's1');
  const expired = { ...server, machine: { ...server.machine, ended: 1 } };
  return [0, 1]
    .map((opened) => fateOf(expired, { client: 'c1', number: 1, opened, operation }))
    .join(', ');
}

/** The fate of a copy of the first unapplied request, if the log begins with it. */
function afterSnapshot({ world }: FinishedRun): string {
  const server = serverIn(world, 's1');
  const { applied: index, snapshot, log } = server;
  const request = entryAt(server, index + 1)?.command as SessionRequest;
  const compacted = {
    ...server,
    snapshot: { ...snapshot, index, term: server.currentTerm },
    log: log.slice(index - snapshot.index),
  };
  return fateOf(compacted, { ...request, operation });
}

export const requestScenarios: readonly Scenario[] = [
  scenario('a change that does not apply fails with its cause')
    .from('the README, operations')
    .play(ready, add('s2'), all, promote('s2'), all, remove('s4'), all, voters('s1', 's4'), all)
    .play(voters('s1'), all, remove('s1'), all)
    .expect(
      summary,
      's2 is already a member, s2 is not a learner, s4 is not a member, s4 is not a member, ok, s1 is the last voter',
      's1 leads s1 in term 1',
    ),
  scenario('learners are listed in alphabetical order')
    .from('the documentation of `Members`')
    .play(ready, add('s5'), all, add('s4'), all, members, all)
    .expect(
      ({ world }) => JSON.stringify(world.history.at(-1)?.outcome),
      '{"type":"ok","output":{"voters":["s1","s2","s3"],"learners":["s4","s5"]}}',
    ),
  scenario('waiting changes are decided in the order of their arrival')
    .from('the documentation of `decideNext`')
    .play(newLeader, add('s4'), logged('c1', 's1'), remove('s4', 'c2'), logged('c2', 's1'), all)
    .expect(summary, 'ok, ok, ok, ok', 's1 leads s1,s2,s3 in term 2'),
  scenario('a later change replaces one that its client has given up')
    .from('Ongaro 2014, section 6.3: a client has one request at a time')
    .play(newLeader, add('s4'), logged('c1', 's1'), givesUp, add('s5'), logged('c1', 's1'), all)
    .expect(summary, 'ok, ok, no answer, ok', 's1 leads s1,s2,s3+s5 in term 2'),
  scenario('a waiting change is dropped once a later command of its client is logged')
    .from('Ongaro 2014, section 6.3')
    .play(newLeader, add('s4'), logged('c1', 's1'), givesUp, put('c1', 'c'), logged('c1', 's1'))
    .play(work('s1', 's3'), all)
    .expect(summary, 'ok, ok, no answer, ok', 's1 leads s1,s2,s3 in term 2'),
  scenario('a waiting change is dropped once a later command of its client is applied')
    .from('Ongaro 2014, section 6.3')
    .play(ready, put('c1', 'a'), all, put('c1', 'b'), all)
    .expect(
      ({ world }) =>
        fateOf(serverIn(world, 's1'), { client: 'c1', number: 1, opened: 0, operation }),
      'dropped',
    ),
  scenario('a waiting change is dropped once its session has expired')
    .from('Ongaro 2014, section 6.3')
    .play(ready)
    .expect(afterExpiry, 'dropped, logged'),
  scenario('a change is dropped if its request is in the log, also directly after a snapshot')
    .from('Ongaro 2014, section 6.3')
    .play(ready, put('c1', 'a'), logged('c1', 's1'), put('c2', 'b'), logged('c2', 's1'))
    .expect(afterSnapshot, 'dropped'),
  scenario('a change follows an earlier command of its client that is not yet applied')
    .from('Ongaro 2014, section 6.3')
    .play(ready, put('c1', 'a'), logged('c1', 's1'), givesUp, add('s4'), logged('c1', 's1'), all)
    .expect(summary, 'no answer, ok', 's1 leads s1,s2,s3+s4 in term 1'),
  scenario('no change begins while leadership is being transferred')
    .from('Ongaro 2014, section 3.10')
    .play(newLeader, add('s4'), logged('c1', 's1'), transfer('s1', 's2'), work('s1', 's3'))
    .expect(summary, 'ok, ok, waits', 's1 leads s1,s2,s3 in term 2'),
  scenario('a learner that has the whole log is not promoted until it answers in the current round')
    .from('Ongaro 2014, section 4.2.1')
    .play(ready, add('s4'), all, crash('s4'), round, promote('s4'), all)
    .expect(summary, 'ok, waits', 's1 leads s1,s2,s3+s4 in term 1'),
  scenario('a learner that answers is not promoted until it has the goal of the round')
    .from('Ongaro 2014, section 4.2.1')
    .play(ready, add('s4'), all, crash('s4'), put('c2', 'a'), all, promote('s4'), all)
    .expect(summary, 'ok, ok, waits', 's1 leads s1,s2,s3+s4 in term 1'),
  scenario('two changes are refused at the end of the same round')
    .from('Ongaro 2014, section 4.2.1')
    .play(learnersDown, promote('s4'), all, promote('s5', 'c2'), all, round, round, round)
    .expect(
      summary,
      'ok, ok, s4 has not caught up, s5 has not caught up',
      's1 leads s1,s2,s3+s4,s5 in term 1',
    ),
  scenario('a refusal does not prolong the wait of another change')
    .from('Ongaro 2014, section 4.2.1')
    .play(learnersDown, promote('s4'), all, round, promote('s5', 'c2'), all, round, round, round)
    .expect(
      summary,
      'ok, ok, s4 has not caught up, s5 has not caught up',
      's1 leads s1,s2,s3+s4,s5 in term 1',
    ),
];
