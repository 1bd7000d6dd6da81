/**
 * Scenarios of joins and stale views. The key x belongs to s2, s3 and s4. If s5 or s1 joins, it replaces s4 as an owner; if both
 * join, s2, s5 and s1 own the key.
 */
import {
  arrive,
  crash,
  loseAll,
  type Scenario,
  scenario,
  timer,
  type World,
  work,
} from 'lockstep/model';
import type { Message } from '../../impl/consistent-hashing/message.ts';
import { ownersOf } from '../../impl/consistent-hashing/view.ts';
import { directScenarios } from './direct-scenarios.ts';
import { failures } from './failure-scenarios.ts';
import { begin, cassandra, dynamo, settledAnd, talk } from './moves.ts';
import { service, serviceOf } from './projection.ts';
import { get, join, leave, other, put } from './workload.ts';

/** Of a thousand keys, how many each node has; with few virtual nodes it is not exactly the average. */
function imbalance(world: World): string | undefined {
  const { setting, view } = serviceOf(world);
  const owners = Array.from({ length: 1_000 }, (_, key) => ownersOf(setting, view, `${key}`).new);
  const loads = view.new.map((node) => owners.filter((names) => names.includes(node)).length);
  const average = (1_000 * setting.copies) / view.new.length;
  const isFair = loads.every((load) => load > 0.75 * average && load < 1.25 * average);
  return isFair ? undefined : `the nodes have ${loads.join(', ')} of 1,000 keys`;
}

const usual: readonly Scenario[] = [
  scenario('A node joins, streams its keys from the old owners, and replaces one of them')
    .from(dynamo)
    .play(put('alice', 'a'), talk('alice'), begin('s5', 's5'))
    .play(arrive('Fetch s5 s2', 'Copy s2 s5', 'Fetch s5 s2', 'Copy s2 s5'))
    .play(arrive('Fetch s5 s3', 'Copy s3 s5', 'Fetch s5 s3', 'Copy s3 s5', 'Ready s5'), talk())
    .check(settledAnd('alice put null')),
  scenario('A node joins, and Bob reads through it what Alice wrote before')
    .from(dynamo)
    // s3 has missed the write. When s2 is gone, only s5 has it.
    .play(put('alice', 'a', other), work('alice', 's2', 's4'), loseAll, join('s5'), talk())
    .play(crash('s2'), get('bob', other), talk('bob'))
    .check(settledAnd('alice put null, bob get a')),
  scenario('A node joins, and takes its share of the keys and no more')
    .from('Karger et al., STOC 1997: monotonicity, balance and load')
    // This key stays where it is.
    .play(put('alice', 'a', ''), talk('alice'), join('s5'), talk())
    .check(({ world }) => {
      const sent = world.network.everSent as readonly Message[];
      const isMore = sent.some((message) => message.type === 'Copy' && message.entries.length > 0);
      return isMore ? 's5 is sent a key that does not move' : imbalance(world);
    }),
  scenario('Bob receives the new value first and then the old one, and returns the new one')
    .from('Attiya, Bar-Noy and Dolev, JACM 1995')
    .play(put('alice', 'a'), work('alice', 's3', 's4'), loseAll, get('bob'))
    .play(arrive('Read s3', 'Has s3', 'Read s2', 'Has s2'), talk('bob'))
    .check(settledAnd('alice put null, bob get a')),
  scenario('The nodes that Alice knows have gone, and the ring service tells her the others')
    .from('a client that was switched off for a year')
    .play(join('s5'), join('s1'), talk(), leave('s2'), talk(), leave('s3'), talk())
    .play(crash('s2'), crash('s3'), crash('s4'), put('alice', 'a'), timer('alice', 'retry'))
    .play(arrive('Look alice', 'View alice'), talk('alice'))
    .check(settledAnd('alice put null')),
];

const changes: readonly Scenario[] = [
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
  scenario('Two nodes join one range at once, and the change waits for both')
    .from(`${cassandra}: two bootstraps at once`)
    .play(put('alice', 'a'), work('alice', 's3', 's4'), loseAll)
    .play(begin('s5', 's1', 's5'), work('s2', 's3', 's4', 's5'))
    // They are ready, but for the change without s1.
    .play(join('s1'), arrive('Ready s1', 'Ready s5'), work(service, 's1', 's2'))
    .play(get('bob'), work('bob', 's1', 's2'), talk('bob'))
    .check(settledAnd('alice put null, bob get a')),
  scenario('A join is aborted and retried, and the first copy does not count')
    .from('a node that joins, fails, and joins again')
    .play(put('alice', 'old'), talk('alice'), begin('s5', 's5'), work('s2', 's3', 's4', 's5'))
    .play(loseAll, leave('s5'), work(service, 's3', 's4'), loseAll)
    .play(put('alice', 'new'), work('alice', 's3', 's4'), loseAll)
    .play(join('s5'), work(service, 's2', 's5'), get('bob'), work('bob', 's2', 's5'), talk('bob'))
    .check(settledAnd('alice put null, alice put null, bob get new')),
];

export const scenarios: readonly Scenario[] = [
  ...usual,
  ...changes,
  ...failures,
  ...directScenarios,
];
