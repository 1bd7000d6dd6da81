/** The runs that the README draws. They can be played to their end with the bugs that they expose. */
import {
  crash,
  cut,
  loseAll,
  overtakeIfSent,
  restart,
  type Scenario,
  scenario,
  synced,
  timer,
  work,
} from 'lockstep/model';
import { all, ending, ready } from './checks.ts';
import { ask, deliver, elect, get, put, win } from './moves.ts';

export const lessonScenarios: readonly Scenario[] = [
  scenario('a leader is elected, and a write is committed')
    .from('Ongaro and Ousterhout 2014, sections 5.2 and 5.3')
    .play(ready, put('c1', '1a'), all)
    .check(
      ending(
        'c1 null',
        's1 Leader 1, 0 + 1 1 (2); s2 Follower 1, 0 + 1 1 (2); s3 Follower 1, 0 + 1 1 (2)',
      ),
    ),
  scenario('figure 8 to its end: an entry on a majority is overwritten')
    .from('Ongaro and Ousterhout 2014, figure 8, (a) to (d)')
    // (a) Only s1 has the writes. There are two, so that they fill a message without the entry of term 3.
    .play(ready, put('c1', '1a'), deliver('ClientRequest', 'c1', 's1'), synced('s1'))
    .play(put('c2', '2a', 'y'), deliver('ClientRequest', 'c2', 's1'), synced('s1'), loseAll)
    // (b) Only s2 has the entry of term 2.
    .play(crash('s1'), timer('s3', 'election'), loseAll, win('s2', 's3'), loseAll, crash('s2'))
    // (c) s1 leads again, and copies its old entries to s3.
    .play(restart('s1'), synced('s1'), ask('s1', 's3'), loseAll, win('s1', 's3'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), synced('s3'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'))
    .play(deliver('AppendEntriesRequest', 's1', 's3'), synced('s3'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'))
    .play(overtakeIfSent('ClientResponse c1'), loseAll)
    // (d) s2 has the latest term at the end of its log, wins, and overwrites them.
    .play(crash('s1'), restart('s2'), synced('s2'), timer('s3', 'election'), loseAll)
    .play(ask('s2', 's3'), loseAll, win('s2', 's3'), work('s2', 's3'))
    .play(get('c3'), timer('c3', 'retry'), work('c3', 's2', 's3'))
    .check(
      ending(
        'c1 waits, c2 waits, c3 null',
        's1 down; s2 Leader 4, 0 + 1 2 4 (3); s3 Follower 4, 0 + 1 2 4 (3)',
      ),
    ),
  scenario('a deposed leader does not answer a read from its own store')
    .from('Jepsen: etcd and Consul, 2014; Ongaro 2014, section 6.4')
    .play(ready, cut(['s1'], ['s2', 's3']), cut(['s2', 's3'], ['s1']), elect('s2', 's3'))
    .play(put('c2', '2a'), timer('c2', 'retry'), work('c2', 's2', 's3'))
    .play(get('c1'), work('c1', 's1'))
    .check(
      ending(
        'c2 null, c1 waits',
        's1 Leader 1, 0 + 1 (1); s2 Leader 2, 0 + 1 2 2 (3); s3 Follower 2, 0 + 1 2 2 (3)',
      ),
    ),
];
