/** Scenarios of Raft: the results that clients get, and their cost in messages and syncs. */
import {
  crash,
  cut,
  loseAll,
  restart,
  type Scenario,
  scenario,
  synced,
  timer,
  work,
} from 'lockstep/model';
import { all, allNodes, apart, ready, reports, two, wide } from './checks.ts';
import {
  append,
  cas,
  deliver,
  drop,
  duplicate,
  elect,
  get,
  overtake,
  put,
  servers,
  win,
} from './moves.ts';

export const serviceScenarios: readonly Scenario[] = [
  scenario('an election, three commands and a read, without faults')
    .from('Ongaro and Ousterhout 2014, section 5; Ongaro 2014, section 6.4')
    .play(ready, cas('c3', null, '3a'), all, put('c1', '1a'), all, get('c2'), all)
    .play(cas('c1', '1a', '1b'), all, cas('c2', '1a', '2b'), all)
    .check(
      reports(
        'c3 true, c1 null, c2 "1a", c1 true, c2 false',
        'rename 9, sync 42, write 30, election timer 29, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 22:22, Client 5:5, retry timer 5',
        's1 Leader 1, 3 + 1 1 (5); s2 Follower 1, 3 + 1 1 (5); s3 Follower 1, 3 + 1 1 (5)',
      ),
    ),
  scenario('a client looks for the leader, and gives up')
    .from('Ongaro 2014, section 6.2: routing requests to the leader')
    .play(ready, put('c1', '1a'), loseAll, timer('c1', 'retry'), all, get('c1'), all)
    .play(elect('s2', 's1', 's3'), work(...servers), get('c1'), all)
    // After a timeout the client follows a redirect again.
    .play(put('c2', '2a'), deliver('ClientRequest', 'c2', 's1'), deliver('Redirect', 's1', 'c2'))
    .play(drop('ClientRequest', 'c2', 's2'), timer('c2', 'retry'), all)
    .play(cut(allNodes, allNodes), put('c3', '3a'), get('c2'))
    .play([1, 2, 3, 4].flatMap(() => ['c2', 'c3'].map((name) => timer(name, 'retry'))))
    .check(
      reports(
        'c1 null, c1 "1a", c1 "1a", c2 null, c3 info no answer, c2 fail no answer',
        'rename 8, sync 39, write 28, election timer 32, PreVote 6:3, RequestVote 4:3, heartbeat timer 2, quorum timer 2, AppendEntries 20:20, Client 18:4, retry timer 18, Redirect 4',
        's1 Follower 2, 0 + 1 1 2 2 (4); s2 Leader 2, 2 + 2 2 (4); s3 Follower 2, 2 + 2 2 (4)',
      ),
    ),
  scenario('a retried command is executed once')
    .from('Ongaro 2014, section 6.3')
    .play(ready, append('c1', '1a'), duplicate('ClientRequest', 'c1', 's1'))
    .play(deliver('ClientRequest', 'c1', 's1'), deliver('ClientRequest', 'c1', 's1'))
    .play(work(...servers), loseAll, timer('c1', 'retry'), loseAll, timer('c1', 'retry'), loseAll)
    .play(timer('c1', 'retry'), all, append('c1', '1b'), all, get('c2'), all)
    .check(
      reports(
        'c1 null, c1 null, c2 "1a1b"',
        'rename 6, sync 31, write 22, election timer 21, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 14:14, Client 6:5, retry timer 6',
        's1 Leader 1, 0 + 1 1 1 1 (4); s2 Follower 1, 0 + 1 1 1 1 (4); s3 Follower 1, 0 + 1 1 1 1 (4)',
      ),
    ),
  scenario('a new leader commits an entry of its own before it answers reads')
    .from('Ongaro 2014, section 6.4, step 1')
    // s3 has the entry of s1, but does not know that it is committed.
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), synced('s3'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'), deliver('ClientResponse', 's1', 'c1'))
    .play(loseAll, timer('s2', 'election'), loseAll, win('s3', 's2'))
    .play(get('c2'), drop('ClientRequest', 'c2', 's1'), timer('c2', 'retry'))
    .play(drop('ClientRequest', 'c2', 's2'), timer('c2', 'retry'))
    .play(deliver('ClientRequest', 'c2', 's3'), work(...servers), timer('c2', 'retry'), all)
    .check(
      reports(
        'c1 null, c2 "1a"',
        'rename 6, sync 31, write 22, election timer 25, PreVote 6:3, RequestVote 4:3, heartbeat timer 2, quorum timer 2, AppendEntries 16:13, Client 6:3, retry timer 6, Redirect 1',
        's1 Follower 2, 0 + 1 1 2 (3); s2 Follower 2, 0 + 1 1 2 (3); s3 Leader 2, 0 + 1 1 2 (3)',
      ),
    ),
  scenario('two followers point at each other, and the client still finds the leader')
    .from('Ongaro 2014, section 6.2: routing requests to the leader')
    .play(ready, elect('s2', 's1', 's3'), work(...servers))
    .play(cut(['s1'], ['s2', 's3']), cut(['s2', 's3'], ['s1']))
    .play(timer('s2', 'quorum'), timer('s2', 'quorum'), elect('s3', 's2'))
    .play(put('c1', '1a'), all, get('c2'), timer('s1', 'election'), all)
    .play(timer('c1', 'retry'), timer('c2', 'retry'), all, put('c1', '1b'), all)
    .check(
      reports(
        'c1 null, c2 "1a", c1 null',
        'rename 8, sync 41, write 30, election timer 32, PreVote 10:4, RequestVote 6:4, heartbeat timer 3, quorum timer 4, AppendEntries 20:15, Client 7:3, retry timer 7, Redirect 4',
        's1 PreCandidate 2, 0 + 1 2 (2); s2 Follower 3, 1 + 2 3 3 3 (5); s3 Leader 3, 1 + 2 3 3 3 (5)',
      ),
    ),
  scenario("a late answer is not taken for the next request's")
    .from('Ongaro 2014, section 6.3: serial numbers')
    .play(ready, elect('s2', 's1', 's3'), work(...servers))
    .play(put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), duplicate('Redirect', 's1', 'c1'))
    .play(deliver('Redirect', 's1', 'c1'), deliver('ClientRequest', 'c1', 's2'), work(...servers))
    .play(duplicate('ClientResponse', 's2', 'c1'), deliver('ClientResponse', 's2', 'c1'))
    .play(get('c1'), deliver('ClientResponse', 's2', 'c1'), deliver('Redirect', 's1', 'c1'))
    .check(
      reports(
        'c1 null, c1 waits',
        'rename 6, sync 32, write 23, election timer 24, PreVote 6:3, RequestVote 4:3, heartbeat timer 2, quorum timer 2, AppendEntries 12:12, Client 3:1, retry timer 3, Redirect 1',
        's1 Follower 2, 0 + 1 2 2 (3); s2 Leader 2, 0 + 1 2 2 (3); s3 Follower 2, 0 + 1 2 2 (3)',
      ),
    ),
  scenario('an answer from before a read does not confirm the leader for it')
    .from('Ongaro 2014, section 6.4, step 3')
    .play(ready, timer('s1', 'heartbeat'), work('s2'), deliver('AppendEntriesRequest', 's1', 's2'))
    .play(get('c1'), deliver('ClientRequest', 'c1', 's1'))
    .play(deliver('AppendEntriesResponse', 's2', 's1'))
    .check(
      reports(
        'c1 waits',
        'rename 6, sync 24, write 15, election timer 12, PreVote 2:2, RequestVote 2:2, heartbeat timer 2, quorum timer 1, AppendEntries 8:5, Client 1, retry timer 1',
        's1 Leader 1, 0 + 1 (1); s2 Follower 1, 0 + 1 (1); s3 Follower 1, 0 + 1 (1)',
      ),
    ),
  scenario('a server that needs a snapshot still confirms the leader')
    .from('Ongaro 2014, section 6.4, step 3: any response in its term confirms the leader')
    .play(ready, crash('s3'), put('c1', '1a'), two('c1'), put('c2', '2a'), two('c2'))
    .play(put('c1', '1b'), two('c1'), put('c3', '3a'), two('c3'), loseAll, restart('s3'))
    .play(synced('s3'), get('c2'), deliver('ClientRequest', 'c2', 's1'), synced('s1'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), synced('s3'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'), loseAll, timer('s1', 'heartbeat'))
    .play(work('s1', 's2'), loseAll)
    .check(
      reports(
        'c1 null, c2 null, c1 null, c3 null, c2 waits',
        'rename 9, sync 41, write 28, election timer 22, PreVote 2:2, RequestVote 2:2, heartbeat timer 2, quorum timer 1, AppendEntries 22:14, Client 5:5, retry timer 5, SnapshotChunk 2',
        's1 Leader 1, 3 + 1 1 (5); s2 Follower 1, 3 + 1 1 (5); s3 Follower 1, 0 + 1 (0)',
      ),
    ),
  scenario('the oldest session expires, and its client is notified')
    .from('Ongaro 2014, section 6.3: all servers must agree on when to expire a session')
    .check(
      apart(
        [
          ...ready,
          ...['c1', 'c2', 'c3', 'c1'].flatMap((c) => [append(c, c.slice(1)), wide]),
          // c2 has an entry in the log after the one that ends its session.
          append('c4', '4'),
          deliver('ClientRequest', 'c4', 's1'),
          append('c2', '2'),
          duplicate('ClientRequest', 'c2', 's1'),
          deliver('ClientRequest', 'c2', 's1'),
          work(...servers),
          deliver('SessionExpired', 's1', 'c2'),
          deliver('ClientRequest', 'c2', 's1'),
          // The client opens a new session despite late notices about the old one, which evicts the session of c3.

          append('c2', '2'),
          deliver('SessionExpired', 's1', 'c2'),
          wide,
          get('c3'),
          wide,
          append('c3', '3'),
          wide,
          append('c3', '3'),
          wide,
          put('c3', null),
          wide,
        ],
        reports(
          'c1 null, c2 null, c3 null, c1 null, c4 null, c2 info the session has ended, c2 null, c3 "123142", c3 info the session has ended, c3 null, c3 null',
          'rename 12, sync 61, write 46, election timer 45, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 38:38, Client 11:9, retry timer 11, SessionExpired 3',
          's1 Leader 1, 7 + 1 1 1 (10); s2 Follower 1, 7 + 1 1 1 (10); s3 Follower 1, 7 + 1 1 1 (10)',
          '; c2 3, c3 5, c4 1',
        ),
      ),
    ),
  scenario('an old request arrives after the next one, and is ignored')
    .from('Ongaro 2014, section 6.3: serial numbers')
    .play(ready, append('c1', '1a'), duplicate('ClientRequest', 'c1', 's1'))
    .play(deliver('ClientRequest', 'c1', 's1'), work(...servers))
    .play(deliver('ClientResponse', 's1', 'c1'), append('c1', '1b'))
    .play(overtake('ClientRequest', 'c1', 's1'), work(...servers))
    .play(deliver('ClientResponse', 's1', 'c1'), deliver('ClientRequest', 'c1', 's1'), all)
    .check(
      reports(
        'c1 null, c1 null',
        'rename 6, sync 30, write 21, election timer 19, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 12:12, Client 2:2, retry timer 2',
        's1 Leader 1, 0 + 1 1 1 (3); s2 Follower 1, 0 + 1 1 1 (3); s3 Follower 1, 0 + 1 1 1 (3)',
        'x=1a1b; c1 2',
      ),
    ),
  scenario('several reads are confirmed by one round')
    .from('Ongaro 2014, section 6.4')
    .play(ready, get('c1'), deliver('ClientRequest', 'c1', 's1'), loseAll)
    .play([1, 2, 3, 4].flatMap(() => [timer('c1', 'retry'), loseAll]))
    .play(['c1', 'c2', 'c3'].flatMap((c) => [get(c), duplicate('ClientRequest', c, 's1')]))
    .play(['c1', 'c2', 'c3'].flatMap((c) => [1, 2].map(() => deliver('ClientRequest', c, 's1'))))
    .play(all)
    .check(
      reports(
        'c1 fail no answer, c1 null, c2 null, c3 null',
        'rename 6, sync 24, write 15, election timer 17, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 12:10, Client 7:4, retry timer 7',
        's1 Leader 1, 0 + 1 (1); s2 Follower 1, 0 + 1 (1); s3 Follower 1, 0 + 1 (1)',
      ),
    ),
  scenario('an old copy of a request in the log is not answered')
    .from('Ongaro 2014, section 6.3: serial numbers')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(timer('c1', 'retry'), deliver('AppendEntriesRequest', 's1', 's2'), synced('s2'))
    .play(deliver('AppendEntriesResponse', 's2', 's1'), deliver('ClientResponse', 's1', 'c1'))
    // The new leader does not know yet that the first one is committed, and logs it again.
    .play(put('c1', '1b'), timer('s3', 'election'), win('s2', 's3'))
    .play(overtake('ClientRequest', 'c1', 's2'), deliver('ClientRequest', 'c1', 's2'))
    .play(work('s2', 's3', 'c1'), loseAll)
    .check(
      reports(
        'c1 null, c1 null',
        'rename 7, sync 35, write 25, election timer 20, PreVote 6:3, RequestVote 4:3, heartbeat timer 2, quorum timer 2, AppendEntries 15:9, Client 3:3, retry timer 3',
        's1 Leader 1, 0 + 1 1 (2); s2 Leader 2, 0 + 1 1 2 2 2 (5); s3 Follower 2, 0 + 1 1 2 2 2 (5)',
      ),
    ),
  scenario('a restarted client is not given an answer from before its crash')
    .from('Liskov and Cowling 2012: a client that recovers continues with larger numbers')
    .play(ready, cas('c1', null, '1a'), all, crash('c1'), restart('c1'))
    .play(cas('c1', '2a', '1b'), all, get('c1'), all)
    .check(
      reports(
        'c1 true, c1 false, c1 "1a"',
        'rename 6, sync 30, write 21, election timer 21, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 14:14, Client 3:3, retry timer 3',
        's1 Leader 1, 0 + 1 1 1 (3); s2 Follower 1, 0 + 1 1 1 (3); s3 Follower 1, 0 + 1 1 1 (3)',
      ),
    ),
  scenario("a request from before the client's crash arrives late, and is ignored")
    .from('Liskov and Cowling 2012: the same')
    .play(ready, put('c1', '1a'), crash('c1'), restart('c1'), put('c1', '1b'))
    .play(overtake('ClientRequest', 'c1', 's1'), work(...servers), all, get('c1'), all)
    .check(
      reports(
        'c1 info the client crashed, c1 null, c1 "1b"',
        'rename 6, sync 27, write 18, election timer 17, PreVote 2:2, RequestVote 2:2, heartbeat timer 1, quorum timer 1, AppendEntries 10:10, Client 3:2, retry timer 3',
        's1 Leader 1, 0 + 1 1 (2); s2 Follower 1, 0 + 1 1 (2); s3 Follower 1, 0 + 1 1 (2)',
      ),
    ),
];
