/**
 * Scripted runs of a replicated store: what quorums guarantee, and what goes wrong without each
 * part of the protocol.
 */
import { crash, type Move, type Scenario, scenario, timer } from 'lockstep/model';
import { arrive, hear, make, replace, settle, storeAt, summary } from './moves.ts';
import { get, put } from './workload.ts';

const strong = { strong: true };
const dynamo = 'DeCandia et al. 2007, section';

/** Alice writes, and so far only n2 has it. */
const onlyAtN2 = [
  put('alice', 'new', strong),
  ...hear('alice', 'n1', 'n2'),
  ...make('alice', 'n2'),
];

/** A replica may compare with one peer in each period, in any order. */
const compareWithN2: Move = ({ network }) =>
  network.inFlight.some(({ type, dest }) => type === 'Compare' && dest === 'n2')
    ? []
    : [timer('n1', 'compare')];

export const scenarios: readonly Scenario[] = [
  scenario('Alice writes and Bob reads, with two of three replicas each')
    .from(`${dynamo} 4.5`)
    .play(put('alice', 'new', strong), hear('alice', 'n1', 'n2'), make('alice', 'n2'))
    .play(storeAt('alice', 'n1'), get('bob'), hear('bob', 'n3', 'n1'))
    .expect(summary, 'alice put ok, bob get new'),
  scenario(
    'the new value, and then the old one: Bob waits until Carol cannot miss what he has read',
  )
    .from('Attiya, Bar-Noy and Dolev 1995: reads must write. Cassandra: blocking read repair')
    .play(onlyAtN2, get('bob', strong), hear('bob', 'n2', 'n3'))
    // He has seen the new value. If he returned it now, Carol could still read the old one.
    .play(get('carol', strong), hear('carol', 'n1', 'n3'), storeAt('bob', 'n1'))
    .play(get('carol', strong), hear('carol', 'n1', 'n3'), storeAt('carol', 'n3'))
    .expect(summary, 'alice put open, bob get new, carol get nothing, carol get new'),
  scenario(
    'a sloppy quorum acknowledges a write, and Bob does not see it until the hint is handed off',
  )
    .from(`${dynamo} 4.6`)
    .play(put('alice', 'new'), hear('alice', 'n1'), make('alice', 'n1'))
    .play(timer('alice', 'retry'), arrive('Hint alice spare', 'Hinted spare alice'))
    .play(get('alice'), hear('alice', 'n1', 'n2'))
    .play(get('bob', strong), hear('bob', 'n2', 'n3'), settle, get('bob', strong), settle)
    .expect(summary, 'alice put ok, alice get new, bob get nothing, bob get new'),
  scenario('the deleted item that comes back: n3 was down when it was deleted')
    .from('Cassandra: gc_grace_seconds, and the zombies of those who repair too late')
    .play(put('alice', 'old', strong), settle, crash('n3'))
    .play(put('alice', null, strong), hear('alice', 'n1', 'n2'), make('alice', 'n2'))
    .play(storeAt('alice', 'n1'), get('carol'), hear('carol', 'n1', 'n2'))
    // n1 and n2 find that they have the same. The tombstone must stay, because n3 has not seen it.
    .play(compareWithN2, compareWithN2, arrive('Compare n1 n2', 'Equal n2 n1'))
    .play(settle, get('bob', strong), settle)
    .expect(summary, 'alice put ok, alice put ok, carol get nothing, bob get nothing'),
  scenario(
    'two carts: Alice and Bob write at the same time, and both carts stay until Carol merges them',
  )
    .from(`${dynamo} 4.4`)
    .play(put('alice', 'milk'), settle, get('alice'), settle, get('bob'), settle)
    .play(replace('alice', 'milk, bread'), settle, replace('bob', 'milk, eggs'), settle)
    .play(get('carol'), settle, replace('carol', 'milk, bread, eggs'), settle, get('bob'), settle)
    .expect(
      summary,
      'alice put ok, alice get milk, bob get milk, alice put ok, bob put ok, ' +
        'carol get milk, eggs + milk, bread, carol put ok, bob get milk, bread, eggs',
    ),
  scenario('Bob hears only from the replica that has missed a write, and waits')
    .from(`${dynamo} 4.5`)
    .play(onlyAtN2, storeAt('alice', 'n1'), get('bob'), hear('bob', 'n3'))
    .expect(summary, 'alice put ok, bob get open'),
];
