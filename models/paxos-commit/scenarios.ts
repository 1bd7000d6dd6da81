/**
 * Scenarios of Paxos Commit: progress after the leader fails, no progress without a majority of the
 * acceptors, a late leader, and the cost of a run without faults.
 */
import {
  arrive,
  call,
  crash,
  type Move,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import { answers } from '../lib/atomic-commit.ts';

const acceptors = ['acc1', 'acc2', 'acc3'];
const leaders = ['leader1', 'leader2'];
const rms = ['rm1', 'rm2'];

/** Every message of these types that is in flight is lost. */
const lose =
  (...types: readonly string[]): Move =>
  ({ network }) =>
    network.inFlight
      .filter(({ type }) => types.includes(type))
      .map((message) => ({ type: 'drop', message }));

const requested = [call('client', { type: 'commit' }), ...arrive('Request client leader1')];
const prepared = arrive('Prepare leader1 rm1', 'Prepare leader1 rm2');
/** Both participants' votes reach these acceptors. */
const votesAt = (...dests: readonly string[]) =>
  rms.flatMap((rm) => dests.flatMap((dest) => arrive(`Phase2a ${rm} ${dest}`)));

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
    .play(requested, prepared, votesAt(...acceptors), crash('leader1'))
    .play(rms.flatMap(() => arrive('Phase2b acc1 leader2', 'Phase2b acc3 leader2')))
    .play(arrive('Commit leader2 rm1', 'Commit leader2 rm2', 'Commit leader2 client'))
    .expect(answers, 'committed'),
  scenario('a participant dies before its vote, and the others need not wait for it')
    .from('Gray and Lamport 2006, section 4: a leader proposes "aborted" in its place')
    .play(requested, arrive('Prepare leader1 rm1'), crash('rm2'), timer('leader1', 'vote rm2'))
    .play(arrive('Phase1a leader1 acc1', 'Phase1b acc1', 'Phase1a leader1 acc2', 'Phase1b acc2'))
    .play(arrive('Phase2a leader1 acc1', 'Phase2b acc1 leader1'))
    .play(arrive('Phase2a leader1 acc2', 'Phase2b acc2 leader1'))
    .play(arrive('Abort leader1 rm1', 'Abort leader1 client'))
    .expect(answers, 'aborted'),
  scenario('two acceptors of three are down, and no node decides')
    .from('Gray and Lamport 2006, section 4: F faults, with 2F + 1 acceptors')
    .play(crash('acc2'), crash('acc3'), requested, prepared, votesAt('acc1'))
    .play(rms.flatMap(() => arrive('Phase2b acc1 leader1', 'Phase2b acc1 leader2')))
    .play(leaders.flatMap((leader) => rms.map((rm) => timer(leader, `vote ${rm}`))))
    .play(arrive('Phase1a leader1 acc1', 'Phase1a leader2 acc1'))
    .play(arrive('Phase1b acc1 leader1', 'Phase1b acc1 leader2'))
    .play(call('rm1', { type: 'read' }))
    .expect(answers, 'open, fail'),
  scenario('a leader times out after another has committed, and finds the chosen vote')
    .from('Gray and Lamport 2006, section 4: a new ballot must keep a vote that may be chosen')
    .play(requested, prepared, votesAt('acc1', 'acc2'))
    .play(work('acc1', 'acc2', 'leader2'), lose('Phase2a', 'Phase2b'))
    .play(arrive('Commit leader2 client', 'Commit leader2 rm1'))
    .play(lose('Commit'), timer('leader1', 'vote rm1'), work('leader1', 'acc1', 'acc2', 'rm2'))
    .settle()
    .expect(answers, 'committed'),
];
