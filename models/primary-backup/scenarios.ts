/** Scenarios of replication, failover and reassignment, with three replicas in the semi-synchronous mode. */
import {
  arrive,
  arriveAndDie,
  crash,
  type FinishedRun,
  giveUp,
  input,
  lose,
  loseAll,
  type Moves,
  overtake,
  reboot,
  restart,
  type Scenario,
  scenario,
  timer,
  tryInput,
  work,
} from 'lockstep/model';
import type { Operation } from '../../impl/lib/key-value.ts';
import type { Answered } from '../../impl/primary-backup/message.ts';
import { diskOf, membershipOf } from './disk.ts';
import type { Decision } from './placement-mapping.ts';
import { assign, cas, get, put } from './workload.ts';

const suspect = timer('coordinator', 'watch');
const retry = (client: string) => timer(client, 'retry');
const beat = (primary: string) => timer(primary, 'beat');

/** The coordinator fences these replicas in this order, and promotes one. */
const failover = (fenced: readonly string[], promoted: string): Moves => [
  suspect,
  ...fenced.flatMap((replica) => arrive(`Fence ${replica}`, `Fenced ${replica}`)),
  ...arrive(`Promote ${promoted}`),
];

/** Such as `alice put ok, bob get v1, carol get open`. */
function summary({ world: { history } }: FinishedRun): string {
  const results = history.map(({ process, operation, outcome }) => {
    const { type } = operation as Operation;
    if (outcome?.type !== 'ok') return `${process} ${type} ${outcome?.type ?? 'open'}`;
    return `${process} ${type} ${type === 'put' ? 'ok' : (outcome.output as Answered).value}`;
  });
  return results.join(', ');
}

const sameLogs =
  (one: string, other: string) =>
  ({ world }: FinishedRun): string | undefined => {
    const [first, second] = [one, other].map((name) => JSON.stringify(diskOf(world, name).log));
    return first === second ? undefined : `${one} has ${first}`;
  };

const inSync = ({ world }: FinishedRun): string => membershipOf(world).inSync.join(' ');

/** The write is acknowledged, and is on n1 and n2 only. */
const write = (client: string, value: string): Moves => [
  put(client, value),
  work(client, 'n1', 'n2'),
];
const written: Moves = [loseAll, ...write('alice', 'v1'), loseAll];
/** The write is on n1 only. */
const accepted = (client: string, value: string): Moves => [
  put(client, value),
  ...arrive('Request'),
  loseAll,
];
const readAtN2 = (client: string): Moves => [get(client), retry(client), work(client, 'n2', 'n3')];
const withoutN3: Moves = [work('n1', 'n2'), loseAll, assign('n1', 'n2'), work('coordinator', 'n1')];

/** More entries than a log retains. */
const many = ['v1', 'v2', 'v3', 'v4', 'v5'];

const failovers: readonly Scenario[] = [
  scenario('a write is acknowledged when a majority has it')
    .from('semi-synchronous replication')
    .play(loseAll, put('alice', 'v1'), arrive('Request', 'Append n2', 'Have n2', 'Reply'))
    .play(arrive('Append n3', 'Have n3'))
    .expect(summary, 'alice put ok'),
  scenario('the primary fails, and the backup that has the write is promoted')
    .from('Alsberg and Day 1976')
    .play(written, crash('n1'), failover(['n2', 'n3'], 'n2'), work('n2', 'n3'))
    .play(get('bob'), retry('bob'), work('bob', 'n2', 'n3'))
    .expect(summary, 'alice put ok, bob get v1'),
  scenario('a deposed primary is fenced, and acknowledges nothing')
    .from('GitHub, October 21 post-incident analysis, 2018')
    .play(loseAll, failover(['n3', 'n2'], 'n2'), loseAll)
    .play(put('alice', 'old'), work('alice', 'n1', 'n3'), loseAll, readAtN2('bob'))
    .expect(summary, 'alice put open, bob get null'),
  scenario('the longest log loses, because its epoch is old')
    .from('promoting the server with the most transactions')
    .play(loseAll, accepted('alice', 'a'), accepted('bob', 'b'), accepted('carol', 'c'))
    .play(crash('n1'), failover(['n3', 'n2'], 'n2'))
    .play(retry('carol'), work('carol', 'n2', 'n3'), crash('n2'), restart('n1'), loseAll)
    .play(failover(['n3', 'n1'], 'n3'), get('carol'), retry('carol'), work('carol', 'n1', 'n3'))
    .expect(summary, 'alice put open, bob put open, carol put ok, carol get c'),
  scenario('a write that no backup has is neither acknowledged nor read')
    .from('MySQL: rpl_semi_sync_source_timeout, and AFTER_COMMIT in 5.6')
    .play(loseAll, put('alice', 'v1'), work('alice', 'n1'), get('bob'), work('bob', 'n1'), loseAll)
    .play(crash('n1'), failover(['n3', 'n2'], 'n2'), retry('bob'), work('bob', 'n2', 'n3'))
    .expect(summary, 'alice put open, bob get null'),
  scenario('a retry after a failover is not executed twice')
    .from('Oki and Liskov 1988')
    .play(cas('alice', null, 'v1'), arrive('Request'), work('n1', 'n2', 'n3'))
    .play(many.flatMap((value) => [put('bob', value), work('bob', 'n1', 'n2', 'n3')]))
    .play(loseAll, crash('n1'), failover(['n3', 'n2'], 'n2'), work('n2', 'n3'))
    .play(reboot('n2'), work('n2', 'n3'), retry('alice'), work('alice', 'n2', 'n3'))
    .expect(summary, `alice cas true${', bob put ok'.repeat(5)}`),
  scenario("a write in a new primary's snapshot is not acknowledged until it is safe")
    .from('Raft, section 5.4.2')
    .play(put('alice', 'old'), arrive('Request'), work('n1', 'n2'))
    .play(
      many.flatMap((value) => write('bob', value)),
      loseAll,
      crash('n1'),
    )
    .play(failover(['n3', 'n2'], 'n2'), retry('alice'), work('alice', 'n2'))
    .expect(summary, `alice put open${', bob put ok'.repeat(5)}`),
  scenario('the coordinator crashes in the middle of a failover')
    .from('an epoch has one primary')
    .play(written, crash('n1'), suspect, arrive('Fence n2', 'Fence n3', 'Fenced n3'))
    .play(arriveAndDie('Fenced n2'), restart('coordinator'))
    .play(suspect, work('coordinator', 'n2', 'n3'), readAtN2('bob'))
    .expect(summary, 'alice put ok, bob get v1'),
];

