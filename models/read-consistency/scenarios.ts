/** Scripted runs: how a store that replies too soon goes wrong, and where each level ends. */
import {
  apply,
  arrive,
  heal,
  loseAll,
  type Moves,
  type RunCheck,
  reboot,
  type Scenario,
  scenario,
  synced,
  textIs,
  timer,
  work,
} from 'lockstep/model';
import type { Level } from '../../impl/read-consistency/message.ts';
import { clientScenarios } from './client-scenarios.ts';
import { judgeLevel, promised } from './guarantees.ts';
import { migrationScenarios } from './migration-scenarios.ts';
import { all, cutOff, done, messagesOf, started, summary, timeIsOver } from './moves.ts';
import { optionScenarios } from './option-scenarios.ts';
import { readingScenarios } from './reading-scenarios.ts';
import { replicas } from './scopes.ts';
import { elect, put, read, replicaIn } from './workload.ts';

const ongaro = 'Ongaro 2014, section 6.4';
const terry = 'Terry et al. 1994';

const heartbeat = (leader: string): Moves => [timer(leader, 'heartbeat'), all];
const campaignOfR2: Moves = [timer('r3', 'election'), timer('r2', 'election'), all];
/** The promises of the followers end, and they elect r2. */
const failover: Moves = [
  timeIsOver('promise', 'r2', 'r3'),
  timer('r3', 'election'),
  loseAll,
  timer('r2', 'election'),
  all,
];

/** The run has these results, and the reads of this level break the guarantee of the stronger one. */
function breaks(level: Level, stronger: Level, results: string): RunCheck {
  return (run) => {
    const { verdict } = judgeLevel(run.world.history, level, promised[stronger]);
    const kept = verdict === 'violation' ? undefined : `${level} reads pass as ${stronger} reads`;
    return textIs(summary, results)(run) ?? kept;
  };
}

const leaders =
  (...expected: readonly string[]): RunCheck =>
  ({ world }) => {
    const actual = replicas.filter((node) => replicaIn(world, node)?.raft.server.role === 'Leader');
    return `${actual}` === `${expected}` ? undefined : `the leaders are: ${actual}`;
  };

const leaderReads: readonly Scenario[] = [
  scenario('each level costs the messages that the README lists')
    .from('Abadi 2012: without a partition, too, consistency costs latency')
    .play(started, done(put('alice', 'a'), read('alice', 'strong')))
    .play(done(read('alice', 'lease'), read('alice', 'lease')))
    .play(done(read('alice', 'bounded'), read('alice', 'bounded')))
    .play(done(read('alice', 'session'), read('alice', 'any')))
    .expect(messagesOf, '10 6 6 2 8 2 2 2'),
  scenario('a deposed leader does not answer a strong read')
    .from('Kingsbury, Jepsen: etcd and Consul, 2014')
    .play(started, done(put('alice', 'old')), cutOff('r1', 'carol'), failover)
    .play(done(put('alice', 'new', 'x', 'r2'), read('carol', 'any', 'r1')))
    .play(done(read('carol', 'strong', 'r1')))
    .settle()
    .check(breaks('any', 'strong', 'alice put ok, alice put ok, carol any old, carol strong new')),
  scenario('a new leader answers no strong read before its first entry is committed')
    .from(`${ongaro}: it has all committed entries, but does not know which they are`)
    .play(started, put('alice', 'a'), arrive('ClientRequest'), synced('r1'))
    .play(arrive('AppendEntriesRequest r2'), synced('r2'))
    .play(arrive('AppendEntriesResponse r2', 'ClientResponse'), loseAll, cutOff('r1'))
    .play(
      timeIsOver('promise', 'r2', 'r3'),
      timer('r3', 'election'),
      loseAll,
      timer('r2', 'election'),
    )
    .play(arrive('PreVoteRequest r3', 'PreVoteResponse'), synced('r2'))
    .play(
      arrive('RequestVoteRequest r3'),
      synced('r3'),
      arrive('RequestVoteResponse'),
      synced('r2'),
    )
    .play(read('carol', 'any', 'r2'), arrive('Read', 'Value'))
    .play(read('carol', 'strong', 'r2'), arrive('Read'), all)
    .expect(summary, 'alice put ok, carol any nothing, carol strong a'),
  scenario('a leader that loses its quorum is notified, and redirects its readers')
    .from('Ongaro 2014, section 6.2: CheckQuorum')
    .play(started, done(read('bob', 'lease')), cutOff('r1', 'bob'))
    .play(timer('r1', 'quorum'), timer('r1', 'quorum'), done(read('bob', 'lease')))
    .expect(summary, 'bob lease nothing, bob lease open')
    .check(leaders()),
];

