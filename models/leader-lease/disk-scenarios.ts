/** Crashes and copies: store and storage answer only when the record is durable, and copies of messages change nothing. */
import {
  arrive,
  copyAll,
  crash,
  giveUp,
  idleTimer,
  overtake,
  overtakeIfSent,
  restart,
  type Scenario,
  scenario,
  textIs,
} from 'lockstep/model';
import { compactedCount } from '../lib/compacted-count.ts';
import { leading, summary } from './checks.ts';
import { becomeLeader, failAt, leaseEnds, look, refusedAcquire, retry } from './moves.ts';
import { acquire, campaign, readAs, release, write } from './workload.ts';

export const diskScenarios: readonly Scenario[] = [
  scenario('the storage crashes during a write, and has not acknowledged what it lost')
    .from('an answer that goes out before its record is durable')
    .play(becomeLeader('alice'), write('alice', 1, 'a'), failAt(1), restart('storage'))
    .settle()
    .play(look)
    .expect(summary, 'alice acquire 1, alice write true, carol read a'),
  scenario('Alice reads twice and writes, and a duplicate arrives late: two records are written')
    .from('a fence that writes with every request would be slow')
    .play(becomeLeader('alice'), readAs('alice', 1), arrive('Read', 'Value'))
    .play(readAs('alice', 1), arrive('Read', 'Value'))
    .play(write('alice', 1, 'a'), copyAll, arrive('Write', 'Written', 'Write'))
    .check((run) => {
      const written = run.world.nodes.get('storage')?.records.length;
      return written === 2
        ? textIs(
            summary,
            'alice acquire 1, alice read null, alice read null, alice write true',
          )(run)
        : `there are ${written} records`;
    }),
  scenario("a duplicate of Alice's release arrives late, and Bob still leads")
    .from('Redis: DEL also deletes a lock that has a new owner')
    .play(becomeLeader('alice'), release('alice', 1), copyAll)
    .play(
      arrive('Release', 'Released'),
      becomeLeader('bob'),
      arrive('Release'),
      refusedAcquire('carol'),
    )
    .check(
      leading('alice acquire 1, alice release true, bob acquire 2, carol acquire null', 'bob'),
    ),
  scenario('the store fails as it gives the lease to Alice, and does not give it to Bob')
    .from('the debate about Redlock: a replica that has missed the lock grants it again')
    .play(acquire('alice'), arrive('Look', 'Free'), failAt(2))
    .play(restart('store'), refusedAcquire('bob'), retry('alice'), arrive('Claim', 'Granted'))
    .expect(summary, 'alice acquire 1, bob acquire null'),
  scenario('the store crashes as it ends a lease, and no client has learned that the lock is free')
    .from('an answer that goes out before its record is durable')
    .play(becomeLeader('alice'), campaign('bob'), arrive('Look'))
    .play({ ...leaseEnds, crashAfter: 1 }, restart('store'), overtakeIfSent('Free'))
    .play(retry('bob'), arrive('Look', 'Free', 'Claim', 'Granted'))
    .expect(summary, 'alice acquire 1, bob acquire 2'),
  scenario(
    'the store crashes as Alice steps down, and the lock is free once her release is acknowledged',
  )
    .from('an answer that goes out before its record is durable')
    .play(becomeLeader('alice'), release('alice', 1), failAt(1), restart('store'))
    .play(overtakeIfSent('Released'), becomeLeader('bob'))
    .expect(summary, 'alice acquire 1, alice release open, bob acquire 2'),
  scenario("a duplicate of Alice's release arrives late, and costs nothing")
    .from('a store that writes for every message would be slow')
    .play(becomeLeader('alice'), release('alice', 1), copyAll)
    .play(arrive('Release', 'Released', 'Release'))
    .check(({ world: { nodes } }) => {
      if (nodes.get('store')?.records.length !== 2) return 'there are not two records';
      return nodes.get('alice')?.timers.size === 0 ? undefined : 'Alice still counts';
    }),
  scenario('Alice gives up and asks again, and her first claim gets the lease')
    .from('Gray and Cheriton 1989: the store began to count before the second request')
    .play(acquire('alice'), arrive('Look', 'Free'), giveUp('alice'))
    .play(acquire('alice'), arrive('Look', 'Free'), arrive('Claim', 'Claim', 'Granted', 'Refused'))
    .check(leading('alice acquire unknown, alice acquire null')),
  scenario(
    'Bob and Carol have led before the claim of Alice arrives, and the store no longer knows whose the first lease was',
  )
    .from('the store remembers the last lease, and no other')
    .play(acquire('alice'), arrive('Look', 'Free'))
    .play(acquire('bob'), arrive('Look', 'Free', 'Claim bob', 'Granted'), leaseEnds)
    .play(acquire('carol'), arrive('Look', 'Free', 'Claim carol', 'Granted'))
    .play(arrive('Claim', 'Refused'))
    .expect(summary, 'alice acquire unknown, bob acquire 1, carol acquire 2'),
  scenario(
    'Alice claims the lease after that of Bob, and a duplicate of her first claim arrives late',
  )
    .from('an answer to an old request must not pass for one to the new')
    .play(campaign('alice'), acquire('bob'), arrive('Look', 'Look', 'Free', 'Free'), copyAll)
    .play(arrive('Claim bob', 'Granted', 'Claim alice', 'Refused'), release('bob', 1))
    .play(arrive('Release', 'Released', 'Look', 'Free'), overtake('Claim'))
    // The duplicate, and its reply.
    .play(arrive('Claim alice'), overtake('Granted'), overtake('Refused'))
    .check(leading('alice acquire 2, bob acquire 1, bob release true', 'alice')),
  scenario('the store has forgotten that Bob waits, and he asks again')
    .from('a watch is a hint, and no promise')
    .play(becomeLeader('alice'), campaign('bob'), arrive('Look'))
    .play(crash('store'), restart('store'), crash('alice'))
    .settle()
    .check((run) => idleTimer(run) ?? textIs(summary, 'alice acquire 1, bob acquire 2')(run)),
  scenario('Bob waits no longer, and Carol leads')
    .from('a watch is a hint, and no promise')
    .play(becomeLeader('alice'), campaign('carol'), campaign('bob'), arrive('Look', 'Look'))
    .play(giveUp('bob'), release('alice', 1))
    .settle()
    .expect(summary, 'alice acquire 1, carol acquire 2, bob acquire unknown, alice release true'),
  scenario("a duplicate of Alice's request finds her own lease, and she still gets it")
    .from('an answer to an old request must not pass for one to the new')
    .play(acquire('alice'), copyAll, arrive('Look', 'Free', 'Claim', 'Look', 'Held', 'Granted'))
    .check(leading('alice acquire 1', 'alice')),
  scenario('the store keeps only the last lease of a lock')
    .from('compaction')
    .play(becomeLeader('alice'), leaseEnds, becomeLeader('bob'))
    .expect(compactedCount('store'), '3 records compact to 1'),
];
