/** Scenarios of Raft: snapshots, what they replace, and how they are sent. */
import {
  crash,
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
import type { Node } from '../../impl/raft/node-state.ts';
import { all, ending, ready, reports, two } from './checks.ts';
import { ask, deliver, drop, duplicate, elect, get, overtake, put, servers, win } from './moves.ts';
import { leads } from './steps.ts';

/** s3 comes back, and lacks four commands that the snapshot of s1 covers. */
export const away = [
  ...ready,
  crash('s3'),
  put('c1', '1a'),
  two('c1'),
  put('c2', '2a'),
  two('c2'),
  put('c1', '1b'),
  two('c1'),
  put('c3', '3a'),
  two('c3'),
  loseAll,
  restart('s3'),
  synced('s3'),
];

/** s3 has refused an entry, and a snapshot is on its way to it. */
const lacking = [
  ...ready,
  ...['1a', '1b', '1c', '1d'].flatMap((value) => [put('c1', value), two('c1')]),
  timer('s1', 'heartbeat'),
  overtake('AppendEntriesRequest', 's1', 's3'),
  deliver('AppendEntriesResponse', 's3', 's1'),
];

/** All messages from s1 to s3 that are in flight. */
const late: Move = ({ network }) =>
  network.inFlight
    .filter(({ type, dest }) => type === 'AppendEntriesRequest' && dest === 's3')
    .map((message) => ({ type: 'deliver', message }));

export const snapshotScenarios: readonly Scenario[] = [
  scenario('a server misses one entry, and gets it although a snapshot has been taken')
    .from('etcd: SnapshotCatchUpEntries')
    .play(
      ready,
      ['1a', '1b', '1c'].flatMap((value) => [put('c1', value), all]),
    )
    // With this entry the others take a snapshot of those before it.
    .play(put('c1', '1d'), two('c1'), loseAll, timer('s1', 'heartbeat'), work(...servers))
    .check(
      reports(
        'c1 null, c1 null, c1 null, c1 null',
        'rename 9, sync 42, write 30, election timer 28, PreVote 2:2, RequestVote 2:2, heartbeat timer 2, quorum timer 1, AppendEntries 23:21, Client 4:4, retry timer 4',
        's1 Leader 1, 3 + 1 1 (5); s2 Follower 1, 3 + 1 1 (5); s3 Follower 1, 3 + 1 1 (5)',
      ),
    ),
  scenario('a server that was away gets a snapshot in chunks, and lost chunks again')
    .from('Ongaro and Ousterhout 2014, section 7')
    .play(away, timer('s1', 'heartbeat'), synced('s1'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), synced('s3'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'), duplicate('SnapshotChunk', 's1', 's3'))
    .play(deliver('SnapshotChunk', 's1', 's3'), deliver('SnapshotChunk', 's1', 's3'))
    .play(drop('SnapshotChunkResponse', 's3', 's1'), deliver('SnapshotChunkResponse', 's3', 's1'))
    .play(loseAll, timer('s1', 'heartbeat'), all, timer('s1', 'heartbeat'), all)
    .check(
      reports(
        'c1 null, c2 null, c1 null, c3 null',
        'rename 10, sync 44, write 30, election timer 29, PreVote 2:2, RequestVote 2:2, heartbeat timer 4, quorum timer 1, AppendEntries 26:18, Client 4:4, retry timer 4, SnapshotChunk 1:2, InstallSnapshot 2:1',
        's1 Leader 1, 3 + 1 1 (5); s2 Follower 1, 3 + 1 1 (5); s3 Follower 1, 3 + 1 1 (5)',
      ),
    ),
  scenario('a server crashes half way through a snapshot, and gets it from the start')
    .from('Ongaro and Ousterhout 2014, section 7, figure 13')
    .play(away, timer('s1', 'heartbeat'), deliver('AppendEntriesRequest', 's1', 's3'), synced('s3'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'), deliver('SnapshotChunk', 's1', 's3'))
    .play(deliver('SnapshotChunkResponse', 's3', 's1'), crash('s3'), restart('s3'), synced('s3'))
    .play(deliver('InstallSnapshotRequest', 's1', 's3'), put('c2', '2b'), two('c2'))
    .play(put('c3', '3b'), two('c3'), put('c1', '1c', 'y'), two('c1'))
    .play(deliver('SnapshotChunkResponse', 's3', 's1'), loseAll, timer('s1', 'heartbeat'))
    // The heartbeat is an empty chunk, and the response has the next offset.
    .play(deliver('SnapshotChunk', 's1', 's3'), deliver('SnapshotChunkResponse', 's3', 's1'))
    .play(deliver('SnapshotChunk', 's1', 's3'))
    // A response to a chunk counts for CheckQuorum.
    .play(timer('s1', 'quorum'), deliver('SnapshotChunkResponse', 's3', 's1'))
    .play(timer('s1', 'quorum'))
    // While a server installs a snapshot, it ignores messages and timers.
    .play(deliver('InstallSnapshotRequest', 's1', 's3'), timer('s1', 'heartbeat'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), timer('s3', 'election'))
    .play(synced('s3'), deliver('InstallSnapshotResponse', 's3', 's1'), timer('s1', 'quorum'))
    .play(work(...servers), timer('s1', 'heartbeat'), work(...servers))
    .check(
      reports(
        'c1 null, c2 null, c1 null, c3 null, c2 null, c3 null, c1 null',
        'rename 13, sync 59, write 41, election timer 39, PreVote 2:2, RequestVote 2:2, heartbeat timer 5, quorum timer 4, AppendEntries 36:25, Client 7:7, retry timer 7, SnapshotChunk 3:4, InstallSnapshot 2:1',
        's1 Leader 1, 7 + 1 (8); s2 Follower 1, 7 + 1 (8); s3 Follower 1, 7 + 1 (8)',
      ),
    ),
  scenario('a snapshot arrives after the entries that it covers')
    .from('Ongaro and Ousterhout 2014, figure 13, InstallSnapshot 6')
    .play(ready, put('c1', '1a'), two('c1'), put('c1', '1b'), two('c1'), get('c1'), two('c1'))
    .play(['1d', '1e'].flatMap((value) => [put('c1', value), two('c1')]))
    .play(timer('s1', 'heartbeat'), synced('s1'), overtake('AppendEntriesRequest', 's1', 's3'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'))
    .play(put('c2', '2a'), two('c2'), duplicate('InstallSnapshotRequest', 's1', 's3'))
    // An earlier request arrives late, and the disk is still writing it when the snapshot arrives.
    .play([1, 2, 3, 4, 5, 6, 7].map(() => deliver('AppendEntriesRequest', 's1', 's3')))
    .play(deliver('InstallSnapshotRequest', 's1', 's3'), synced('s3'))
    .play(deliver('InstallSnapshotRequest', 's1', 's3'), synced('s3'), loseAll)
    .check(
      reports(
        'c1 null, c1 null, c1 "1b", c1 null, c1 null, c2 null',
        'rename 8, sync 40, write 30, election timer 33, PreVote 2:2, RequestVote 2:2, heartbeat timer 2, quorum timer 1, AppendEntries 26:24, Client 6:6, retry timer 6, InstallSnapshot 1:2',
        's1 Leader 1, 3 + 1 1 1 (6); s2 Follower 1, 3 + 1 1 1 (6); s3 Follower 1, 0 + 1 1 1 1 (4)',
      ),
    ),
  scenario("a leader's snapshot arrives while the server writes its own")
    .from('Ongaro and Ousterhout 2014, section 7')
    .play(ready, put('c1', '1a'), all, put('c1', '1b'), all, put('c1', '1c'), two('c1'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), sync('s3', 'log'))
    // The server has applied four entries, and begins its own snapshot.
    .play(deliver('AppendEntriesRequest', 's1', 's3'), loseAll)
    .play(['2a', '2b', '2c', '2d'].flatMap((value) => [put('c2', value), two('c2'), loseAll]))
    .play(timer('s1', 'heartbeat'), deliver('SnapshotChunk', 's1', 's3'))
    .play(deliver('SnapshotChunkResponse', 's3', 's1'), deliver('SnapshotChunk', 's1', 's3'))
    .play(deliver('SnapshotChunkResponse', 's3', 's1'))
    .play(deliver('InstallSnapshotRequest', 's1', 's3'), synced('s3'))
    .play(timer('s1', 'heartbeat'), work(...servers))
    .check(
      reports(
        'c1 null, c1 null, c1 null, c2 null, c2 null, c2 null, c2 null',
        'rename 11, sync 52, write 38, election timer 38, PreVote 2:2, RequestVote 2:2, heartbeat timer 3, quorum timer 1, AppendEntries 34:28, Client 7:7, retry timer 7, SnapshotChunk 3:2, InstallSnapshot 1:1',
        's1 Leader 1, 7 + 1 (8); s2 Follower 1, 7 + 1 (8); s3 Follower 1, 7 + 1 (8)',
      ),
    ),
  scenario('a leader steps down when its chunk is answered from a later term')
    .from('Ongaro and Ousterhout 2014, figure 2: rules for all servers')
    .play(away, timer('s1', 'heartbeat'), deliver('AppendEntriesRequest', 's1', 's3'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'), elect('s2', 's3'), loseAll)
    .play(timer('s1', 'heartbeat'), deliver('SnapshotChunk', 's1', 's3'))
    .play(deliver('SnapshotChunkResponse', 's3', 's1'))
    .expect(({ world }) => `${leads(world.nodes.get('s1')?.state as Node)}`, 'false'),
  scenario('a snapshot arrives, and matching entries after it stay')
    .from('Ongaro and Ousterhout 2014, figure 13, InstallSnapshot 6')
    .play(ready, put('c1', '1a'), all, put('c1', '1b'))
    .play(deliver('ClientRequest', 'c1', 's1'), synced('s1'), put('c2', '2a'))
    .play(deliver('ClientRequest', 'c2', 's1'), synced('s1'), timer('s1', 'heartbeat'))
    // The fourth entry is sent before the third is committed, and a rejection makes the leader send its snapshot.
    .play(overtake('AppendEntriesRequest', 's1', 's3'))
    .play(
      [1, 2].flatMap(() => [
        deliver('AppendEntriesRequest', 's1', 's2'),
        synced('s2'),
        deliver('AppendEntriesResponse', 's2', 's1'),
      ]),
    )
    .play(put('c3', '3a'), deliver('ClientRequest', 'c3', 's1'), synced('s1'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), deliver('AppendEntriesRequest', 's1', 's3'))
    // The snapshot arrives three times: during a write, with an idle disk, and after its installation.
    .play([1, 2, 3].map(() => duplicate('InstallSnapshotRequest', 's1', 's3')))
    .play(sync('s3', 'log'), deliver('InstallSnapshotRequest', 's1', 's3'), synced('s3'))
    .play(deliver('InstallSnapshotRequest', 's1', 's3'), synced('s3'))
    .play(deliver('InstallSnapshotRequest', 's1', 's3'))
    // In a later term the snapshot is stale.
    .play(timer('s2', 'election'), ask('s3', 's2'), deliver('InstallSnapshotRequest', 's1', 's3'))
    .play([1, 2, 3].map(() => deliver('InstallSnapshotResponse', 's3', 's1')))
    .play(synced('s1'), loseAll)
    .check(
      reports(
        'c1 null, c1 waits, c2 waits, c3 waits',
        'rename 8, sync 40, write 29, election timer 26, PreVote 6:3, RequestVote 4:2, heartbeat timer 2, quorum timer 1, AppendEntries 21:13, Client 4:3, retry timer 4, InstallSnapshot 1:3',
        's1 Follower 2, 3 + 1 1 (4); s2 PreCandidate 1, 0 + 1 1 1 1 (2); s3 Candidate 2, 3 + 1 (3)',
      ),
    ),
  scenario('a snapshot arrives, and conflicting entries are deleted')
    .from('Ongaro and Ousterhout 2014, figure 13, InstallSnapshot 7')
    .play(
      ready,
      ['c1', 'c2', 'c3'].flatMap((c) => [put(c, `${c.slice(1)}a`)]),
    )
    .play(
      ['c1', 'c2', 'c3'].flatMap((c) => [
        duplicate('ClientRequest', c, 's1'),
        deliver('ClientRequest', c, 's1'),
        deliver('ClientRequest', c, 's1'),
      ]),
    )
    .play(synced('s1'), loseAll, elect('s2', 's3'), loseAll)
    .play(['c1', 'c2', 'c3'].flatMap((c) => [timer(c, 'retry'), work('s2', 's3', c)]))
    .play(loseAll, timer('s2', 'heartbeat'), work(...servers))
    .check(
      reports(
        'c1 null, c2 null, c3 null',
        'rename 11, sync 51, write 40, election timer 29, PreVote 6:3, RequestVote 4:3, heartbeat timer 3, quorum timer 2, AppendEntries 25:16, Client 6:3, retry timer 6, InstallSnapshot 1:1',
        's1 Follower 2, 2 + 2 2 2 (5); s2 Leader 2, 2 + 2 2 2 (5); s3 Follower 2, 2 + 2 2 2 (5)',
      ),
    ),
  scenario('one heartbeat restarts an election timer, and another leads to a snapshot')
    .from('Ongaro and Ousterhout 2014, section 7')
    .play(ready, put('c1', '1a'), work('s1', 's3', 'c1'), put('c1', '1b'))
    .play(work('s1', 's3', 'c1'), loseAll, timer('s1', 'heartbeat'))
    .play(deliver('AppendEntriesRequest', 's1', 's2'), put('c1', '1c'))
    .play(deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(overtake('AppendEntriesRequest', 's1', 's3'), synced('s3'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'))
    // s2 is found to lack entries while the snapshot that will replace them is being written.
    .play(put('c2', '2a'), deliver('ClientRequest', 'c2', 's1'))
    .play(deliver('AppendEntriesResponse', 's2', 's1'))
    .play(sync('s1', 'control file'), sync('s1', 'control name'))
    .play(timer('s1', 'heartbeat'), synced('s1'), work(...servers))
    .check(
      reports(
        'c1 null, c1 null, c1 waits, c2 waits',
        'rename 9, sync 39, write 27, election timer 29, PreVote 2:2, RequestVote 2:2, heartbeat timer 3, quorum timer 1, AppendEntries 23:19, Client 4:4, retry timer 4, SnapshotChunk 1:1, InstallSnapshot 2:2',
        's1 Leader 1, 3 + 1 1 (5); s2 Follower 1, 3 + 1 1 (5); s3 Follower 1, 3 + 1 1 (5)',
      ),
    ),
  scenario('entries from before the snapshot arrive late')
    .from('Ongaro and Ousterhout 2014, section 7: a snapshot replaces committed entries only')
    .play(lacking, deliver('InstallSnapshotRequest', 's1', 's3'), synced('s3'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), loseAll)
    .check(
      reports(
        'c1 null, c1 null, c1 null, c1 null',
        'rename 9, sync 38, write 26, election timer 22, PreVote 2:2, RequestVote 2:2, heartbeat timer 2, quorum timer 1, AppendEntries 21:14, Client 4:4, retry timer 4, InstallSnapshot 1:1',
        's1 Leader 1, 3 + 1 1 (5); s2 Follower 1, 3 + 1 1 (5); s3 Follower 1, 3 + (3)',
      ),
    ),
  scenario('a server installs a snapshot, and votes so often that its disk log is half full')
    .from('Mohan et al. 1992, section 3.1: a log of bounded size')
    .play(lacking, deliver('InstallSnapshotRequest', 's1', 's3'), synced('s3'), loseAll)
    .play(timer('s2', 'election'), timer('s3', 'election'), loseAll)
    .play(
      [1, 2, 3, 4, 5, 6, 7].flatMap(() => [
        ...ask('s2', 's3'),
        deliver('RequestVoteRequest', 's2', 's3'),
        synced('s3'),
        loseAll,
      ]),
    )
    .play(crash('s3'), restart('s3'), synced('s3'))
    .check(
      ending(
        'c1 null, c1 null, c1 null, c1 null',
        's1 Leader 1, 3 + 1 1 (5); s2 Candidate 8, 4 + 1 (5); s3 Follower 8, 3 + (3)',
      ),
    ),
  scenario('chunks of a snapshot from an old term are ignored')
    .from('Ongaro and Ousterhout 2014, section 5.1: a server refuses what has a stale term')
    .play(away, timer('s1', 'heartbeat'), synced('s1'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), synced('s3'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'), duplicate('SnapshotChunk', 's1', 's3'))
    .play(deliver('SnapshotChunk', 's1', 's3'))
    .play([1, 2].map(() => duplicate('SnapshotChunkResponse', 's3', 's1')))
    .play(deliver('SnapshotChunkResponse', 's3', 's1'))
    // No follower answers, and the leader steps down.
    .play(timer('s1', 'quorum'), timer('s1', 'quorum'))
    .play(deliver('SnapshotChunkResponse', 's3', 's1'))
    // The same server leads again, and s3 knows the new term.
    .play(timer('s2', 'election'), win('s1', 's2'))
    .play(overtake('AppendEntriesRequest', 's1', 's3'), synced('s3'))
    .play(deliver('SnapshotChunkResponse', 's3', 's1'), deliver('SnapshotChunk', 's1', 's3'))
    .play(deliver('InstallSnapshotRequest', 's1', 's3'), loseAll)
    .play(timer('s1', 'heartbeat'), work(...servers))
    .check(
      reports(
        'c1 null, c2 null, c1 null, c3 null',
        'rename 10, sync 50, write 36, election timer 36, PreVote 6:3, RequestVote 4:3, heartbeat timer 4, quorum timer 3, AppendEntries 29:20, Client 4:4, retry timer 4, SnapshotChunk 2:3, InstallSnapshot 2:2',
        's1 Leader 2, 3 + 1 1 2 (6); s2 Follower 2, 3 + 1 1 2 (6); s3 Follower 2, 3 + 1 1 2 (6)',
      ),
    ),
  scenario('a leader learns in a new term that its old snapshot was installed')
    .from('Ongaro and Ousterhout 2014, section 5.1, and figure 13, InstallSnapshot 1')
    .play(lacking, duplicate('InstallSnapshotRequest', 's1', 's3'))
    .play(deliver('InstallSnapshotRequest', 's1', 's3'), synced('s3'))
    .play([1, 2].map(() => duplicate('InstallSnapshotResponse', 's3', 's1')))
    .play(deliver('InstallSnapshotResponse', 's3', 's1'), late, synced('s3'))
    .play(timer('s1', 'quorum'), timer('s1', 'quorum'))
    .play(deliver('InstallSnapshotResponse', 's3', 's1'))
    // The server that was sent the snapshot leads.
    .play(timer('s2', 'election'), win('s3', 's2'), deliver('InstallSnapshotRequest', 's1', 's3'))
    // The sender of the snapshot learns the term, and leads again.
    .play(timer('s2', 'election'), ask('s1', 's2'), win('s1', 's2'))
    .play([1, 2].map(() => deliver('InstallSnapshotResponse', 's3', 's1')))
    .play(loseAll, timer('s1', 'heartbeat'), work(...servers))
    .check(
      reports(
        'c1 null, c1 null, c1 null, c1 null',
        'rename 10, sync 52, write 39, election timer 46, PreVote 12:5, RequestVote 6:4, heartbeat timer 5, quorum timer 4, AppendEntries 32:27, Client 4:4, retry timer 4, InstallSnapshot 1:2',
        's1 Leader 3, 3 + 1 1 3 (6); s2 Follower 3, 3 + 1 1 3 (6); s3 Follower 3, 4 + 1 3 (6)',
      ),
    ),
];
