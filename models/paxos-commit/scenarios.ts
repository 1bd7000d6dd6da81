/**
 * Scenarios of Paxos Commit: progress after the leader fails, no progress without a majority of the acceptors, a late leader,
 * and the cost of a run without faults.
 */
import { arrive, crash, type NodeId, type Scenario, scenario, timer, work } from 'lockstep/model';
import { answers } from '../lib/atomic-commit.ts';
import {
  accepted,
  acceptors,
  call,
  deliver,
  join,
  joined,
  leaders,
  lose,
  none,
  prepare,
  propose,
  requested,
  rms,
  vote,
} from './moves.ts';

const of = (rm: NodeId, ballot: number) => ({ rm, ballot });

export const scenarios: readonly Scenario[] = [
  scenario('a commit without faults needs no ballot')
    .from('Gray and Lamport 2006, section 4: votes go to the acceptors, not over the leader')
    .play(requested)
    .settle()
    .expect(answers, 'committed')
    .check(({ world }) =>
      world.network.everSent.some(({ type }) => type === 'Phase1a')
        ? 'a leader began a ballot'
        : undefined,
    ),
  scenario('the leader dies after the votes, and another one commits')
    .from('where two-phase commit blocks (Gray and Lamport 2006, sections 3 and 4)')
    .play(requested, rms.map(prepare))
    .play(
      rms.flatMap((rm) => acceptors.map((acceptor) => vote(rm, acceptor))),
      crash('leader1'),
    )
    .play(
      rms.flatMap((rm) => [
        accepted('acc1', 'leader2', of(rm, 0), 'prepared'),
        accepted('acc3', 'leader2', of(rm, 0), 'prepared'),
      ]),
    )
    .play([...rms, 'client'].map((dest) => deliver({ type: 'Commit', source: 'leader2', dest })))
    .expect(answers, 'committed'),
  scenario('a participant dies before its vote, and the others need not wait for it')
    .from('Gray and Lamport 2006, section 4: a leader proposes "aborted" in its place')
    .play(requested, prepare('rm1'), crash('rm2'), timer('leader1', 'vote rm2'))
    .play(
      ['acc1', 'acc2'].flatMap((acceptor) => [
        join('leader1', acceptor, of('rm2', 1)),
        joined(acceptor, 'leader1', of('rm2', 1), none),
      ]),
    )
    .play(
      ['acc1', 'acc2'].flatMap((acceptor) => [
        propose('leader1', acceptor, of('rm2', 1), 'aborted'),
        accepted(acceptor, 'leader1', of('rm2', 1), 'aborted'),
      ]),
    )
    .play(deliver({ type: 'Abort', source: 'leader1', dest: 'rm1' }))
    .play(deliver({ type: 'Abort', source: 'leader1', dest: 'client' }))
    .expect(answers, 'aborted'),
  scenario('two acceptors of three are down, and no node decides')
    .from('Gray and Lamport 2006, section 4: F faults, with 2F + 1 acceptors')
    .play(crash('acc2'), crash('acc3'), requested, rms.map(prepare))
    .play(rms.map((rm) => vote(rm, 'acc1')))
    .play(rms.flatMap((rm) => leaders.map((to) => accepted('acc1', to, of(rm, 0), 'prepared'))))
    .play(leaders.flatMap((leader) => rms.map((rm) => timer(leader, `vote ${rm}`))))
    .play(join('leader1', 'acc1', of('rm1', 1)), join('leader2', 'acc1', of('rm1', 2)))
    .play(joined('acc1', 'leader1', of('rm1', 1), { ballot: 0, vote: 'prepared' }))
    .play(joined('acc1', 'leader2', of('rm1', 2), { ballot: 0, vote: 'prepared' }))
    .play(call('rm1', 'read'))
    .expect(answers, 'open, fail'),
  scenario('a leader times out after another has committed, and finds the chosen vote')
    .from('Gray and Lamport 2006, section 4: a new ballot must keep a vote that may be chosen')
    .play(requested, rms.map(prepare))
    .play(rms.flatMap((rm) => [vote(rm, 'acc1'), vote(rm, 'acc2')]))
    .play(work('acc1', 'acc2', 'leader2'), lose('Phase2a', 'Phase2b'))
    .play(arrive('Commit leader2 client', 'Commit leader2 rm1'))
    .play(lose('Commit'), timer('leader1', 'vote rm1'), work('leader1', 'acc1', 'acc2', 'rm2'))
    .settle()
    .expect(answers, 'committed'),
];
