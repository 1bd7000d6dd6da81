/** Scenarios of Raft: slow, full, failing and corrupted disks. */
import {
  crash,
  type Event,
  loseAll,
  type Move,
  restart,
  type Scenario,
  scenario,
  sync,
  synced,
  timer,
  work,
} from 'lockstep/model';
import { all, apart, ending, ready, reports, two } from './checks.ts';
import { append, deliver, duplicate, elect, get, overtake, put, servers } from './moves.ts';

const opening = [sync('s3', 'control file'), sync('s3', 'control name')];

const snapped = [
  ...ready,
  ...['1a', '1b', '1c', '1e'].flatMap((value) => [append('c1', value), all]),
];

/** One command that is logged `count` times. */
const many = (client: string, count: number): readonly (Move | Event)[] => [
  append(client, `${client.slice(1)}d`),
  ...Array(count - 1).fill(duplicate('ClientRequest', client, 's1')),
  ...Array(count).fill(deliver('ClientRequest', client, 's1')),
];

export const diskScenarios: readonly Scenario[] = [
  scenario("a slow disk delays the leader's messages and keeps their order")
    .from('Ongaro 2014, section 10.2.1')
    .play(ready, append('c3', '3a'), duplicate('ClientRequest', 'c3', 's1'))
    .play(deliver('ClientRequest', 'c3', 's1'), work(...servers))
    .play(deliver('ClientResponse', 's1', 'c3'), timer('s1', 'heartbeat'))
    .play(deliver('AppendEntriesRequest', 's1', 's2'), put('c1', '1a'))
    .play(deliver('ClientRequest', 'c1', 's1'), deliver('ClientRequest', 'c3', 's1'))
    .play(get('c2'), deliver('ClientRequest', 'c2', 's1'), timer('s1', 'heartbeat'))
    .play(deliver('AppendEntriesResponse', 's2', 's1'), synced('s1'))
    // The response that commits the entry and confirms the read arrives while the next entry is being written.
    .play(put('c3', '3b'), deliver('ClientRequest', 'c3', 's1'))
    .play(overtake('AppendEntriesRequest', 's1', 's2'), synced('s2'))
    .play(deliver('AppendEntriesResponse', 's2', 's1'), synced('s1'), all)
    .check(
      reports(
        'c3 null, c1 null, c2 "1a", c3 null',
        'rename 6, sync 33, write 24, election timer 25, PreVote 2:2, RequestVote 2:2, heartbeat timer 3, quorum timer 1, AppendEntries 18:18, Client 4:5, retry timer 4',
        's1 Leader 1, 0 + 1 1 1 1 (4); s2 Follower 1, 0 + 1 1 1 1 (4); s3 Follower 1, 0 + 1 1 1 1 (4)',
        'x=3b; c1 1, c3 2',
      ),
    ),
  scenario('slow disks: the leader steps down, and a follower campaigns')
    .from('Ongaro 2014, sections 6.2 and 10.2.1')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(put('c2', '2a'), deliver('ClientRequest', 'c2', 's1'))
    .play(timer('s1', 'quorum'), timer('s1', 'quorum'))
    .play(deliver('AppendEntriesRequest', 's1', 's2'), timer('s2', 'election'))
    .play(timer('s3', 'election'), deliver('PreVoteRequest', 's3', 's2'))
    .play(synced('s1', 's2'), work('s2', 's3'), loseAll)
    .check(
      reports(
        'c1 waits, c2 waits',
        'rename 6, sync 31, write 22, election timer 20, PreVote 6:4, RequestVote 4:3, heartbeat timer 2, quorum timer 3, AppendEntries 11:8, Client 2:1, retry timer 2',
        's1 Follower 1, 0 + 1 1 1 (1); s2 Leader 2, 0 + 1 1 2 (3); s3 Follower 2, 0 + 1 1 2 (3)',
      ),
    ),
  scenario('a server with a full write queue ignores messages')
    .from('Little 1961: what waits has a bound, or the wait has none')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'))
    .play(Array(6).fill(timer('s1', 'heartbeat')))
    .play(get('c2'), deliver('ClientRequest', 'c2', 's1'), synced('s1'), loseAll)
    .play(timer('s1', 'heartbeat'), all)
    .check(
      reports(
        'c1 null, c2 waits',
        'rename 6, sync 27, write 18, election timer 17, PreVote 2:2, RequestVote 2:2, heartbeat timer 8, quorum timer 1, AppendEntries 22:10, Client 2:1, retry timer 2',
        's1 Leader 1, 0 + 1 1 (2); s2 Follower 1, 0 + 1 1 (2); s3 Follower 1, 0 + 1 1 (2)',
      ),
    ),
  scenario('a server that is still starting ignores messages')
    .from('Pillai et al., OSDI 2014: reading does not prove that it is durable')
    .play(ready, crash('s3'), put('c1', '1a'), two('c1'), restart('s3'))
    .play(timer('s1', 'heartbeat'), deliver('AppendEntriesRequest', 's1', 's3'))
    .play(opening, sync('s3', 'segment'), crash('s3'), restart('s3'))
    .play(opening, sync('s3', 'segment'), sync('s3', 'segment'), put('c2', '2a'))
    .play(deliver('ClientRequest', 'c2', 's1'), synced('s1'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), synced('s3'), loseAll)
    .check(
      reports(
        'c1 null, c2 waits',
        'rename 8, sync 36, write 24, election timer 14, PreVote 2:2, RequestVote 2:2, heartbeat timer 2, quorum timer 1, AppendEntries 12:6, Client 2:1, retry timer 2',
        's1 Leader 1, 0 + 1 1 1 (2); s2 Follower 1, 0 + 1 1 (2); s3 Follower 1, 0 + 1 (0)',
      ),
    ),
  scenario('commands that span frames of the log survive a crash')
    .from('Mohan et al. 1992, section 3.1: a log of bounded size')
    .check(
      apart(
        [
          ...ready,
          put('c2', 'b'.repeat(900)),
          deliver('ClientRequest', 'c2', 's1'),
          put('c3', 'c'.repeat(900), 'y'),
          deliver('ClientRequest', 'c3', 's1'),
          work(...servers, 'c2', 'c3'),
          crash('s2'),
          restart('s2'),
          synced('s2'),
        ],
        ending(
          'c2 null, c3 null',
          's1 Leader 1, 0 + 1 1 1 (3); s2 Follower 1, 0 + 1 1 1 (0); s3 Follower 1, 0 + 1 1 1 (3)',
        ),
      ),
    ),
  scenario('all servers crash after a snapshot, and nothing is missing')
    .from('Ongaro and Ousterhout 2014, section 7')
    .play(
      snapped,
      servers.map((name) => crash(name)),
      servers.map(restart),
      synced(...servers),
    )
    .play(elect('s1', 's2', 's3'), work(...servers), append('c1', '1d'), all)
    .check(
      reports(
        'c1 null, c1 null, c1 null, c1 null, c1 null',
        'rename 12, sync 66, write 48, election timer 42, PreVote 4:4, RequestVote 4:4, heartbeat timer 2, quorum timer 2, AppendEntries 28:28, Client 5:7, retry timer 5',
        's1 Leader 2, 3 + 1 1 2 2 (7); s2 Follower 2, 3 + 1 1 2 2 (7); s3 Follower 2, 3 + 1 1 2 2 (7)',
        'x=1a1b1c1e1d; c1 5',
      ),
    ),
  scenario('a half full log makes the server take a snapshot')
    .from('Mohan et al. 1992, section 3.1: a log of bounded size')
    .play(snapped, many('c1', 8), sync('s1', 'log'), synced('s1'), loseAll, many('c2', 7))
    .check(
      reports(
        'c1 null, c1 null, c1 null, c1 null, c1 waits, c2 waits',
        'rename 11, sync 51, write 48, election timer 27, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 24:20, Client 6:4, retry timer 6',
        's1 Leader 1, 4 + 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 (5); s2 Follower 1, 3 + 1 1 (5); s3 Follower 1, 3 + 1 1 (5)',
      ),
    ),
  scenario('no snapshot is taken for entries that are not synced yet')
    .from('Mohan et al. 1992, section 3.1: a log of bounded size')
    .play(snapped, many('c1', 8))
    .check(
      reports(
        'c1 null, c1 null, c1 null, c1 null, c1 waits',
        'rename 9, sync 44, write 39, election timer 27, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 20:20, Client 5:4, retry timer 5',
        's1 Leader 1, 3 + 1 1 1 1 1 1 1 1 1 1 (5); s2 Follower 1, 3 + 1 1 (5); s3 Follower 1, 3 + 1 1 (5)',
      ),
    ),
  scenario('a sync fails, and the entries are on the disk all the same')
    .from('Rebello et al., Can Applications Recover from fsync Failures?, ATC 2020')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(put('c2', '2a'), deliver('ClientRequest', 'c2', 's1'), synced('s1'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), deliver('AppendEntriesRequest', 's1', 's3'))
    .play(sync('s3', 'log', 'io error'), restart('s3'), synced('s3'), loseAll)
    .check(
      reports(
        'c1 waits, c2 waits',
        'rename 7, sync 32, write 22, election timer 14, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 8:4, Client 2, retry timer 2, halt (log: io error) 1',
        's1 Leader 1, 0 + 1 1 1 (1); s2 Follower 1, 0 + 1 (1); s3 Follower 1, 0 + 1 1 1 (0)',
      ),
    ),
  scenario('a restarted server keeps the entries that replaced its own')
    .from('Ongaro and Ousterhout 2014, figure 2: updated on stable storage before responding')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'))
    .play(put('c2', '2a'), deliver('ClientRequest', 'c2', 's1'), synced('s1'), loseAll)
    .play(elect('s2', 's3'), timer('s2', 'heartbeat'), work(...servers))
    .play(crash('s1'), restart('s1'), synced('s1'))
    .check(
      reports(
        'c1 waits, c2 waits',
        'rename 7, sync 36, write 25, election timer 23, PreVote 6:3, RequestVote 4:3, heartbeat timer 3, quorum timer 2, AppendEntries 12:10, Client 2, retry timer 2',
        's1 Follower 2, 0 + 1 2 (0); s2 Leader 2, 0 + 1 2 (2); s3 Follower 2, 0 + 1 2 (2)',
      ),
    ),
  scenario('a shorter control file overwrites a longer one')
    .from('Pillai et al., All File Systems Are Not Created Equal, OSDI 2014')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(put('c2', '2a'), deliver('ClientRequest', 'c2', 's1'), synced('s1'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), deliver('AppendEntriesRequest', 's1', 's3'))
    // The process crashes, and the restart rewrites the entries that it finds. Then the machine crashes, and of the unsynced data
    // only the new control file survives.
    .play(crash('s3', { writes: 'cache' }), restart('s3'), crash('s3', { writes: [2, 3] }))
    .play(restart('s3'), synced('s3'), crash('s3'), restart('s3'), synced('s3'), loseAll)
    .play(timer('s1', 'heartbeat'), work(...servers))
    .check(
      reports(
        'c1 waits, c2 waits',
        'rename 8, sync 40, write 28, election timer 21, PreVote 2:2, RequestVote 2:2, heartbeat timer 2, quorum timer 1, AppendEntries 14:10, Client 2:2, retry timer 2',
        's1 Leader 1, 0 + 1 1 1 (3); s2 Follower 1, 0 + 1 1 1 (3); s3 Follower 1, 0 + 1 1 1 (3)',
      ),
    ),
  scenario('the folder could not be synced, and the server makes its files again')
    .from('Rebello et al. 2020: the sync after a failed one succeeds without writing the data')
    .play(opening, sync('s3', 'segment'), sync('s3', 'segment'))
    .play(sync('s3', 'log names', 'io error'), restart('s3'), ready)
    .play(append('c1', '1a'), all, crash('s3'), restart('s3'), all)
    .check(reports('c1 null')),
  scenario('the name of the control file is not durable, and the log stays until it is')
    .from('Rebello et al. 2020: after a failed sync, what is read need not be on the disk')
    .play(ready, append('c1', '1a'), all, crash('s3'), restart('s3'))
    // The new control file has all entries. It is read at the next start, but would not survive a power failure.
    .play(sync('s3', 'control file'), sync('s3', 'control name', 'io error'), restart('s3'))
    .play(crash('s3', { writes: [0, 1] }), restart('s3'), all)
    .check(
      ending(
        'c1 null',
        's1 Leader 1, 0 + 1 1 (2); s2 Follower 1, 0 + 1 1 (2); s3 Follower 1, 0 + 1 1 (0)',
      ),
    ),
];
