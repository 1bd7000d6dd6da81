/**
 * Scenarios on the store of three replicas. The model's scenarios begin with a store of one node, so each of these is played in a
 * world of its own. test/protocols/leader-lease also compares the `failovers` with the specifications.
 */
import {
  arrive,
  arriveAndDie,
  crash,
  createWorld,
  cut,
  type Event,
  type FinishedRun,
  heal,
  loseAll,
  type Move,
  type Moves,
  type Protocol,
  played,
  reboot,
  restart,
  type Scenario,
  scenario,
  synced,
  timer,
  work,
} from 'lockstep/model';
import { leaderLease } from '../../impl/leader-lease/leader-lease.ts';
import type { LeaseRecord } from '../../impl/leader-lease/message.ts';
import { withInitialRecords } from '../lib/initial-records.ts';
import { withStoppedClocks } from '../lib/raft-group.ts';
import { leading, summary } from './checks.ts';
import { jobs } from './mapping.ts';
import { beats, retry } from './moves.ts';
import { clients, nodes, replicas, smallRaft } from './settings.ts';
import { acquire, campaign, release, write } from './workload.ts';

/** With a `waitingMax` of 1, Raft refuses every request while it syncs its log. */
export const onRaft = (waitingMax = 1_000): Protocol =>
  withStoppedClocks(
    leaderLease({ ...nodes, clients, replicas, raft: { ...smallRaft, waitingMax } }),
  );

const servers = ['store', ...replicas];
const all = work(...servers, 'storage', ...clients);
const started = [all, timer('store', 'election'), all];
const aliceLeads = [...started, acquire('alice'), all];
const failover = [timer('store3', 'election'), loseAll, timer('store2', 'election'), all];
const renewal = [...beats('alice'), all];
const expiry = (server: string, lock = jobs): Event => timer(server, `lease ${lock}`);

export const failovers: readonly Scenario[] = [
  scenario('the leader of the store crashes, and Alice keeps her lease and her token')
    .from("etcd: a new leader's lessor refreshes all leases")
    .play(aliceLeads, crash('store'), failover, renewal, renewal, renewal)
    .play(acquire('bob'), all, write('alice', 1, 'a'), all)
    .check(leading('alice acquire 1, bob acquire null, alice write true', 'alice')),
  scenario('Alice reaches only a deposed leader of the store, so she stops before Bob leads')
    .from('Ongaro 2014, section 6.4: a deposed leader must not answer from its own state')
    .play(aliceLeads, cut(['store', 'alice'], replicas), cut(replicas, ['store', 'alice']))
    .play(failover, renewal, renewal, renewal, expiry('store2'), all)
    .play(acquire('bob'), all, write('bob', 2, 'b'), all)
    .check(leading('alice acquire 1, bob acquire 2, bob write true', 'bob')),
  scenario('Alice crashes when her claim has gone to one replica, and Bob waits for the expiry')
    .from('a crash between the copies of a request')
    .play(started, acquire('alice'), arrive('Look store'))
    .play(work(...servers), arriveAndDie('Free', 3))
    .play(all, acquire('bob'), all, expiry('store'), all, acquire('bob'), all)
    .check(leading('alice acquire unknown, bob acquire null, bob acquire 2', 'bob')),
  scenario('Alice crashes when her release has gone to one replica, and Bob leads at once')
    .from('a crash between the copies of a request')
    .play(aliceLeads, { ...release('alice', 1), crashAfter: 3 } as Event, all, acquire('bob'), all)
    .check(leading('alice acquire 1, alice release unknown, bob acquire 2', 'bob')),
];

/** The client learns that the lock is free, and its claim is in flight. */
const prepares = (client: string, lock: string): Moves => [
  acquire(client, lock),
  ...arrive(`Look ${client} store`),
  work(...servers),
  ...arrive(`Free ${client}`),
];
const claims = (client: string): readonly Move[] => arrive(`Claim ${client} store`);

/** The store's replies to clients, in the order in which they were sent. */
function replies({ steps }: FinishedRun): string {
  return steps
    .flatMap(({ effects }) => effects)
    .flatMap((effect) => (effect.kind === 'send' ? [effect.message] : []))
    .filter(({ source, dest }) => servers.includes(source) && clients.includes(dest))
    .map(({ type, dest }) => `${type} ${dest}`)
    .join(', ');
}

