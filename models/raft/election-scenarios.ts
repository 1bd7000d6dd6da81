/** Scenarios of Raft: votes, terms and deposed leaders. */
import {
  crash,
  loseAll,
  restart,
  type Scenario,
  scenario,
  synced,
  timer,
  work,
} from 'lockstep/model';
import { ready, reports, two } from './checks.ts';
import { ask, deliver, drop, duplicate, elect, put, servers, win } from './moves.ts';

export const electionScenarios: readonly Scenario[] = [
  scenario('a leader without a quorum steps down')
    .from('Ongaro 2014, section 6.2')
    .play(ready, timer('s1', 'quorum'), timer('s1', 'heartbeat'), loseAll)
    .play(timer('s1', 'heartbeat'), drop('AppendEntriesRequest', 's1', 's3'))
    .play(deliver('AppendEntriesRequest', 's1', 's2'))
    .play(duplicate('AppendEntriesResponse', 's2', 's1'))
    .play(deliver('AppendEntriesResponse', 's2', 's1'), timer('s1', 'quorum'))
    .play(timer('s1', 'quorum'), deliver('AppendEntriesResponse', 's2', 's1'))
    .check(
      reports(
        'no calls',
        'rename 6, sync 24, write 15, election timer 13, PreVote 2:2, RequestVote 2:2, heartbeat timer 3, quorum timer 3, AppendEntries 8:5',
        's1 Follower 1, 0 + 1 (1); s2 Follower 1, 0 + 1 (1); s3 Follower 1, 0 + 1 (1)',
      ),
    ),
  scenario('a server without the committed entries is never elected')
    .from('Ongaro and Ousterhout 2014, section 5.4.1')
    .play(ready, crash('s3'), put('c1', '1a'), two('c1'), loseAll, restart('s3'), synced('s3'))
    .play(elect('s3', 's1', 's2'), elect('s3', 's1', 's2'), elect('s2', 's3'), work(...servers))
    .check(
      reports(
        'c1 null',
        'rename 7, sync 36, write 25, election timer 26, PreVote 10:5, RequestVote 4:3, heartbeat timer 2, quorum timer 2, AppendEntries 13:11, Client 1:1, retry timer 1',
        's1 Follower 2, 0 + 1 1 2 (3); s2 Leader 2, 0 + 1 1 2 (3); s3 Follower 2, 0 + 1 1 2 (3)',
      ),
    ),
  scenario('a vote from an earlier term does not count')
    .from('Ongaro and Ousterhout 2014, section 5.1')
    .play(synced(...servers), timer('s1', 'election'), deliver('PreVoteRequest', 's1', 's2'))
    .play(duplicate('PreVoteResponse', 's2', 's1'), deliver('PreVoteResponse', 's2', 's1'))
    .play(synced('s1'), deliver('RequestVoteRequest', 's1', 's2'), synced('s2'))
    .play(timer('s1', 'election'), deliver('PreVoteResponse', 's2', 's1'))
    .play(drop('PreVoteRequest', 's1', 's3'), deliver('PreVoteRequest', 's1', 's3'))
    .play(deliver('PreVoteResponse', 's3', 's1'), synced('s1'))
    .play(deliver('RequestVoteResponse', 's2', 's1'), loseAll)
    .check(
      reports(
        'no calls',
        'rename 6, sync 21, write 12, election timer 8, PreVote 4:2, RequestVote 4:1',
        's1 Candidate 2, 0 + (0); s2 Follower 1, 0 + (0); s3 Follower 0, 0 + (0)',
      ),
    ),
  scenario('a server refuses one candidate and votes for another')
    .from('Ongaro and Ousterhout 2014, section 5.4.1')
    .play(ready, timer('s2', 'election'), drop('PreVoteRequest', 's2', 's1'), ask('s3', 's2'))
    .play(put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(deliver('AppendEntriesRequest', 's1', 's2'), synced('s2'))
    .play(timer('s1', 'quorum'), timer('s1', 'quorum'), ask('s2', 's1'))
    .play(deliver('RequestVoteRequest', 's3', 's1'), synced('s1'))
    .play(deliver('RequestVoteRequest', 's2', 's1'), synced('s1'))
    .play(deliver('RequestVoteResponse', 's1', 's2'), synced('s2'), loseAll)
    .check(
      reports(
        'c1 waits',
        'rename 6, sync 31, write 22, election timer 19, PreVote 8:4, RequestVote 6:4, heartbeat timer 2, quorum timer 3, AppendEntries 8:5, Client 1, retry timer 1',
        's1 Follower 2, 0 + 1 1 (1); s2 Leader 2, 0 + 1 1 2 (1); s3 Candidate 2, 0 + 1 (1)',
      ),
    ),
  scenario('the old leader comes back and learns of the new term')
    .from('Ongaro and Ousterhout 2014, section 5.1')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), synced('s3'), timer('s2', 'election'))
    .play(win('s3', 's2'), deliver('AppendEntriesRequest', 's1', 's2'))
    .play(deliver('AppendEntriesResponse', 's2', 's1'), synced('s1'), win('s1', 's2'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'), loseAll)
    .check(
      reports(
        'c1 waits',
        'rename 7, sync 35, write 25, election timer 20, PreVote 8:4, RequestVote 6:4, heartbeat timer 3, quorum timer 3, AppendEntries 10:6, Client 1, retry timer 1',
        's1 Leader 3, 0 + 1 1 3 (1); s2 Follower 3, 0 + 1 (1); s3 Leader 2, 0 + 1 1 2 (1)',
      ),
    ),
  scenario('a server votes once a term, and repeats its answer when asked again')
    .from('Ongaro and Ousterhout 2014, section 5.2: first come, first served')
    .play(synced(...servers), timer('s1', 'election'), timer('s2', 'election'))
    .play(
      ['s1', 's2'].flatMap((name) => [
        deliver('PreVoteRequest', name, 's3'),
        deliver('PreVoteResponse', 's3', name),
        synced(name),
      ]),
    )
    .play(deliver('RequestVoteRequest', 's1', 's2'), deliver('RequestVoteResponse', 's2', 's1'))
    .play(duplicate('RequestVoteRequest', 's1', 's3'), deliver('RequestVoteRequest', 's1', 's3'))
    .play(synced('s3'), drop('RequestVoteResponse', 's3', 's1'))
    .play([1, 2].map(() => duplicate('RequestVoteRequest', 's2', 's3')))
    .play(deliver('RequestVoteRequest', 's2', 's3'), deliver('RequestVoteResponse', 's3', 's2'))
    .play(deliver('RequestVoteRequest', 's1', 's3'), deliver('RequestVoteResponse', 's3', 's1'))
    .play(synced('s1'), deliver('AppendEntriesRequest', 's1', 's3'), synced('s3'))
    // The server has a live leader by now, but still answers a candidate of the same term.
    .play(deliver('RequestVoteRequest', 's2', 's3'), deliver('RequestVoteResponse', 's3', 's2'))
    .play(ask('s3', 's2'), deliver('RequestVoteRequest', 's2', 's3'))
    .play(deliver('RequestVoteResponse', 's3', 's2'), loseAll)
    .check(
      reports(
        'no calls',
        'rename 6, sync 25, write 16, election timer 12, PreVote 6:3, RequestVote 6:6, heartbeat timer 1, quorum timer 1, AppendEntries 2:1',
        's1 Leader 1, 0 + 1 (0); s2 Follower 2, 0 + (0); s3 Candidate 2, 0 + 1 (0)',
      ),
    ),
  scenario('a candidate with an old log ends the term, but does not win')
    .from('Ongaro and Ousterhout 2014, section 5.4.1')
    .play(ready, timer('s2', 'election'), timer('s3', 'election'))
    .play(deliver('PreVoteRequest', 's3', 's2'), timer('s1', 'heartbeat'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), deliver('PreVoteResponse', 's2', 's3'))
    .play(put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'), loseAll)
    .play(timer('s1', 'quorum'), timer('s1', 'quorum'), ask('s3', 's2'))
    .play(deliver('RequestVoteRequest', 's3', 's1'), synced('s1'))
    .play(deliver('RequestVoteResponse', 's1', 's3'), loseAll)
    .check(
      reports(
        'c1 waits',
        'rename 6, sync 27, write 18, election timer 17, PreVote 8:4, RequestVote 4:3, heartbeat timer 2, quorum timer 2, AppendEntries 8:5, Client 1, retry timer 1',
        's1 Follower 2, 0 + 1 1 (1); s2 PreCandidate 1, 0 + 1 (1); s3 Candidate 2, 0 + 1 (1)',
      ),
    ),
  scenario('a vote request from an old term is refused')
    .from('Ongaro and Ousterhout 2014, figure 2, RequestVote 1')
    .play(synced(...servers), ask('s1', 's2'), deliver('RequestVoteRequest', 's1', 's2'))
    .play(synced('s2'), drop('RequestVoteResponse', 's2', 's1'), win('s2', 's1'))
    .play(drop('AppendEntriesRequest', 's2', 's3'), timer('s2', 'heartbeat'))
    // The server has no entry and learns the term from a leader, so it has not voted.
    .play(deliver('AppendEntriesRequest', 's2', 's3'), synced('s3'))
    .play(deliver('RequestVoteRequest', 's1', 's3'), synced('s3'), loseAll)
    .check(
      reports(
        'no calls',
        'rename 6, sync 24, write 15, election timer 10, PreVote 4:2, RequestVote 4:3, heartbeat timer 2, quorum timer 1, AppendEntries 4:1',
        's1 Follower 2, 0 + (0); s2 Leader 2, 0 + 2 (0); s3 Follower 2, 0 + (0)',
      ),
    ),
  scenario('the log with the later term wins over the longer log')
    .from('Ongaro and Ousterhout 2014, section 5.4.1')
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), put('c2', '2a'))
    .play(deliver('ClientRequest', 'c2', 's1'), synced('s1'), loseAll, elect('s2', 's3'), loseAll)
    .play(timer('s1', 'quorum'), timer('s1', 'quorum'), timer('s3', 'election'), loseAll)
    .play(ask('s1', 's3'), loseAll, ask('s1', 's3'), loseAll)
    .check(
      reports(
        'c1 waits, c2 waits',
        'rename 6, sync 31, write 22, election timer 21, PreVote 12:5, RequestVote 4:3, heartbeat timer 2, quorum timer 3, AppendEntries 10:6, Client 2, retry timer 2',
        's1 PreCandidate 2, 0 + 1 1 1 (1); s2 Leader 2, 0 + 1 2 (2); s3 PreCandidate 2, 0 + 1 2 (2)',
      ),
    ),
];
