/** Scenarios of write-through. Alice and Carol use the process p1, and Bob uses p2. */
import {
  arrive,
  call,
  type Event,
  type FinishedRun,
  lose,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Operation, Output } from '../../impl/local-cache/message.ts';

const get = (client: string, key = 'x'): Event => call(client, { type: 'get', key });
const put = (client: string, value: number): Event =>
  call(client, { type: 'put', key: 'x', value });
const elapse = (ticks: number): Event => ({ type: 'elapse', ticks });

const finish = work('db', 'p1', 'p2', 'alice', 'bob', 'carol');
const bobFinishes = work('db', 'p2', 'bob');

function reads({ world }: FinishedRun): string {
  const values = world.history
    .filter(({ operation }) => (operation as Operation).type === 'get')
    .map(({ outcome }) =>
      outcome?.type === 'ok' ? `${(outcome.output as Output).value}` : outcome?.type,
    );
  const loads = world.network.everSent.filter(({ type }) => type === 'Load');
  return `read ${values.join(', ')}; loads: ${loads.length}`;
}

export const scenarios: readonly Scenario[] = [
  scenario('concurrent misses cost one load')
    .from("the thundering herd; Go's singleflight")
    .play(
      put('bob', 1),
      finish,
      get('alice'),
      get('carol'),
      arrive('Request alice', 'Request carol'),
      finish,
    )
    .play(get('alice'), finish)
    .expect(reads, 'read 1, 1, 1; loads: 1'),
  scenario('a load that is overtaken by an invalidation is not stored')
    .from('Nishtala et al., NSDI 2013, section 3.2.1: stale sets')
    .play(put('bob', 1), finish, get('alice'), arrive('Request alice', 'Load'))
    .play(put('bob', 2), bobFinishes, arrive('Invalidate'), finish, get('alice'), finish)
    .expect(reads, 'read 1, 2; loads: 2'),
  scenario('a write that is overtaken by an invalidation is not stored')
    .from('two writers and write-through')
    .play(put('alice', 1), arrive('Request alice', 'Store'), put('bob', 2), bobFinishes)
    .play(arrive('Invalidate'), finish, get('alice'), finish)
    .expect(reads, 'read 2; loads: 1'),
  scenario('after a lost invalidation the old value is served until it expires')
    .from('Vitillo, Understanding Distributed Systems, chapter 20')
    .play(put('alice', 1), finish, put('bob', 2), bobFinishes, lose('Invalidate'))
    .play(elapse(20), get('alice'), finish, elapse(20), get('alice'), finish)
    .expect(reads, 'read 1, 2; loads: 1'),
  scenario('a failed load releases all its waiters, and is cached briefly')
    .from('RFC 2308, section 7: caching of failures')
    .play(get('alice'), get('carol'), arrive('Request alice', 'Request carol'), lose('Load'))
    .play(timer('p1', 'load 1'), finish, get('alice'), finish, elapse(6), get('alice'), finish)
    .expect(reads, 'read fail, fail, fail, null; loads: 2'),
];