const inFlight = ({ world }: FinishedRun): string =>
  world.network.inFlight.map(({ type, dest }) => `${type} ${dest}`).join(', ');

const runningLeases =
  (server: string) =>
  ({ world }: FinishedRun): string =>
    [...(world.nodes.get(server)?.timers.keys() ?? [])]
      .filter((name) => name.startsWith('lease '))
      .join(', ');

const heldReplies: readonly Scenario[] = [
  scenario("Raft's leader notifies Bob, who waits, when Alice's lease has ended")
    .from('Burrows 2006, section 2.4')
    .play(aliceLeads, campaign('bob'), all, expiry('store'), all)
    .expect(summary, 'alice acquire 1, bob acquire 2'),
  scenario('a grant is sent when its own entry is committed, and not with an earlier one')
    .from('a failover must not give a token twice')
    .play(started, prepares('alice', jobs), prepares('bob', 'other'))
    .play(claims('alice'), synced('store'), claims('bob'), arrive('AppendEntriesRequest store2'))
    .play(synced('store2'), arrive('AppendEntriesResponse'), synced('store'))
    .expect(replies, 'Free alice, Free bob, Granted alice'),
  scenario('a confirmed read index does not release an earlier grant that is not committed')
    .from('a failover must not give a token twice')
    .play(aliceLeads, prepares('bob', 'other'), claims('bob'), synced('store'), loseAll)
    .play(beats('alice'), arrive('Renew alice store', 'AppendEntriesRequest store2'))
    .play(arrive('AppendEntriesResponse'), synced('store'))
    .expect(replies, 'Free alice, Granted alice, Free bob'),
  scenario('one acknowledgement releases a renewal and two grants')
    .from('Ongaro 2014, section 10.2.2: batching')
    .play(aliceLeads, prepares('bob', 'other'), prepares('carol', 'third'), beats('alice'))
    .play(arrive('Renew alice store'), claims('bob'), claims('carol'), synced('store'), loseAll)
    .play(timer('store', 'heartbeat'), all)
    .expect(summary, 'alice acquire 1, bob acquire 1, carol acquire 1'),
  scenario('a request that waits for the lock costs no messages between the replicas')
    .from('waiting clients ask again and again')
    .play(aliceLeads, campaign('bob'), loseAll, retry('bob'), arrive('Look bob store'))
    .expect(inFlight, 'Look store2, Look store3'),
  scenario('a write goes to the storage alone, and the replicas keep only their Raft log')
    .from('the documentation of `replicas`')
    .play(aliceLeads, write('alice', 1, 'a'))
    .expect(inFlight, 'Write storage')
    .expect(({ world }) => `${world.nodes.get('store')?.records.length} records`, '0 records'),
  scenario('replies to concurrent requests leave in the order of the requests')
    .from('a reply waits until all earlier entries are committed')
    .play(aliceLeads, prepares('bob', 'other'), beats('alice'), acquire('carol', 'other'))
    .play(arrive('Renew alice store'), claims('bob'), arrive('Look carol store'), work(...servers))
    .expect(replies, 'Free alice, Granted alice, Free bob, Renewed alice, Granted bob, Held carol'),
  scenario('a new leader of the store times only the leases that are not over')
    .from("etcd: a new leader's lessor refreshes all leases")
    .play(aliceLeads, acquire('bob', 'other'), all, release('bob', 1, 'other'), all)
    .play(crash('store'), failover)
    .expect(runningLeases('store2'), 'lease jobs'),
  scenario('a deposed leader of the store drops its held replies, and stops answering')
    .from('Ongaro 2014, section 6.4: a deposed leader must not answer from its own state')
    .play(started, prepares('alice', jobs), cut(['store'], replicas), claims('alice'))
    .play(synced('store'), loseAll, failover, heal, loseAll, timer('store2', 'heartbeat'), all)
    .play(acquire('bob'), all, timer('store2', 'heartbeat'), all)
    .check(leading('alice acquire open, bob acquire 1', 'bob')),
];

