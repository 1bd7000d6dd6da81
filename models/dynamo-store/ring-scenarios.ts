/** Scenarios on a ring: placement, fallback nodes, and the ranges of a storage node. */
import {
  type FinishedRun,
  loseAll,
  type Moves,
  nodeNames,
  type Scenario,
  scenario,
  work,
} from 'lockstep/model';
import { dynamoStore } from '../../impl/dynamo-store/dynamo-store.ts';
import { itemKey, partitionOf } from '../../impl/dynamo-store/items.ts';
import { otherRing } from '../../impl/dynamo-store/placement.ts';
import { ownersOf, preferenceOf } from './layout.ts';
import { arrive, crash, hear, make, restart, storeAt, summary, timer } from './moves.ts';
import { entryRecords, sentBy, watched } from './operations.ts';
import { runOf, type StoreOptions, timersFire } from './other-store.ts';
import { get, put } from './workload.ts';

const dynamo = 'DeCandia et al. 2007, section';
const ring = {
  replicas: nodeNames('n', 7),
  replicationFactor: 3,
  virtualNodes: 16,
  spares: ['spare'],
  clients: ['alice', 'bob'],
};
const writeAll: StoreOptions = { ...ring, readQuorum: 1, writeQuorum: 3 };

/** The replicas of the watched key, and the storage nodes that are its fallback nodes. */
const [r1 = '', r2 = '', r3 = '', f1 = '', f2 = '', f3 = ''] = preferenceOf(ring, watched);

const onlyAtFirst: Moves = [put('alice', 'new'), ...hear('alice', r1), ...make('alice', r1)];
const retry = timer('alice', 'retry');
const keepHint = (node: string): Moves => arrive(`Hint alice ${node}`, `Hinted ${node} alice`);

/** For each retry, the nodes that get a hint. */
function hinted({ steps }: FinishedRun): string {
  const retries = steps.filter(({ event }) => event.type === 'timer');
  const destinations = retries.map(({ effects }) =>
    sentBy(effects).flatMap(({ type, dest }) => (type === 'Hint' ? dest : [])),
  );
  return destinations.map((nodes) => nodes.join(' ')).join('; ');
}

/** What the first replica says when it starts with other options than it has written with. */
function restartWith(written: Partial<StoreOptions>, now: Partial<StoreOptions>): string {
  const { world } = runOf({ ...ring, ...written }, onlyAtFirst);
  const program = dynamoStore({ ...ring, ...now }).program(r1);
  try {
    program.start(r1, entryRecords(world, r1) as never[], new Map());
    return 'starts';
  } catch (error) {
    return (error as Error).message;
  }
}

export const ringScenarios: readonly Scenario[] = [
  scenario('hints go to the next N nodes of the ring and then to the spares, in turn')
    .from(`${dynamo} 4.6: a fallback node may be down too`)
    .expect(
      () => hinted(runOf(ring, onlyAtFirst, Array(6).fill(retry))),
      ...[`${f1} ${f2}`, `${f2} ${f3}`, `${f3} spare`, `spare ${f1}`, `${f1} ${f2}`, `${f2} ${f3}`],
    ),
  scenario('a fallback node counts for one replica only')
    .from(`${dynamo} 4.6: a write quorum consists of distinct nodes`)
    .expect(
      () => hinted(runOf(writeAll, onlyAtFirst, retry, keepHint(f2), retry)),
      `${f1} ${f2}`,
      f3,
    )
    .expect(
      () => summary(runOf(writeAll, onlyAtFirst, retry, retry, keepHint(f2), keepHint(f2))),
      'alice put open',
    ),
  scenario('a hint for a replica that has answered since does not use up its fallback node')
    .from(`${dynamo} 4.6`)
    .expect(() => {
      const three = { ...writeAll, replicas: [r1, r2, r3] };
      const late = [retry, ...storeAt('alice', r2), ...keepHint('spare')];
      return summary(runOf(three, onlyAtFirst, late, retry, keepHint('spare')));
    }, 'alice put ok'),
  scenario('a storage node keeps a hint for another range across a crash, and hands it off')
    .from(`${dynamo} 4.6`)
    .expect(() => {
      const run = runOf(
        ring,
        [...onlyAtFirst, retry, ...keepHint(f1), loseAll],
        [crash(f1), restart(f1), timersFire(f1), work(f1, r2)],
        [get('bob'), ...hear('bob', r2, r3)],
      );
      return `${summary(run)}; ${run.world.nodes.get(f1)?.timers.size} timers`;
    }, 'alice put ok, bob get new; 0 timers'),
  scenario('a storage node hands off a hint without a restart')
    .from(`${dynamo} 4.6`)
    .expect(() => {
      const handedOff = [retry, ...keepHint(f1), loseAll, timersFire(f1), work(f1, r2)];
      return summary(runOf(ring, onlyAtFirst, handedOff, get('bob'), hear('bob', r2, r3)));
    }, 'alice put ok, bob get new'),
  scenario('the replicas of a range compare their trees')
    .from(`${dynamo} 4.7`)
    .expect(() => {
      const compared = [loseAll, timersFire(r1), work(r1, r2, r3)];
      return summary(runOf(ring, onlyAtFirst, compared, get('bob'), hear('bob', r2, r3)));
    }, 'alice put open, bob get new'),
  scenario('keys with the same replicas are in one range, whatever their preference order')
    .from(`${dynamo} 4.7: one Merkle tree for each range`)
    .check(() => {
      const writes = nodeNames('key', 4).flatMap((key) => [
        put('alice', 'new', { key }),
        work('alice', ...ring.replicas),
      ]);
      const { world } = runOf(ring, writes);
      const misplaced = ring.replicas
        .flatMap((node) => entryRecords(world, node))
        .find(({ key, range }) => range !== JSON.stringify(ownersOf(ring, key).toSorted()));
      return misplaced && `${misplaced.key} is in the range ${misplaced.range}`;
    }),
  scenario('the partition key alone places an item, whatever characters its keys have')
    .from('Elhemali et al. 2022, section 3')
    .check(() => {
      const partitions = ['', 'cart', '1:a', 'more than ten characters'];
      const wrong = partitions.find((key) => partitionOf(itemKey(key, '2:milk')) !== key);
      return wrong === undefined ? undefined : `an item of "${wrong}" is placed elsewhere`;
    }),
  scenario('a node refuses to start with the data of another ring')
    .from('membership is fixed, and no data moves between nodes')
    .expect(() => restartWith({}, {}), 'starts')
    .expect(() => restartWith({}, { replicationFactor: 2 }), otherRing)
    .expect(() => restartWith({}, { replicationFactor: 7 }), otherRing)
    .expect(() => restartWith({ replicationFactor: 7 }, {}), otherRing),
];
