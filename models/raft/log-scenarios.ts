/** Scenarios of Raft: logs that diverge, and full, failing and corrupted disks. */
import {
  crash,
  cut,
  heal,
  loseAll,
  restart,
  rot,
  type Scenario,
  scenario,
  sync,
  synced,
  timer,
  work,
} from 'lockstep/model';
import { all, apart, ready, reports } from './checks.ts';
import { append, ask, deliver, duplicate, elect, overtake, put, servers, win } from './moves.ts';

export const logScenarios: readonly Scenario[] = [
  scenario('the entries of an old leader are replaced after one refusal')
    .from('Ongaro and Ousterhout 2014, section 5.3: optimized, if desired')
    .play(ready, cut(['s1'], ['s2', 's3']), cut(['s2', 's3'], ['s1']))
    .play(
      ['c1', 'c2', 'c3'].flatMap((c) => [
        put(c, `${c.slice(1)}a`),
        deliver('ClientRequest', c, 's1'),
      ]),
    )
    .play(synced('s1'), loseAll, elect('s2', 's3'), timer('c1', 'retry'), work('s2', 's3', 'c1'))
    .play(heal, timer('s2', 'heartbeat'), work(...servers))
    .check(
      reports(
        'c1 null, c2 waits, c3 waits',
        'rename 7, sync 36, write 27, election timer 26, PreVote 6:3, RequestVote 4:3, heartbeat timer 3, quorum timer 2, AppendEntries 18:14, Client 4:1, retry timer 4',
        's1 Follower 2, 0 + 1 2 2 (3); s2 Leader 2, 0 + 1 2 2 (3); s3 Follower 2, 0 + 1 2 2 (3)',
      ),
    ),
  scenario('late messages undo nothing')
    .from(
      'Ongaro and Ousterhout 2014, figure 2, AppendEntries 3: only if an existing entry conflicts',
    )
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(duplicate('AppendEntriesRequest', 's1', 's2'))
    .play(deliver('AppendEntriesRequest', 's1', 's2'))
    .play(synced('s2'), duplicate('AppendEntriesResponse', 's2', 's1'))
    .play(deliver('AppendEntriesResponse', 's2', 's1'), deliver('ClientResponse', 's1', 'c1'))
    .play(put('c2', '2a'), deliver('ClientRequest', 'c2', 's1'), synced('s1'))
    .play(overtake('AppendEntriesRequest', 's1', 's2'), synced('s2'))
    .play(overtake('AppendEntriesResponse', 's2', 's1'), deliver('ClientResponse', 's1', 'c2'))
    .play(deliver('AppendEntriesRequest', 's1', 's2'), synced('s2'))
    .play(deliver('AppendEntriesResponse', 's2', 's1'), loseAll)
    .check(
      reports(
        'c1 null, c2 null',
        'rename 6, sync 28, write 19, election timer 14, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 12:7, Client 2:2, retry timer 2',
        's1 Leader 1, 0 + 1 1 1 (3); s2 Follower 1, 0 + 1 1 1 (2); s3 Follower 1, 0 + 1 (1)',
      ),
    ),
  scenario('a server stops when its disk fails, and comes back with what it wrote')
    .from('Rebello et al., Can Applications Recover from fsync Failures?, ATC 2020')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(put('c2', '2a'), deliver('ClientRequest', 'c2', 's1'), synced('s1'))
    .play(put('c3', '3a'), deliver('ClientRequest', 'c3', 's1'), sync('s1', 'log', 'io error'))
    .play(restart('s1'), synced('s1'))
    // Both messages are answered, although only the first one needs a write.
    .play(deliver('AppendEntriesRequest', 's1', 's2'), deliver('AppendEntriesRequest', 's1', 's2'))
    .play(synced('s2'))
    .check(
      reports(
        'c1 waits, c2 waits, c3 waits',
        'rename 7, sync 34, write 23, election timer 14, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 8:6, Client 3, retry timer 3, halt (log: io error) 1',
        's1 Follower 1, 0 + 1 1 1 1 (0); s2 Follower 1, 0 + 1 1 1 (1); s3 Follower 1, 0 + 1 (1)',
      ),
    ),
  scenario('two logs that differ in two terms become one')
    .from('Ongaro and Ousterhout 2014, section 5.3, figure 7')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'), loseAll)
    .play(timer('s3', 'election'), timer('s2', 'election'), loseAll, win('s2', 's3'), loseAll)
    .play(put('c2', '2a'), loseAll, timer('c2', 'retry'), deliver('ClientRequest', 'c2', 's2'))
    .play(synced('s2'), loseAll, crash('s1'), restart('s1'), synced('s1'))
    .play(ask('s1', 's3'), loseAll, win('s1', 's3'), work(...servers))
    .check(
      reports(
        'c1 waits, c2 waits',
        'rename 8, sync 43, write 31, election timer 28, PreVote 12:5, RequestVote 6:4, heartbeat timer 3, quorum timer 3, AppendEntries 14:10, Client 3:1, retry timer 3',
        's1 Leader 3, 0 + 1 1 3 (3); s2 Follower 3, 0 + 1 1 3 (3); s3 Follower 3, 0 + 1 1 3 (3)',
      ),
    ),
  scenario("a heartbeat's answer does not confirm an entry that is still being written")
    .from('Ongaro 2014, section 10.2.1')
    .play(synced(...servers), ask('s1', 's2'), deliver('RequestVoteRequest', 's1', 's2'))
    .play(synced('s2'), deliver('RequestVoteResponse', 's2', 's1'), timer('s1', 'heartbeat'))
    .play(synced('s1'), deliver('AppendEntriesRequest', 's1', 's2'), synced('s2'))
    .play(deliver('AppendEntriesResponse', 's2', 's1'), loseAll)
    .check(
      reports(
        'no calls',
        'rename 6, sync 21, write 12, election timer 7, PreVote 2:1, RequestVote 2:1, heartbeat timer 2, quorum timer 1, AppendEntries 4:1',
        's1 Leader 1, 0 + 1 (0); s2 Follower 1, 0 + (0); s3 Follower 0, 0 + (0)',
      ),
    ),
  scenario('a full disk log refuses entries until a snapshot makes room')
    .from('Mohan et al. 1992, section 3.1: a log of bounded size')
    .play(ready, append('c1', '1a'), Array(12).fill(duplicate('ClientRequest', 'c1', 's1')))
    .play(Array(13).fill(deliver('ClientRequest', 'c1', 's1')))
    .play(sync('s1', 'log'), work('s1', 's2'), all)
    // The server crashes in its start, after renaming the control file. The log is still the old one.
    .play(crash('s1'), restart('s1'), sync('s1', 'control file'), sync('s1', 'control name'))
    .play(crash('s1'), restart('s1'), synced('s1'))
    .check(
      reports(
        'c1 null',
        'rename 17, sync 63, write 50, election timer 32, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 23:23, Client 1:10, retry timer 1, InstallSnapshot 1:1',
        's1 Follower 1, 9 + 1 1 (9); s2 Follower 1, 10 + 1 (11); s3 Follower 1, 9 + 1 1 (11)',
      ),
    ),
  scenario('a server with a damaged file refuses to start')
    .from('Alagappan et al., Protocol-Aware Recovery for Consensus-Based Storage, FAST 2018')
    .check(
      apart(
        [
          ...ready,
          put('c1', '1a'),
          all,
          ...servers.map((name) => crash(name)),
          rot('s1', 'control', 20),
          rot('s2', 'log.1', 600),
          rot('s3', 'log.1', 1044),
          ...servers.map(restart),
        ],
        reports(
          'c1 null',
          'rename 6, sync 28, write 19, election timer 15, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 8:8, Client 1:1, retry timer 1, halt (the control file is corrupt) 1, halt (frame 2 is corrupt: frame 3 knew it to be durable) 1',
          's1 down; s2 down; s3 Follower waits for ',
        ),
      ),
    ),
  scenario('an old refusal arrives late, and the leader ignores it')
    .from('Ongaro 2014, section 10.2.2: messages that overtake each other')
    .play(ready, timer('s3', 'election'), timer('s2', 'election'), loseAll)
    // s1 has two entries of term 2, s3 one of term 3, and no other server has any of them.
    .play(timer('s1', 'quorum'), timer('s1', 'quorum'), win('s1', 's2'), loseAll)
    .play(put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'), loseAll)
    .play(ask('s3', 's2'), loseAll, win('s3', 's2'), loseAll)
    .play(timer('s1', 'quorum'), ask('s1', 's2'), loseAll, win('s1', 's2'))
    .play(timer('s1', 'heartbeat'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), deliver('AppendEntriesRequest', 's1', 's3'))
    // The server waits for its disk, and so sends nothing between the two.
    .play(synced('s3'), put('c2', '2a'), deliver('ClientRequest', 'c2', 's1'))
    .play(overtake('AppendEntriesResponse', 's3', 's1'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'), synced('s1'), loseAll)
    .check(
      reports(
        'c1 waits, c2 waits',
        'rename 8, sync 42, write 31, election timer 29, PreVote 16:7, RequestVote 8:5, heartbeat timer 5, quorum timer 5, AppendEntries 13:6, Client 2, retry timer 2',
        's1 Leader 4, 0 + 1 2 2 4 4 (1); s2 Follower 4, 0 + 1 (1); s3 Follower 4, 0 + 1 3 (1)',
      ),
    ),
  scenario('entries that arrive again are not written again')
    .from('Ongaro and Ousterhout 2014, figure 2, AppendEntries 4')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(put('c2', '2a'), deliver('ClientRequest', 'c2', 's1'), synced('s1'))
    .play(overtake('AppendEntriesRequest', 's1', 's3'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'))
    .play([1, 2].flatMap(() => [deliver('AppendEntriesRequest', 's1', 's3'), synced('s3')]))
    .play(loseAll)
    .check(
      reports(
        'c1 waits, c2 waits',
        'rename 6, sync 28, write 19, election timer 14, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 9:7, Client 2, retry timer 2',
        's1 Leader 1, 0 + 1 1 1 (1); s2 Follower 1, 0 + 1 (1); s3 Follower 1, 0 + 1 1 1 (1)',
      ),
    ),
  scenario('figure 8: an entry of an old term is not committed by counting')
    .from('Ongaro and Ousterhout 2014, figure 8, (a) to (c)')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), put('c2', '2a'))
    .play(deliver('ClientRequest', 'c2', 's1'), synced('s1'), loseAll)
    .play(timer('s3', 'election'), loseAll, win('s2', 's3'), loseAll)
    .play(crash('s1'), restart('s1'), synced('s1'), ask('s1', 's3'), loseAll, win('s1', 's3'))
    .play(
      [1, 2].flatMap(() => [
        deliver('AppendEntriesRequest', 's1', 's3'),
        synced('s3'),
        deliver('AppendEntriesResponse', 's3', 's1'),
      ]),
    )
    // The server's records alternate between votes and entries.
    .play(loseAll, crash('s3'), restart('s3'), synced('s3'))
    .check(
      reports(
        'c1 waits, c2 waits',
        'rename 8, sync 44, write 31, election timer 23, PreVote 10:5, RequestVote 6:4, heartbeat timer 3, quorum timer 3, AppendEntries 12:6, Client 2, retry timer 2',
        's1 Leader 3, 0 + 1 1 1 3 (0); s2 Leader 2, 0 + 1 2 (1); s3 Follower 3, 0 + 1 1 1 (0)',
      ),
    ),
  scenario('a late success spares the leader from sending old entries again')
    .from('Ongaro 2014, section 10.2.2')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(put('c2', '2a'), deliver('ClientRequest', 'c2', 's1'), synced('s1'))
    .play(overtake('AppendEntriesRequest', 's1', 's3'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), synced('s3'))
    .play(put('c3', '3a'), deliver('ClientRequest', 'c3', 's1'))
    .play(
      [1, 2].map(() => deliver('AppendEntriesResponse', 's3', 's1')),
      synced('s1'),
      loseAll,
    )
    .check(
      reports(
        'c1 waits, c2 waits, c3 waits',
        'rename 6, sync 28, write 19, election timer 13, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 10:6, Client 3:1, retry timer 3',
        's1 Leader 1, 0 + 1 1 1 1 (2); s2 Follower 1, 0 + 1 (1); s3 Follower 1, 0 + 1 1 (1)',
      ),
    ),
  scenario('an empty server gets the whole log')
    .from('Ongaro and Ousterhout 2014, section 5.3')
    .play(synced(...servers), elect('s1', 's2'), loseAll)
    .play(timer('s1', 'heartbeat'), work(...servers))
    .check(
      reports(
        'no calls',
        'rename 6, sync 24, write 15, election timer 11, PreVote 2:1, RequestVote 2:1, heartbeat timer 2, quorum timer 1, AppendEntries 7:5',
        's1 Leader 1, 0 + 1 (1); s2 Follower 1, 0 + 1 (1); s3 Follower 1, 0 + 1 (1)',
      ),
    ),
];