const leaseReads: readonly Scenario[] = [
  scenario('a leader with a lease answers alone, and no other is elected meanwhile')
    .from(`${ongaro}.1`)
    .play(started, done(put('alice', 'a'), read('bob', 'lease')), cutOff('r1', 'bob'))
    .play(timeIsOver('promise', 'r2'), campaignOfR2, done(read('bob', 'lease')))
    .expect(summary, 'alice put ok, bob lease a, bob lease a')
    .check(leaders('r1')),
  scenario('a follower restarts, and keeps a promise that it may have given')
    .from('Gray and Cheriton 1989: after a crash, wait for the longest lease')
    .play(started, done(read('bob', 'lease')), cutOff('r1', 'bob'), reboot('r3'), all)
    .play(timeIsOver('promise', 'r2'), timer('r2', 'election'), all)
    .check(leaders('r1')),
  scenario('both followers restart during a lease, and elect no other leader')
    .from('Gray and Cheriton 1989: after a crash, wait for the longest lease')
    // Only a run on a clock requires lease reads to be fresh.
    .play({ type: 'startClock', delay: 2 }, started)
    .play(done(put('alice', 'old'), read('bob', 'lease')), cutOff('r1', 'bob'))
    .play(reboot('r2'), reboot('r3'), all, elect('r2'), all)
    .play(done(put('alice', 'new', 'x', 'r2'), read('bob', 'lease')))
    .expect(summary, 'alice put ok, bob lease old, alice put open, bob lease old')
    .check(leaders('r1')),
  scenario("a leader's clock stands still, and its lease read misses a write")
    .from(`${ongaro}.1: a lease needs bounded clock drift`)
    .play(started, done(put('alice', 'old'), read('bob', 'lease')), cutOff('r1', 'bob'), failover)
    .play(done(put('alice', 'new', 'x', 'r2'), read('bob', 'lease')))
    .play(timer('r1', 'lease'), done(read('bob', 'lease')))
    .check(
      breaks(
        'lease',
        'lease',
        'alice put ok, bob lease old, alice put ok, bob lease old, bob lease open',
      ),
    ),
  scenario('a leader that has begun a transfer holds no lease, even if the transfer seems to fail')
    .from('Ongaro 2014, section 6.4.1: a transfer overrides the promises')
    .play(started, done(read('bob', 'lease')), elect('r2'), arrive('Handover'))
    .play(timer('r1', 'quorum'), read('bob', 'lease'), arrive('Read'), work('r1', 'r3', 'bob'))
    .play(arrive('TimeoutNowRequest'), cutOff('r1', 'bob'), all)
    .play(done(put('alice', 'a', 'x', 'r2'), read('bob', 'lease')))
    .expect(summary, 'bob lease nothing, bob lease nothing, alice put ok, bob lease open'),
  scenario('a write does not end the lease')
    .from('the README: a lease read costs two messages while the lease lasts')
    .play(started, done(read('bob', 'lease'), put('alice', 'a'), read('bob', 'lease')))
    .expect(messagesOf, '6 10 2'),
  scenario('the input `elected` is ignored by the leader, and by a replica that is still starting')
    .from('a transfer to itself would cost the leader its leases')
    .play(started, reboot('r2'))
    .check(({ world }) => {
      const taker = ['r1', 'r2'].find((node) => apply(world, elect(node)) !== undefined);
      return taker && `${taker} takes the input`;
    }),
  scenario('a request for a transfer that was sent in an earlier term is ignored')
    .from('a message may be delayed for any time')
    .play(started, cutOff('r3'), elect('r3'), done(elect('r2'), elect('r1')))
    .play(heal, arrive('Handover'), all, heartbeat('r1'))
    .check(leaders('r1')),
];

const lagging: Moves = [...started, cutOff('r3', 'bob'), ...done(put('alice', 'a')), loseAll, heal];

const followerReads: readonly Scenario[] = [
  scenario('Alice moves to a lagging follower, and still reads her own write')
    .from(`${terry}: read your writes`)
    .play(lagging, done(read('bob', 'session', 'r3'), read('alice', 'session', 'r3')))
    .play(heartbeat('r1'))
    .check(breaks('session', 'strong', 'alice put ok, bob session nothing, alice session a')),
  scenario('Alice reads a stale state, and her session does not go back')
    .from(`${terry}: monotonic reads`)
    .play(lagging, done(read('alice', 'any', 'r3'), read('alice', 'session', 'r3')))
    .play(heartbeat('r1'))
    .check(breaks('any', 'session', 'alice put ok, alice any nothing, alice session a')),
  scenario('a bounded read misses a recent write of its own client, until the bound ends')
    .from('Azure Cosmos DB: bounded staleness does not imply read your writes')
    .play(started, done(read('alice', 'bounded', 'r3')), cutOff('r3'), done(put('alice', 'a')))
    .play(loseAll, heal, done(read('alice', 'bounded', 'r3')), timer('r3', 'bound'))
    .play(done(read('alice', 'bounded', 'r3')))
    .check(
      breaks(
        'bounded',
        'session',
        'alice bounded nothing, alice put ok, alice bounded nothing, alice bounded a',
      ),
    ),
  scenario('no replica shows a write that the next leader overwrites')
    .from('MongoDB: read concern local shows writes that are rolled back')
    .play(started, cutOff('r1', 'alice', 'bob'), done(put('alice', 'lost')))
    .play(done(read('bob', 'any', 'r1')), failover, loseAll, heal, heartbeat('r2'))
    .play(done(read('bob', 'session', 'r1')))
    .expect(summary, 'alice put open, bob any nothing, bob session nothing'),
];

export const scenarios: readonly Scenario[] = [
  ...leaderReads,
  ...leaseReads,
  ...followerReads,
  ...clientScenarios,
  ...readingScenarios,
  ...optionScenarios,
  ...migrationScenarios,
];
