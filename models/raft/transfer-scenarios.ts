/** Scenarios of Raft: leadership transfers that succeed or fail. */
import {
  crash,
  createWorld,
  loseAll,
  played,
  type Scenario,
  scenario,
  synced,
  timer,
  tryInput,
  work,
} from 'lockstep/model';
import { all, ending, ready, reports, two } from './checks.ts';
import { deliver, drop, duplicate, elect, get, put, transfer } from './moves.ts';
import { configured, replayedRaft } from './scopes.ts';

const five = ['s1', 's2', 's3', 's4', 's5'];

export const transferScenarios: readonly Scenario[] = [
  scenario('s1 transfers leadership to s2, and no request waits for a time-out')
    .from('Ongaro 2014, section 3.10')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    // The leader has accepted this request, and accepts no more.
    .play(transfer('s1', 's2'), put('c2', '2a'), deliver('ClientRequest', 'c2', 's1'), all)
    .check(
      ending(
        'c1 null, c2 null',
        's1 Follower 2, 2 + 2 2 (4); s2 Leader 2, 1 + 1 2 2 (4); s3 Follower 2, 2 + 2 2 (4)',
      ),
    ),
  scenario('a leader answers its reads before it transfers leadership')
    .from('Ongaro 2014, section 3.10, step 1')
    .play(ready, get('c1'), deliver('ClientRequest', 'c1', 's1'), transfer('s1', 's2'), all)
    .check(
      ending(
        'c1 null',
        's1 Follower 2, 0 + 1 2 (2); s2 Leader 2, 0 + 1 2 (2); s3 Follower 2, 0 + 1 2 (2)',
      ),
    ),
  scenario('the other server is down, and the leader continues')
    .from('Ongaro 2014, section 3.10: the prior leader aborts the transfer')
    .play(ready, crash('s3'), transfer('s1', 's3'), put('c1', '1a'), two('c1'))
    .play(timer('s1', 'quorum'), two('c1'))
    .check(
      reports(
        'c1 null',
        'rename 6, sync 26, write 17, election timer 13, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 3, AppendEntries 8:6, TimeoutNow 1, Client 2:1, retry timer 2, Redirect 2',
        's1 Leader 1, 0 + 1 1 (2); s2 Follower 1, 0 + 1 1 (2); s3 down',
      ),
    ),
  scenario('a server first gets the entries that it lacks, then the leadership')
    .from('Ongaro 2014, section 3.10, step 2')
    .play(ready, put('c1', '1a'), two('c1'), loseAll, transfer('s1', 's3'))
    .play(timer('s1', 'heartbeat'), all)
    .check(
      ending(
        'c1 null',
        's1 Follower 2, 0 + 1 1 2 (3); s2 Follower 2, 0 + 1 1 2 (3); s3 Leader 2, 0 + 1 1 2 (3)',
      ),
    ),
  scenario('the successor has a command, and it is answered before the leader transfers leadership')
    .from('Ongaro 2014, section 3.10, step 1')
    .check(({ world: { options } }) => {
      const among = work(...five, 'c1');
      const run = played(createWorld(configured({ ...replayedRaft, servers: five }), options), [
        synced(...five),
        ...elect('s1', ...five.slice(1)),
        among,
        put('c1', '1a'),
        deliver('ClientRequest', 'c1', 's1'),
        synced('s1'),
        deliver('AppendEntriesRequest', 's1', 's2'),
        synced('s2'),
        transfer('s1', 's2'),
        deliver('AppendEntriesResponse', 's2', 's1'),
        among,
      ]);
      if (typeof run === 'string') return run;
      return run.world.history[0]?.outcome === undefined ? 'c1 waits' : undefined;
    }),
  scenario('an invalid transfer request changes nothing')
    .from('etcd-io/raft: a transfer to the leader itself is ignored')
    .play(ready, tryInput('s1', { type: 'transfer', target: 's1' }))
    .play(tryInput('s1', { type: 'transfer', target: 's9' }))
    .play(tryInput('s2', { type: 'transfer', target: 's3' }), put('c1', '1a'), all)
    // s2 still redirects to the leader.
    .play(put('c2', '2a'), drop('ClientRequest', 'c2', 's1'), timer('c2', 'retry'), all)
    .check(
      ending(
        'c1 null, c2 null',
        's1 Leader 1, 0 + 1 1 1 (3); s2 Follower 1, 0 + 1 1 1 (3); s3 Follower 1, 0 + 1 1 1 (3)',
      ),
    ),
  scenario('TimeoutNow is lost, sent again, and duplicated')
    .from('etcd-io/raft: MsgTimeoutNow is sent at every answer of the transferee')
    .play(ready, transfer('s1', 's2'), drop('TimeoutNowRequest', 's1', 's2'))
    .play(timer('s1', 'heartbeat'), deliver('AppendEntriesRequest', 's1', 's2'))
    .play(deliver('AppendEntriesResponse', 's2', 's1'))
    .play(duplicate('TimeoutNowRequest', 's1', 's2'), deliver('TimeoutNowRequest', 's1', 's2'))
    .play(deliver('TimeoutNowRequest', 's1', 's2'), all)
    .check(
      ending(
        'no calls',
        's1 Follower 2, 0 + 1 2 (2); s2 Leader 2, 0 + 1 2 (2); s3 Follower 2, 0 + 1 2 (2)',
      ),
    ),
];
