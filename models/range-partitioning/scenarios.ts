/**
 * Scenarios: how a shard could get two owners, lose a write or return a stale value, and why it
 * does not.
 */
import {
  arrive,
  lose,
  type Move,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
  tryInput,
  work,
} from 'lockstep/model';
import type { Value } from '../../impl/lib/key-value.ts';
import { summary } from '../lib/kv-summary.ts';
import { service } from './projection.ts';
import { middle } from './settings.ts';
import { get, merge, move, put, scan, split } from './workload.ts';

const bigtable = 'Chang et al., Bigtable, OSDI 2006, section 5';

const migration = 'MongoDB, chunk migration: clone, catch up, critical section, commit';

const epochs = 'TiKV, region epochs';

const write = (node: string, value: Value, key?: string): Moves => [
  put(node, value, key),
  ...arrive('Request', 'Answer'),
];

/** A move starts, and both servers receive the map. */
const begin = (from: string, to: string): Moves => [move(to), work(service, from, to)];

/** The range with this epoch moves, from start to commit. */
const handOver = (from: string, to: string, epoch: number): Moves => [
  ...begin(from, to),
  timer(from, `copy ${epoch}`),
  work(service, from, to),
];

/** The client's call runs to its end, with a new map if a server refuses it. */
const lookUp = (client: string): Move => work(client, service, 's1', 's2');

export const scenarios: readonly Scenario[] = [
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
  scenario('The old owner restarts, and does not reopen a fenced shard')
    .from('a fence that is kept in memory gives a shard two owners')
    .play(write('alice', 'old'), begin('s1', 's2'), timer('s1', 'copy 1'))
    .play(arrive('Copy', 'Copied', 'Ready', 'Map map s2'), lose('Map map s1'))
    .play(reboot('s1'), put('bob', 'new'), lookUp('bob'))
    // Its map still says that the shard is its own.
    .play(get('carol'), lookUp('carol'))
    .expect(summary, 'alice put null, bob put null, carol get new'),
  scenario('A range splits and half of it moves during a scan, which returns each key once')
    .from(`${epochs}: the cursor of a scan is a key`)
    .play(write('alice', 'a', 'c'), write('alice', 'b', middle), write('alice', 'c'), scan('bob'))
    .play(arrive('Scan'), split('x'), work(service, 's1'), handOver('s1', 's2', 3))
    .play(work(service, 's1', 's2', 'bob'))
    .expect(summary, 'alice put null, alice put null, alice put null, bob scan c,a,m,b,x,c'),
  scenario('Two neighbours on two servers do not merge')
    .from('TiKV merges only regions with the same peers')
    .play(write('alice', 'a'), split(middle), work(service, 's1'), handOver('s1', 's2', 3))
    .play(
      tryInput(service, merge(middle).input),
      work(service, 's1', 's2'),
      get('bob'),
      lookUp('bob'),
    )
    .expect(summary, 'alice put null, bob get a'),
];
