/** Scenarios: how a shard could get two owners, lose a write or return a stale value, and why it does not. */
import {
  arrive,
  copy,
  crash,
  lose,
  loseAll,
  overtake,
  reboot,
  restart,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import { summary } from '../lib/kv-summary.ts';
import { begin, handOver, lookUp, tryTo, write } from './moves.ts';
import { optionScenarios } from './option-scenarios.ts';
import { service } from './projection.ts';
import { serverScenarios } from './server-scenarios.ts';
import { middle, other } from './settings.ts';
import { cas, get, merge, move, put, scan, split } from './workload.ts';

const bigtable = 'Chang et al., Bigtable, OSDI 2006, section 5';
const migration = 'MongoDB, chunk migration: clone, catch up, critical section, commit';
const epochs = 'TiKV, region epochs';

const usual: readonly Scenario[] = [
  scenario('A shard moves, and Alice finds it with her old map')
    .from(bigtable)
    .play(write('alice', 'a'), handOver('s1', 's2', 1), get('alice'), lookUp('alice'))
    .expect(summary, 'alice put null, alice get a'),
  scenario('A write arrives between the copy and the commit, and moves too')
    .from(migration)
    .play(write('alice', 'old'), begin('s1', 's2'), timer('s1', 'copy 1'))
    // The copy has the old value.
    .play(arrive('Copy'), write('bob', 'new'), work(service, 's1', 's2'))
    .play(get('carol'), lookUp('carol'))
    .expect(summary, 'alice put null, bob put null, carol get new'),
  scenario('A compare-and-set has failed, and a late copy of it changes nothing')
    .from('Requests are carried out once, whatever came of them')
    .play(cas('bob', 'a', 'b'), copy('Request bob'), arrive('Request bob', 'Answer'))
    .play(put('alice', 'a'), arrive('Request alice', 'Answer alice', 'Request bob'))
    .play(get('carol'), arrive('Request carol', 'Answer carol'))
    .expect(summary, 'bob cas false, alice put null, carol get a'),
  scenario('A large range stays open while it is copied')
    .from(`${migration}: only the last writes are copied in the critical section`)
    .play(write('alice', 'a'), write('bob', 'b', other), begin('s1', 's2'))
    // Two keys and two clients are more than fits into a message. The server looks again later.
    .play(timer('s1', 'fence 1'), timer('s1', 'fence 1'), write('carol', 'c'))
    .play(work(service, 's1', 's2'), timer('s1', 'copy 1'), work(service, 's1', 's2'))
    .play(get('bob'), lookUp('bob'))
    .expect(summary, 'alice put null, bob put null, carol put null, bob get c'),
  scenario('Carol has the first map, and the old owner refuses her read')
    .from(epochs)
    .play(write('alice', 'old'), handOver('s1', 's2', 1))
    .play(put('bob', 'new'), lookUp('bob'), handOver('s2', 's3', 3), get('carol'), lookUp('carol'))
    .expect(summary, 'alice put null, bob put null, carol get new'),
  scenario('A shard is split, one half moves away and back, and the halves merge')
    .from(`${bigtable}.2`)
    .play(write('alice', 'a'), write('alice', 'b', other), split(middle))
    // The map service restarts twice, and goes on with its last decision.
    .play(reboot(service), work(service, 's1'), handOver('s1', 's2', 3), reboot(service))
    .play(handOver('s2', 's1', 5), merge(middle))
    .play(work(service, 's1'), get('bob'), lookUp('bob'), get('bob', other))
    .play(arrive('Request', 'Answer'))
    .expect(summary, 'alice put null, alice put null, bob get a, bob get b'),
  scenario('A server has not heard of a split, and a client with a new map tells it')
    .from(`${epochs}: the map of a server can be the older one`)
    .play(split(middle), lose('Map map s1'), put('alice', 'a'), lose('Request'))
    .play(timer('alice', 'look'), lose('Look'), timer('alice', 'look'))
    .play(arrive('Look', 'Map', 'Request', 'Refused'))
    .play(arrive('Look s1', 'Map s1'), timer('alice', 'retry'), arrive('Request', 'Answer'))
    .expect(summary, 'alice put null'),
  scenario('Two neighbours on two servers do not merge')
    .from('TiKV merges only regions with the same peers')
    .play(write('alice', 'a'), split(middle), work(service, 's1'), handOver('s1', 's2', 3))
    .play(tryTo(merge(middle)), work(service, 's1', 's2'), get('bob'), lookUp('bob'))
    .expect(summary, 'alice put null, bob get a'),
];

const scans: readonly Scenario[] = [
  scenario('A range splits and half of it moves during a scan, which returns each key once')
    .from(`${epochs}: the cursor of a scan is a key`)
    .play(write('alice', 'a', 'c'), write('alice', 'b', middle), write('alice', 'c'), scan('bob'))
    .play(arrive('Scan'), split('x'), work(service, 's1'), handOver('s1', 's2', 3))
    .play(work(service, 's1', 's2', 'bob'))
    .expect(summary, 'alice put null, alice put null, alice put null, bob scan c,a,m,b,x,c'),
  scenario('A page arrives twice, and the scan takes it once')
    .from('a retry that was not needed')
    .play(write('alice', 'a', 'c'), write('alice', 'b', middle), write('alice', 'c'), scan('bob'))
    .play(arrive('Scan'), copy('Page'), arrive('Page', 'Page'), work('s1', 'bob'))
    .expect(summary, 'alice put null, alice put null, alice put null, bob scan c,a,m,b,x,c'),
];

const several: readonly Scenario[] = [
  scenario('Two of three neighbours merge, and the third one stays on its server')
    .from(`${bigtable}.2`)
    .play(write('alice', 'z', 'z'), split(middle), split('z'), work(service, 's1'))
    .play(handOver('s1', 's2', 5, 'z'), merge(middle), work(service, 's1'))
    .play(get('bob', 'z'), lookUp('bob'))
    .expect(summary, 'alice put null, bob get z'),
  scenario('Two shards leave one server, and both stay fenced')
    .from(migration)
    .play(write('alice', 'old'), split(middle), work(service, 's1'), get('bob'))
    .play(lookUp('bob'), begin('s1', 's2'), begin('s1', 's3', other))
    // The first one is on s2, and s1 has not heard.
    .play(timer('s1', 'copy 3'), arrive('Copy', 'Copied', 'Ready', 'Map map s2'))
    .play(lose('Map map s1'), timer('s1', 'copy 2'), arrive('Copy', 'Copied'))
    .play(put('bob', 'new'), lookUp('bob'), get('carol'), lookUp('carol'))
    .expect(summary, 'alice put null, bob get old, bob put null, carol get new'),
];

const failures: readonly Scenario[] = [
  scenario('The old owner restarts, and does not reopen a fenced shard')
    .from('a fence that is kept in memory gives a shard two owners')
    .play(write('alice', 'old'), begin('s1', 's2'), timer('s1', 'copy 1'))
    .play(arrive('Copy', 'Copied', 'Ready', 'Map map s2'), lose('Map map s1'))
    .play(reboot('s1'), put('bob', 'new'), lookUp('bob'))
    // Its map still says that the shard is its own.
    .play(get('carol'), lookUp('carol'))
    .expect(summary, 'alice put null, bob put null, carol get new'),
  scenario('The new owner dies during the copy, and the shard stays where it was')
    .from(migration)
    .play(write('alice', 'a'), begin('s1', 's2'), timer('s1', 'fence 1'))
    .play(crash('s2'), timer('s1', 'copy 1'), timer(service, 'give-up 1'))
    .play(work(service, 's1'), get('bob'), lookUp('bob'))
    .expect(summary, 'alice put null, bob get a'),
  scenario('The old owner dies during the copy, and begins again when it is back')
    .from(migration)
    .play(write('alice', 'a'), begin('s1', 's2'), timer('s1', 'copy 1'), arrive('Copy'))
    .play(crash('s1'), lose('Copied'), restart('s1'), timer('s1', 'copy 1'))
    .play(work(service, 's1', 's2'), get('bob'), lookUp('bob'))
    .expect(summary, 'alice put null, bob get a'),
  scenario('The map service dies before it sends the commit, and both servers ask')
    .from('a decision is what is written down, and not what was heard')
    .play(write('alice', 'a'), begin('s1', 's2'), timer('s1', 'copy 1'))
    .play(arrive('Copy', 'Copied', 'Ready'), loseAll, reboot(service))
    .play(timer('s1', 'copy 1'), timer('s2', 'copy 1'), work(service, 's1', 's2'))
    .play(get('bob'), lookUp('bob'))
    .expect(summary, 'alice put null, bob get a'),
];

const late: readonly Scenario[] = [
  scenario("Alice's answer is lost, the shard moves, and her second request changes nothing")
    .from('Liskov and Cowling, Viewstamped Replication Revisited, 2012: the client table')
    .play(put('alice', 'a'), arrive('Request'), lose('Answer'), handOver('s1', 's2', 1))
    .play(put('bob', 'b'), lookUp('bob'), timer('alice', 'look'))
    .play(arrive('Look alice', 'Map alice'), overtake('Request'), arrive('Answer'))
    .play(get('carol'), lookUp('carol'))
    .expect(summary, 'alice put null, bob put null, carol get b'),
  scenario('A late map says that the shard is still on s1, and s1 ignores it')
    .from(epochs)
    .play(write('alice', 'old'), begin('s1', 's2'), timer(service, 'tell 1'))
    .play(timer('s1', 'copy 1'), arrive('Copy', 'Copied', 'Ready'))
    .play(overtake('Map map s1'), overtake('Map map s2'), put('bob', 'new'), lookUp('bob'))
    .play(arrive('Map map s1'), get('carol'), lookUp('carol'))
    .expect(summary, 'alice put null, bob put null, carol get new'),
  scenario('A late copy comes after a newer one, and changes nothing')
    .from(migration)
    .play(write('alice', 'old'), begin('s1', 's2'), timer('s1', 'copy 1'))
    .play(write('alice', 'new'), timer('s1', 'copy 1'), overtake('Copy'), arrive('Copy'))
    .play(work(service, 's1', 's2'), get('bob'), lookUp('bob'))
    .expect(summary, 'alice put null, alice put null, bob get new'),
  scenario('A copy of a move that was aborted does not count for the next one')
    .from('a server hears late that the first attempt was aborted, and deletes what it has')
    .play(write('alice', 'a'), begin('s1', 's2'), timer('s1', 'copy 1'), arrive('Copy'))
    // The new owner hears late of what comes now.
    .play(timer(service, 'give-up 1'), arrive('Map map s1'), move('s2'), overtake('Map map s1'))
    .play(arrive('Copied'), timer('s1', 'copy 3'), arrive('Copy', 'Map map s2'))
    .play(work(service, 's1', 's2'), timer('s1', 'copy 3'), work(service, 's1', 's2'))
    .play(get('bob'), lookUp('bob'))
    .expect(summary, 'alice put null, bob get a'),
  scenario('A shard moves under steady writes')
    .from(
      `${migration}: the critical section begins when little is left, or when it takes too long`,
    )
    .play(write('alice', 'a'), begin('s1', 's2'), timer('s1', 'copy 1'), arrive('Copy'))
    .play(write('alice', 'b'), arrive('Copied', 'Copy'), timer('s1', 'fence 1'))
    .play(put('alice', 'c'), arrive('Request', 'Refused'), work(service, 's1', 's2'))
    .play(arrive('Look alice', 'Map alice', 'Request', 'Answer'), cas('alice', 'c', 'd'))
    .play(arrive('Request', 'Answer'))
    .expect(summary, 'alice put null, alice put null, alice put null, alice cas true'),
  scenario('A shard does not wait for a client that writes to another one')
    .from('the client table is one for all shards of a server')
    .play(write('alice', 'a'), split(middle), work(service, 's1'), begin('s1', 's2'))
    .play(timer('s1', 'copy 3'), arrive('Copy'), put('alice', 'b', other), lookUp('alice'))
    .play(arrive('Copied', 'Ready'), work(service, 's1', 's2'), get('bob'), lookUp('bob'))
    .expect(summary, 'alice put null, alice put null, bob get a'),
];

export const scenarios: readonly Scenario[] = [
  ...usual,
  ...scans,
  ...several,
  ...failures,
  ...late,
  ...serverScenarios,
  ...optionScenarios,
];
