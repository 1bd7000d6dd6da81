/**
 * Scenarios of joins and stale views. The key x belongs to s2, s3 and s4. If s5 or s1 joins, it
 * replaces s4 as an owner; if both join, s2, s5 and s1 own the key.
 */

import {
  arrive,
  crash,
  loseAll,
  type Moves,
  type RunCheck,
  type Scenario,
  scenario,
  textIs,
  work,
} from 'lockstep/model';
import { isChanging } from '../../impl/consistent-hashing/view.ts';
import { summary } from '../lib/kv-summary.ts';
import { service, serviceOf } from './projection.ts';
import { get, join, other, put } from './workload.ts';

const dynamo = 'DeCandia et al., Dynamo, SOSP 2007';
const cassandra = 'Cassandra, consistent range movement';
const servers = ['s1', 's2', 's3', 's4', 's5'];

/** The servers, the service and these clients exchange messages until none is left. */
const talk = (...clients: readonly string[]) => work(service, ...servers, ...clients);

/** A node joins, and only these servers receive the view from the service. */
const begin = (node: string, ...informed: readonly string[]): Moves => [
  join(node),
  ...arrive(...informed.map((server) => `View ${service} ${server}`)),
];

/** The summary is the wanted one, and the change of the ring is committed. */
const settledAnd =
  (wanted: string): RunCheck =>
  (run) =>
    isChanging(serviceOf(run.world).view) ? 'the ring still changes' : textIs(summary, wanted)(run);

export const scenarios: readonly Scenario[] = [
  scenario('A node joins, streams its keys from the old owners, and replaces one of them')
    .from(dynamo)
    .play(put('alice', 'a'), talk('alice'), begin('s5', 's5'))
    .play(arrive('Fetch s5 s2', 'Copy s2 s5', 'Fetch s5 s2', 'Copy s2 s5'))
    .play(arrive('Fetch s5 s3', 'Copy s3 s5', 'Fetch s5 s3', 'Copy s3 s5', 'Ready s5'), talk())
    .check(settledAnd('alice put null')),
  scenario('A node joins, and a read that reaches only empty new owners waits')
    .from(`${cassandra}: pending ranges`)
    // s2 has missed the write, and s5 has no data yet.
    .play(put('alice', 'a'), work('alice', 's3', 's4'), loseAll)
    .play(begin('s5', 's2', 's5'), get('bob'), work('bob', 's2', 's5'), talk('bob'))
    .check(settledAnd('alice put null, bob get a')),
  scenario('Bob has missed the end of a change, and the old owners do not give him a stale value')
    .from(`${cassandra}: a coordinator with an old ring`)
    .play(put('alice', 'old'), talk('alice'), begin('s5', 's2', 's3', 's4', 's5'))
    .play(get('bob'), arrive('Read bob s2', 'View s2 bob'))
    // s3 and s4 do not hear of the commit.
    .play(work('s3', 's5'), work(service, 's2', 's5'))
    .play(put('alice', 'new'), work('alice', 's2', 's5'), work('bob', 's3', 's4'), talk('bob'))
    .check(settledAnd('alice put null, bob get new, alice put null')),
  scenario('A new owner has one copy, and it lacks the write')
    .from(`${cassandra}: a bootstrap from one replica`)
    .play(put('alice', 'a'), work('alice', 's3', 's4'), loseAll)
    .play(join('s5'), work(service, 's2', 's5'), get('bob'), work('bob', 's2', 's5'), talk('bob'))
    .check(settledAnd('alice put null, bob get a')),
  scenario('A key meets three virtual nodes of one server, and they are one copy')
    .from(dynamo)
    .play(put('alice', 'a', other), work('alice', 's2'), crash('s2'), work('alice', 's3', 's4'))
    .play(get('bob', other), talk('bob'))
    .check(settledAnd('alice put null, bob get a')),
  scenario('A fourth server joins')
    .from('Karger et al., STOC 1997')
    .play(begin('s5', 's5', 's2', 's3', 's4'), talk())
    .check(settledAnd('')),
];
