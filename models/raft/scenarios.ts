/**
 * Runs that teach Raft, with the results that clients get. Those that demonstrate a mutant can also
 * be played with it.
 */
import {
  crash,
  cut,
  type FinishedRun,
  loseAll,
  overtake,
  overtakeIfSent,
  reboot,
  restart,
  type Scenario,
  scenario,
  synced,
  timer,
  work,
} from 'lockstep/model';
import {
  append,
  ask,
  deliver,
  duplicate,
  elect,
  get,
  put,
  servers,
  transfer,
  win,
} from './moves.ts';

const all = work(...servers, 'c1', 'c2', 'c3');
/** s1 leads in term 1, and all servers have its first entry. */
const ready = [synced(...servers), ...elect('s1', 's2', 's3'), work(...servers)];

function outcomes({ world }: FinishedRun): string {
  const results = world.history.map(({ process, outcome }) =>
    outcome?.type === 'ok'
      ? `${process} ${JSON.stringify(outcome.output)}`
      : `${process} ${outcome?.type ?? 'waits'}`,
  );
  return results.join(', ');
}

export const scenarios: readonly Scenario[] = [
  scenario('a leader is elected, and a write is committed')
    .from('Ongaro and Ousterhout 2014, sections 5.2 and 5.3')
    .play(ready, put('c1', '1a'), all)
    .expect(outcomes, 'c1 null'),
  scenario('figure 8 to its end: an entry on a majority is overwritten')
    .from('Ongaro and Ousterhout 2014, figure 8, (a) to (d)')
    // (a) Only s1 has the writes. There are two, so that they fill a message without the entry of
    // term 3.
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
    .expect(outcomes, 'c1 waits, c2 waits, c3 null'),
  scenario('entries that overtake each other are appended in order')
    .from('Ongaro 2014, section 10.2.2')
    .play(ready, crash('s3'), put('c1', '1a'), work('c1', 's1'), put('c2', '2a'), work('c2', 's1'))
    .play(overtake('AppendEntriesRequest s1 s2'), all, get('c3'), all)
    .expect(outcomes, 'c1 null, c2 null, c3 "2a"'),
  scenario('a deposed leader does not answer a read from its own store')
    .from('Jepsen: etcd and Consul, 2014; Ongaro 2014, section 6.4')
    .play(ready, cut(['s1'], ['s2', 's3']), cut(['s2', 's3'], ['s1']), elect('s2', 's3'))
    .play(put('c2', '2a'), timer('c2', 'retry'), work('c2', 's2', 's3'))
    .play(get('c1'), work('c1', 's1'))
    .expect(outcomes, 'c2 null, c1 waits'),
  scenario('a new leader answers a read once an entry of its own term is committed')
    .from('Ongaro 2014, section 6.4, step 1')
    .play(ready, put('c1', '1a'), all, reboot('s1'), synced('s1'))
    // s1 has the write, but no longer knows that it is committed.
    .play(timer('s2', 'election'), loseAll, win('s1', 's2'))
    .play(get('c2'), deliver('ClientRequest', 'c2', 's1'), all)
    .expect(outcomes, 'c1 null, c2 "1a"'),
  scenario('a retried command is executed once')
    .from('Ongaro 2014, section 6.3')
    .play(ready, append('c1', '1a'), duplicate('ClientRequest', 'c1', 's1'))
    .play(deliver('ClientRequest', 'c1', 's1'), deliver('ClientRequest', 'c1', 's1'))
    .play(all, get('c2'), all)
    .expect(outcomes, 'c1 null, c2 "1a"'),
  scenario('a server that was away catches up from a snapshot, and takes over without a timeout')
    .from('Ongaro and Ousterhout 2014, section 7; Ongaro 2014, section 3.10')
    .play(ready, crash('s3'), append('c1', '1a'), all, append('c2', '2a'), all)
    .play(append('c1', '1b'), all, append('c3', '3a'), all, loseAll, restart('s3'), synced('s3'))
    .play(transfer('s1', 's3'), get('c2'), timer('s1', 'heartbeat'), all)
    .expect(outcomes, 'c1 null, c2 null, c1 null, c3 null, c2 "1a2a1b3a"'),
  scenario('the leader crashes with the only copy of a write')
    .from('Ongaro and Ousterhout 2014, section 5.3')
    .play(ready, put('c1', '1a'), work('c1', 's1'), crash('s1'), loseAll, elect('s2', 's3'))
    .play(get('c2'), timer('c2', 'retry'), work('c2', 's2', 's3'))
    .expect(outcomes, 'c1 waits, c2 null'),
];
