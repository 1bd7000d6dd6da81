/**
 * Scenarios of Paxos Commit: progress after the leader fails, no progress without a majority of the acceptors, duelling leaders,
 * and the cost of a run without faults.
 */
import {
  crash,
  type Event,
  type FinishedRun,
  giveUp,
  type NodeId,
  restart,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import {
  accepted,
  acceptors,
  arrive,
  arriveAll,
  call,
  deliver,
  duplicate,
  fatal,
  join,
  joined,
  leaders,
  lose,
  none,
  prepare,
  propose,
  refuse,
  requested,
  rms,
  twice,
  vote,
} from './moves.ts';

function phases({ world }: FinishedRun): string {
  return rms
    .map((rm) => (world.nodes.get(rm)?.state as { phase: string } | undefined)?.phase)
    .join();
}

function answers({ world }: FinishedRun): string {
  return world.history
    .map(({ outcome }) =>
      outcome?.type === 'ok' ? String(outcome.output) : (outcome?.type ?? 'none'),
    )
    .join();
}

/** `Prepare 2, Phase2a 6`. */
function messageCounts({ steps }: Pick<FinishedRun, 'steps'>): string {
  const sent = new Map<string, number>();
  for (const { effects } of steps) {
    for (const effect of effects) {
      if (effect.kind !== 'send') continue;
      sent.set(effect.message.type, (sent.get(effect.message.type) ?? 0) + 1);
    }
  }
  return [...sent].map(([type, count]) => `${type} ${count}`).join(', ');
}

/** The messages that were sent, and the records of the participants and the client. */
function costs({ world, steps }: FinishedRun): string {
  const written = [...rms, 'client'].map((rm) => `${rm} ${world.nodes.get(rm)?.records.join(' ')}`);
  return [messageCounts({ steps }), ...written].join('; ');
}

const ended = (run: FinishedRun) => `${phases(run)} answer ${answers(run)}`;
const of = (rm: NodeId, ballot: number) => ({ rm, ballot });

/** A leader has proposed "aborted" and crashes. Promises for the same ballot would have it propose "prepared" now. */
const recovering = (name: string, ...beforeTheCrash: readonly Event[]): Scenario =>
  scenario(name)
    .from('Lamport, Paxos Made Simple, 2001, section 2.2: one proposal for each number')
    .play(requested, prepare('rm1'), timer('leader1', 'vote rm1'))
    .play(['acc1', 'acc2'].map((acceptor) => join('leader1', acceptor, of('rm1', 1))))
    .play(duplicate('Phase1b', 'acc1', 'leader1'))
    .play(['acc1', 'acc2'].map((acceptor) => joined(acceptor, 'leader1', of('rm1', 1), none)))
    .play(beforeTheCrash, vote('rm1', 'acc3'), join('leader1', 'acc3', of('rm1', 1)))
    .play(crash('leader1'), restart('leader1'), timer('leader1', 'vote rm1'))
    .play(joined('acc1', 'leader1', of('rm1', 1), none))
    .play(joined('acc3', 'leader1', of('rm1', 1), { ballot: 0, vote: 'prepared' }))
    .settle()
    .expect(ended, 'aborted,aborted answer aborted');

export const scenarios: readonly Scenario[] = [
  scenario('a commit without faults needs no ballot')
    .from('Gray and Lamport 2006, section 4: votes go to the acceptors, not over the leader')
    .play(requested)
    .settle()
    .expect(
      costs,
      'Request 1, Prepare 2, Phase2a 6, Phase2b 12, Commit 6; ' +
        'rm1 working prepared committed; rm2 working prepared committed; client committed',
    ),
  scenario('a transaction without a commit request stays undecided')
    .from('Gray and Lamport 2006, section 4: an active leader may choose "aborted"')
    .settle()
    .expect(costs, '; rm1 working; rm2 working; client '),
  scenario('a participant refuses, and the abort needs no ballot')
    .from('Gray and Lamport 2006, section 4')
    .play(requested, prepare('rm1'), refuse('rm2'), lose('Prepare'), crash('rm2'), restart('rm2'))
    .settle()
    .expect(
      costs,
      'Request 1, Prepare 2, Phase2a 6, Phase2b 12, Abort 6; ' +
        'rm1 working prepared aborted; rm2 working refused; client aborted',
    ),
  scenario('lost messages are sent again, and nothing is written twice')
    .from('Gray and Lamport 2006, section 4: a node writes to stable storage before it sends')
    .play(requested, arriveAll('Prepare'), arriveAll('Phase2a'), lose('Phase2b'))
    // A participant in doubt repeats its vote, also after a crash.
    .play(
      crash('rm1'),
      restart('rm1'),
      rms.map((rm) => timer(rm, 'resend')),
    )
    .play(arriveAll('Phase2a'), arriveAll('Phase2b'), lose('Commit'))
    .play(
      rms.map((rm) => timer(rm, 'resend')),
      timer('client', 'retry'),
    )
    .play(arriveAll('Inquiry', 'Request'), arriveAll('Commit'))
    .expect((run) => {
      const written = [...acceptors, 'client'].map(
        (name) => run.world.nodes.get(name)?.records.length,
      );
      return `${ended(run)}; written ${written.join(' ')}`;
    }, 'committed,committed answer committed; written 2 2 2 1'),
  scenario('every query of the client returns the true outcome')
    .from('Gray and Lamport 2006, section 2: an outcome is stable')
    .play(requested, giveUp('client'), call('client', 'query'), giveUp('client'))
    .settle()
    .play(call('client', 'commit'), crash('client'), restart('client'), call('client', 'query'))
    .expect(
      (run) => `${ended(run)}; ${messageCounts(run)}`,
      'committed,committed answer info,fail,committed,committed; ' +
        'Request 1, Prepare 2, Inquiry 1, Phase2a 6, Phase2b 12, Commit 6',
    ),
  scenario('the decision is announced once, though acceptances arrive twice')
    .from('Gray and Lamport 2006, section 4: an outcome is stable')
    .play(requested, arriveAll('Prepare'), arriveAll('Phase2a'), twice('Phase2b'))
    .play(arriveAll('Phase2b'), arriveAll('Commit'))
    .expect(
      costs,
      'Request 1, Prepare 2, Phase2a 6, Phase2b 12, Commit 6; ' +
        'rm1 working prepared committed; rm2 working prepared committed; client committed',
    ),
  scenario('a vote that comes after the decision changes nothing')
    .from('Gray and Lamport 2006, section 4: one refusal is enough')
    .play(requested, refuse('rm2'), prepare('rm1'))
    .play(arriveAll('Phase2a'), arriveAll('Phase2b'), arriveAll('Abort'))
    .expect(
      costs,
      'Request 1, Prepare 2, Phase2a 6, Phase2b 12, Abort 6; ' +
        'rm1 working prepared aborted; rm2 working refused; client aborted',
    ),
  scenario('a participant in doubt refuses to read, and a committed one reads the new value')
    .from(
      'Gray and Lamport 2006, section 2: a prepared participant must be able to commit or abort',
    )
    .play(requested, call('rm1', 'read'), prepare('rm1'), call('rm1', 'read'))
    .play(crash('rm1'), restart('rm1'), timer('rm1', 'resend'))
    .play(arrive('Inquiry', 'rm1', 'leader1'))
    .settle()
    .play(call('rm2', 'read'), crash('rm2'), restart('rm2'), call('rm2', 'read'))
    .expect(ended, 'committed,committed answer committed,old,fail,new,new'),
  scenario('a participant that has voted is not asked again')
    .from('Gray and Lamport 2006, section 4')
    .play(requested, prepare('rm1'), arriveAll('Phase2a'), arriveAll('Phase2b'))
    .play(lose('Prepare'), timer('client', 'retry'), lose('Request'), timer('client', 'retry'))
    .play(arriveAll('Request'), arriveAll('Prepare'), arriveAll('Phase2a'))
    .play(arriveAll('Phase2b'), arriveAll('Commit'))
    .expect(
      costs,
      'Request 3, Prepare 3, Phase2a 6, Phase2b 12, Commit 6; ' +
        'rm1 working prepared committed; rm2 working prepared committed; client committed',
    ),
  scenario('a ballot is lost, and the leader starts another')
    .from('Gray and Lamport 2006, section 4: the leader tries again with a larger number')
    .play(requested, giveUp('client'), lose('Prepare'))
    .play(
      rms.map((rm) => timer('leader1', `vote ${rm}`)),
      lose('Phase1a'),
    )
    .settle()
    .expect(ended, 'aborted,aborted answer info'),
  scenario('the first leader is down, and all nodes ask the next one')
    .from('Gray and Lamport 2006, section 4: any leader will do')
    .play(crash('leader1'), call('client', 'commit'), lose('Request'), timer('client', 'retry'))
    .play(arriveAll('Request'), arriveAll('Prepare'), lose('Phase2a'))
    .play(timer('rm1', 'resend'), timer('rm1', 'resend'), arrive('Inquiry', 'rm1', 'leader2'))
    .play(restart('leader1'), timer('rm1', 'resend'), timer('client', 'retry'))
    .play(arrive('Inquiry', 'rm1', 'leader1'), arrive('Request', 'client', 'leader1'))
    .expect(ended, 'prepared,prepared answer none'),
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
    .expect(ended, 'committed,committed answer committed'),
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
    .expect(ended, 'aborted, answer aborted'),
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
    .expect(ended, 'prepared,prepared answer none,fail'),
  scenario('two leaders duel, one restarts, and one finally proceeds alone')
    .from('Fischer, Lynch and Paterson 1985; Lamport, Paxos Made Simple, 2001, section 2.4')
    .play(
      requested,
      rms.map(prepare),
      acceptors.map((acceptor) => vote('rm2', acceptor)),
    )
    .play(
      ['acc1', 'acc2'].map((acceptor) => accepted(acceptor, 'leader1', of('rm2', 0), 'prepared')),
    )
    .play(
      ['acc1', 'acc2'].map((acceptor) => accepted(acceptor, 'leader2', of('rm2', 0), 'prepared')),
    )
    .play(vote('rm1', 'acc3'), timer('leader1', 'vote rm1'))
    .play(
      ['acc1', 'acc2'].flatMap((acceptor) => [
        join('leader1', acceptor, of('rm1', 1)),
        joined(acceptor, 'leader1', of('rm1', 1), none),
      ]),
    )
    // The leader has proposed "aborted", and another ballot begins before that is delivered.
    .play(timer('leader2', 'vote rm1'))
    .play(['acc2', 'acc3'].map((acceptor) => join('leader2', acceptor, of('rm1', 2))))
    .play(propose('leader1', 'acc2', of('rm1', 1), 'aborted'))
    .play(propose('leader1', 'acc3', of('rm1', 1), 'aborted'))
    .play(joined('acc2', 'leader2', of('rm1', 2), none))
    .play(joined('acc3', 'leader2', of('rm1', 2), { ballot: 0, vote: 'prepared' }))
    // The leader's ballots are durable, so its next proposal must use a new one.
    .play(crash('leader1'), restart('leader1'), timer('leader1', 'vote rm1'))
    .play(propose('leader2', 'acc3', of('rm1', 2), 'prepared'))
    .play(['acc1', 'acc3'].map((acceptor) => join('leader1', acceptor, of('rm1', 3))))
    .play(propose('leader2', 'acc2', of('rm1', 2), 'prepared'))
    .play(joined('acc1', 'leader1', of('rm1', 3), none))
    .play(joined('acc3', 'leader1', of('rm1', 3), { ballot: 2, vote: 'prepared' }))
    .settle()
    .expect(ended, 'committed,committed answer committed'),
  recovering('duplicate promises for a ballot that its leader has forgotten are ignored'),
  recovering(
    'a leader recovers every ballot that it has begun, not only the last one',
    // It persists a ballot for another participant last.
    timer('leader1', 'vote rm2'),
  ),
  scenario('late and repeated promises lead to no second proposal')
    .from('Lamport, Paxos Made Simple, 2001, section 2.2: one proposal for each number')
    .play(requested, rms.map(prepare), vote('rm1', 'acc1'), lose('Phase2a', 'Phase2b'))
    .play(timer('leader1', 'vote rm1'), arriveAll('Phase1a'))
    .play(
      ['acc2', 'acc3', 'acc2', 'acc3'].map((acceptor) => duplicate('Phase1b', acceptor, 'leader1')),
    )
    .play(['acc1', 'acc2'].map((acceptor) => arrive('Phase1b', acceptor, 'leader1')))
    .play(arriveAll('Phase2a'), arriveAll('Phase2b'))
    // The vote is chosen: "prepared".
    .play(['acc2', 'acc3'].map((acceptor) => arrive('Phase1b', acceptor, 'leader1')))
    .play(crash('leader1'), restart('leader1'), arriveAll('Phase1b'))
    .settle()
    .expect(
      costs,
      'Request 1, Prepare 2, Phase2a 15, Phase2b 20, Phase1a 3, Phase1b 3, Inquiry 2, Commit 6; ' +
        'rm1 working prepared committed; rm2 working prepared committed; client committed',
    ),
  scenario('an acceptor dies before its promise leaves')
    .from('Gray and Lamport 2006, section 4: votes and promises are on stable storage')
    .play(requested, prepare('rm1'), timer('leader1', 'vote rm1'))
    .play(fatal(join('leader1', 'acc1', of('rm1', 1))), restart('acc1'))
    .play(join('leader1', 'acc2', of('rm1', 1)), arriveAll('Phase1b'))
    .settle()
    .expect(ended, 'aborted,aborted answer aborted'),
  scenario('an acceptor recovers its promise and its accepted vote')
    .from('Gray and Lamport 2006, section 4: its state is on stable storage')
    .play(
      requested,
      prepare('rm1'),
      ['acc1', 'acc2'].map((acceptor) => vote('rm1', acceptor)),
    )
    .play(crash('acc1'), restart('acc1'), crash('acc3'), timer('leader1', 'vote rm1'))
    .play(['acc1', 'acc2'].map((acceptor) => join('leader1', acceptor, of('rm1', 1))))
    .play(crash('acc1'), restart('acc1'))
    .play(
      ['acc1', 'acc2'].map((acceptor) =>
        joined(acceptor, 'leader1', of('rm1', 1), { ballot: 0, vote: 'prepared' }),
      ),
    )
    .play(
      ['acc1', 'acc2'].map((acceptor) => propose('leader1', acceptor, of('rm1', 1), 'prepared')),
    )
    .settle()
    .expect(ended, 'committed,committed answer committed'),
  scenario('a leader times out after another has committed, and finds the chosen vote')
    .from('Gray and Lamport 2006, section 4: a new ballot must keep a vote that may be chosen')
    .play(requested, rms.map(prepare))
    .play(rms.flatMap((rm) => [vote(rm, 'acc1'), vote(rm, 'acc2')]))
    .play(work('acc1', 'acc2', 'leader2'), lose('Phase2a', 'Phase2b'))
    .play(arrive('Commit', 'leader2', 'client'), arrive('Commit', 'leader2', 'rm1'))
    .play(lose('Commit'), timer('leader1', 'vote rm1'), work('leader1', 'acc1', 'acc2', 'rm2'))
    .settle()
    .expect(ended, 'committed,committed answer committed'),
];
