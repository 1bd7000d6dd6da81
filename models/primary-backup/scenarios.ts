/**
 * Scenarios of replication, failover and reassignment, with three replicas in the semi-synchronous
 * mode.
 */
import {
  arrive,
  crash,
  type FinishedRun,
  input,
  lose,
  loseAll,
  type Moves,
  type Scenario,
  scenario,
  timer,
  tryInput,
  work,
} from 'lockstep/model';
import type { Operation } from '../../impl/lib/key-value.ts';
import type { Answered } from '../../impl/primary-backup/message.ts';
import { membershipOf } from './disk.ts';
import type { Decision } from './placement-mapping.ts';
import { assign, get, put } from './workload.ts';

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

const inSync = ({ world }: FinishedRun): string => membershipOf(world).inSync.join(' ');

/** The write is acknowledged, and is on n1 and n2 only. */
const write = (client: string, value: string): Moves => [
  put(client, value),
  work(client, 'n1', 'n2'),
];
const written: Moves = [loseAll, ...write('alice', 'v1'), loseAll];
const readAtN2 = (client: string): Moves => [get(client), retry(client), work(client, 'n2', 'n3')];
const withoutN3: Moves = [work('n1', 'n2'), loseAll, assign('n1', 'n2'), work('coordinator', 'n1')];

const replication: readonly Scenario[] = [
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
    .play(written, failover(['n3', 'n2'], 'n2'), loseAll)
    .play(put('alice', 'old'), work('alice', 'n1', 'n3'), loseAll, readAtN2('bob'))
    .expect(summary, 'alice put ok, alice put open, bob get v1'),
  scenario('a write that no backup has is neither acknowledged nor read')
    .from('MySQL: rpl_semi_sync_source_timeout, and AFTER_COMMIT in 5.6')
    .play(written, put('alice', 'v2'), work('alice', 'n1'), get('bob'), work('bob', 'n1'), loseAll)
    .play(crash('n1'), failover(['n3', 'n2'], 'n2'), retry('bob'), work('bob', 'n2', 'n3'))
    .expect(summary, 'alice put ok, alice put open, bob get v1'),
  scenario('a replica catches up before it joins the in-sync set')
    .from('Kafka: partition reassignment')
    .play(withoutN3, write('alice', 'v1'), assign('n1', 'n2', 'n3'), arrive('Membership'))
    .play(
      beat('n1'),
      lose('Append n2', 'Alive'),
      arrive('Append n3', 'Have', 'Propose', 'Membership'),
    )
    .expect(inSync, 'n1 n2 n3'),
  scenario('a proposal for an assignment that the operator has withdrawn changes nothing')
    .from('Kafka: KIP-497')
    .play(work('n1', 'n2'), loseAll, assign('n1', 'n2'), arrive('Membership'))
    .play(assign('n1', 'n2', 'n3'), work('coordinator', 'n1'))
    .expect(inSync, 'n1 n2 n3'),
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

export const scenarios: readonly Scenario[] = [...replication.map(afterRegistration), zoneLoss];