const refusals: readonly Scenario[] = [
  scenario('Raft has no room for a grant, and Bob gets the lease when he retries')
    .from('backpressure from a slow disk')
    .play(started, prepares('alice', jobs), prepares('bob', 'other'), claims('alice'))
    .play(claims('bob'), all, retry('bob'), all, crash('store'), failover)
    .play(acquire('carol', 'other'), all)
    .expect(summary, 'alice acquire 1, bob acquire 1, carol acquire null'),
  scenario('Raft has no room for a third grant, and the first two are not undone')
    .from('backpressure from a slow disk')
    .play(started, prepares('alice', jobs), prepares('bob', 'other'), prepares('carol', 'third'))
    .play(claims('alice'), synced('store'), claims('bob'), claims('carol'), all)
    .play(timer('store', 'heartbeat'), all, retry('carol'), all, crash('store'), failover)
    .expect(summary, 'alice acquire 1, bob acquire 1, carol acquire 1')
    .expect(runningLeases('store2'), 'lease jobs, lease other, lease third'),
  scenario('Raft has no room for the end of a lease, which then lasts its whole time again')
    .from('backpressure from a slow disk')
    .play(started, prepares('alice', jobs), claims('alice'), expiry('store'), all)
    .play(acquire('bob'), all, expiry('store'), all, acquire('bob'), all)
    .expect(summary, 'alice acquire 1, bob acquire null, bob acquire 2'),
  scenario('Raft has no room for a read index, and later replies do not wait for it')
    .from('backpressure from a slow disk')
    .play(started, prepares('alice', jobs), claims('alice'), acquire('bob'))
    .play(arrive('Look bob store'), all, retry('bob'), all)
    .expect(summary, 'alice acquire 1, bob acquire null'),
];

/** The disk of a store that has run alone: `jobs` was released, and Carol holds `other`. */
const oldRecords: readonly LeaseRecord[] = [
  { type: 'granted', lock: jobs, client: 'alice', number: 1, token: 1 },
  { type: 'over', lock: jobs, token: 1 },
  { type: 'granted', lock: 'other', client: 'carol', number: 1, token: 1 },
];
const migrated = (count: number) => (): Protocol =>
  withInitialRecords(onRaft(), new Map([['store', oldRecords.slice(0, count)]]));
const turn = (token: number): Moves => [acquire('bob'), all, release('bob', token), all];

/** Enough for Raft to reuse the start of its log on disk. */
const manyTurns = Array.from({ length: 20 }, (_, index) => turn(index + 2)).flat();

const migrations: readonly Scenario[] = [
  scenario('empty replicas wait for the store that has the records, and continue from them')
    .from('replicas are added to a store that has run alone')
    .play(crash('store'), all, failover, failover, acquire('bob'), all)
    .play(restart('store'), started, retry('bob'), all, timer('store', 'heartbeat'), all)
    .play(crash('store'), failover, acquire('alice', 'other'), all)
    .expect(summary, 'bob acquire 2, alice acquire null'),
  scenario('an empty replica that has only had a heartbeat votes again when the leader is gone')
    .from('Ongaro 2014, section 9.6: a server ignores candidates only until its election timeout')
    .play(all, timer('store', 'election'), work('store', 'store3'), loseAll)
    .play(
      timer('store', 'heartbeat'),
      arrive('AppendEntriesRequest store store2'),
      synced('store2'),
    )
    .play(crash('store3'), reboot('store'), loseAll, all, timer('store2', 'election'))
    .play(started, acquire('bob'), all)
    .expect(summary, 'bob acquire 2'),
  scenario('a store imports its old records only once')
    .from('replicas are added to a store that has run alone')
    .play(started, manyTurns, servers.flatMap(reboot), started)
    .play(acquire('alice'), all)
    .expect(
      ({ world }) => JSON.stringify(world.history.at(-1)?.outcome),
      '{"type":"ok","output":22}',
    ),
];

const singleRecord = scenario('a store with a single record imports it')
  .from('replicas are added to a store that has run alone')
  .play(started, acquire('bob'), all)
  .expect(summary, 'bob acquire null');

/** The scenario must not use `settle`: a Raft group is never idle. */
const playedOn =
  (protocol: () => Protocol) =>
  ({ name, source, events, wrong }: Scenario): Scenario =>
    scenario(name)
      .from(source)
      .check(() => {
        const run = played(createWorld(protocol(), { strict: true }), events as (Event | Move)[]);
        return typeof run === 'string' ? run : wrong(run);
      });

export const replicatedScenarios: readonly Scenario[] = [
  ...[...failovers, ...heldReplies].map(playedOn(onRaft)),
  ...refusals.map(playedOn(() => onRaft(1))),
  ...migrations.map(playedOn(migrated(oldRecords.length))),
  playedOn(migrated(1))(singleRecord),
];