const catchUps: readonly Scenario[] = [
  scenario('a returning primary truncates its log where it diverges')
    .from('Kafka: KIP-101 and KIP-279')
    .play(written, accepted('bob', 'lost'), crash('n1'), failover(['n3', 'n2'], 'n2'))
    .play(work('n2', 'n3'), put('carol', 'v2'), retry('carol'), work('carol', 'n2', 'n3'))
    .play(restart('n1'), loseAll, beat('n2'), work('n1', 'n2'))
    .check(sameLogs('n1', 'n2')),
  scenario('a late message truncates nothing')
    .from('Raft, section 5.3')
    .play(put('alice', 'v1'), arrive('Request'), overtake('Append n1 n2'), arrive('Have', 'Reply'))
    .play(
      arrive('Append n1 n2'),
      loseAll,
      crash('n1'),
      failover(['n3', 'n2'], 'n2'),
      readAtN2('bob'),
    )
    .expect(summary, 'alice put ok, bob get v1'),
  scenario('a snapshot that has diverged is replaced')
    .from('Raft, section 7')
    .play(
      loseAll,
      failover(['n2', 'n3'], 'n3'),
      put('bob', 'b'),
      retry('bob'),
      retry('bob'),
      giveUp('bob'),
    )
    .play(many.flatMap((value) => [put('bob', value), ...arrive('Request bob n3'), giveUp('bob')]))
    .play(loseAll, crash('n3'), failover(['n1', 'n2'], 'n2'), work('n1', 'n2'))
    .play(restart('n3'), loseAll, beat('n2'), work('n2', 'n3'))
    .check(sameLogs('n3', 'n2')),
];

const reassignments: readonly Scenario[] = [
  scenario('a replica catches up before it joins the in-sync set')
    .from('Kafka: partition reassignment')
    .play(withoutN3, write('alice', 'v1'), assign('n1', 'n2', 'n3'), arrive('Membership'))
    .play(
      beat('n1'),
      lose('Append n2', 'Alive'),
      arrive('Append n3', 'Have', 'Propose', 'Membership'),
    )
    .expect(inSync, 'n1 n2 n3'),
  scenario('a proposed in-sync set is not used before it is committed')
    .from('Kafka: KIP-497')
    .play(loseAll, assign('n1'), arrive('Membership'), put('alice', 'v1'), work('alice', 'n1'))
    .play(loseAll, crash('n1'), failover(['n3', 'n2'], 'n2'), readAtN2('bob'))
    .expect(summary, 'alice put open, bob get null'),
  scenario('a replica outside the in-sync set is not promoted')
    .from('Kafka: unclean leader election')
    .play(withoutN3, write('alice', 'v1'), crash('n1'), suspect)
    .play(work('coordinator', 'n3'), work('coordinator', 'n2'))
    .expect(({ world }) => `${diskOf(world, 'n2').written.has(2)}`, 'true'),
];

const decide = (...decision: Decision) => input('placer', decision);
/** The specification forbids the decision, so the run fails if the code accepts it. */
const refuse = (...decision: Decision) => tryInput('placer', decision);

const zoneLoss = scenario('a zone fails, and its primary moves to the spare capacity')
  .from('Weiss and Furr, Static stability using Availability Zones')
  .play(refuse('Place', 's1', [3, 1, 1], 'z1'), refuse('Place', 's1', [1, 1, 1], 'z1'))
  .play(decide('Place', 's1', [2, 2, 1], 'z1'), refuse('Place', 's1', [2, 2, 1], 'z2'))
  .play(refuse('Place', 's2', [1, 2, 2], 'z1'), decide('Place', 's2', [1, 2, 2], 'z2'))
  .play(refuse('Place', 's3', [2, 1, 2], 'z3'), refuse('TakeOver', 's1', 'z3'))
  .play(refuse('Rebalance', 's1', 'z1', 'z3'), refuse('Rebalance', 's1', 'z3', 'z2'))
  .play(decide('Rebalance', 's1', 'z2', 'z3'), decide('ZoneFail', 'z1'), refuse('ZoneFail', 'z2'))
  .play(refuse('Rebalance', 's2', 'z3', 'z1'), refuse('TakeOver', 's1', 'z2'))
  .play(decide('TakeOver', 's1', 'z3'), refuse('ZoneReturn', 'z2'), decide('ZoneReturn', 'z1'))
  .expect(({ steps }) => `${steps.length} decisions`, '6 decisions');

/** The scenario begins when all replicas have registered their disks. */
function afterRegistration(one: Scenario): Scenario {
  const exchange = ['RequestId', 'DiskId', 'Register', 'Admit'].flatMap((type) =>
    arrive(type, type, type),
  );
  return { ...one, events: [...exchange, ...one.events] };
}

export const scenarios: readonly Scenario[] = [
  ...[...failovers, ...catchUps, ...reassignments].map(afterRegistration),
  zoneLoss,
];
