/** Scenarios of fault isolation. Alice begins at router r1, and Bob at r2. A batch has one change. */
import {
  arrive,
  arriveAndDie,
  crash,
  type FinishedRun,
  isFree,
  lose,
  loseAll,
  type Move,
  type Moves,
  reboot,
  restart,
  type Scenario,
  scenario,
  timer,
  tryInput,
  work,
} from 'lockstep/model';
import type { Operation } from '../../impl/fault-isolation/message.ts';
import { compactedCount } from '../lib/compacted-count.ts';
import { fixed, isWorker, protocolFor } from './cluster.ts';
import { wrongBlastRadius } from './enumeration.ts';
import { optionScenarios } from './option-scenarios.ts';
import { placeOn } from './refinement.ts';
import { contentOf, directoryIn, replicasIn } from './views.ts';
import { get, place, poison, put, replace } from './workload.ts';

const shuffle = 'MacCárthaigh, Workload isolation using shuffle-sharding';
const cells = 'AWS, Reducing the Scope of Impact with Cell-Based Architecture';

const { nodes } = protocolFor(fixed);
const all = work(...nodes);
const allBut = (...left: readonly string[]) =>
  work(...nodes.filter((node) => !left.includes(node)));
const retry = (client: string): Moves => [timer(client, 'retry'), all];

/** Bob's requests take turns in the shard, so one of two begins at the dead worker. */
const retryIfOpen: Move = (world) => (isFree(world, 'bob') ? [] : [timer('bob', 'retry')]);

function results({ world }: FinishedRun): string {
  const lines = world.history.map(({ operation, outcome }) => {
    const { type, tenant } = operation as Operation;
    return `${type} ${tenant} ${outcome?.type === 'ok' && type === 'get' ? outcome.output : (outcome?.type ?? 'waits')}`;
  });
  return lines.join(', ');
}

const deadWorkers = ({ world }: FinishedRun): string =>
  nodes.filter((node) => isWorker(node) && !world.nodes.get(node)?.up).join(' ');

const shards = ({ world }: FinishedRun): string =>
  [...contentOf(directoryIn(world).routes)]
    .map(([tenant, { shard }]) => `${tenant} ${shard.toSorted().join(' ')}`)
    .sort()
    .join(', ');

const stages = ({ world }: FinishedRun): string =>
  ['a', 'b'].map((cell) => replicasIn(world, cell).get('shop')?.status).join(' ');

const neighbours: Moves = [placeOn('evil', 'a1 a2'), placeOn('shop', 'a2 a3'), all];
const withData: Moves = [
  place('shop', 'a'),
  all,
  put('alice', 'shop', 'old'),
  all,
  put('alice', 'shop', 'other', 'y'),
  all,
];

/** The first of two batches has been copied. */
const halfCopied: Moves = [withData, place('shop', 'b'), arrive('Import', 'Pull', 'Batch')].flat();

/** The source has fenced itself, and the last batch, with a write, is in flight. */
const lastBatch: Moves = [
  ...halfCopied,
  put('bob', 'shop', 'new'),
  allBut('b'),
  ...arrive('Pull', 'Batch', 'Pull'),
];

const routedTenants = ({ world }: FinishedRun): string =>
  `${[...directoryIn(world).routes.changes.values()].at(-1)?.map(([tenant]) => tenant)}`;

export const names = {
  poison: 'a poison tenant takes down its own shard, and its neighbour is served by a retry',
  stability:
    'the controller and a cell are down, a router restarts, and the other cell still serves',
  migration: 'a tenant writes and deletes while it is copied, and the new cell has it all',
  stale: 'a stale router reaches the fenced cell, and the retry finds the new one',
  replacement: 'a spare takes the place of a worker, and nothing else moves',
  duplicate: 'a write whose reply was lost is not executed again after a migration',
};

export const scenarios: readonly Scenario[] = [
  ...optionScenarios,
  scenario(names.poison)
    .from(shuffle)
    .play(
      neighbours,
      poison('alice', 'evil'),
      all,
      retry('alice'),
      retry('alice'),
      retry('alice'),
      retry('alice'),
    )
    .play(get('bob', 'shop'), all, retryIfOpen, all, get('bob', 'shop'), all, retryIfOpen, all)
    .expect(deadWorkers, 'a1 a2')
    .expect(results, 'get evil fail, get shop null, get shop null')
    .expect(() => wrongBlastRadius(5, 2) ?? 'exact', 'exact'),
  scenario(names.stability)
    .from(cells)
    .play(
      place('shop', 'a'),
      place('blog', 'b'),
      all,
      crash('controller'),
      crash('a'),
      reboot('r1'),
    )
    .play(put('alice', 'blog', 'post'), all, get('bob', 'shop'), all)
    .expect(results, 'put blog ok, get shop waits'),
  scenario(names.migration)
    .from(cells)
    .play(
      halfCopied,
      put('bob', 'shop', null),
      allBut('b'),
      put('bob', 'shop', 'new', 'y'),
      allBut('b'),
      all,
    )
    .play(get('alice', 'shop'), all, get('alice', 'shop', 'y'), all)
    .expect(
      results,
      'put shop ok, put shop ok, put shop ok, put shop ok, get shop null, get shop new',
    )
    .expect(stages, 'absent active'),
  scenario(names.stale)
    .from(cells)
    .play(
      withData,
      place('shop', 'b'),
      arrive('Import'),
      work('a', 'b'),
      arrive('Imported'),
      lose('Drop', 'Routes r1'),
      all,
    )
    .play(put('bob', 'shop', 'new'), all, get('alice', 'shop'), all, retry('alice'), retry('alice'))
    .expect(results, 'put shop ok, put shop ok, put shop ok, get shop new')
    .expect(stages, 'fenced active'),
  scenario(names.replacement)
    .from(shuffle)
    .play(neighbours, replace('a1', 'a4'), all)
    .expect(shards, 'evil a2 a4, shop a2 a3'),
  scenario(names.duplicate)
    .from(cells)
    .play(
      place('shop', 'a'),
      all,
      put('alice', 'shop', 'first'),
      arrive('Request', 'Forward', 'Execute'),
      loseAll,
    )
    .play(
      put('bob', 'shop', 'second'),
      all,
      place('shop', 'b'),
      all,
      retry('alice'),
      get('bob', 'shop'),
      all,
    )
    .expect(results, 'put shop ok, put shop ok, get shop second'),
  scenario('a migration continues after the controller and both cells have crashed')
    .from(cells)
    .play(
      halfCopied,
      loseAll,
      crash('controller'),
      reboot('a'),
      reboot('b'),
      restart('controller'),
      all,
      get('bob', 'shop'),
      all,
    )
    .expect(results, 'put shop ok, put shop ok, get shop old')
    .expect(stages, 'absent active'),
  scenario('the batch with the last change activates the target, without another round trip')
    .from(cells)
    .play(lastBatch, arrive('Batch'))
    .expect(stages, 'fenced active'),
  scenario('a target that crashes during the last batch does not serve without it')
    .from(cells)
    .play(lastBatch, arriveAndDie('Batch', 1), restart('b'))
    .settle()
    .play(get('bob', 'shop'), all)
    .expect(results, 'put shop ok, put shop ok, put shop ok, get shop new'),
  scenario('a replacement announces only the routes that it changes')
    .from(shuffle)
    .play(neighbours, replace('a1', 'a4'))
    .expect(routedTenants, 'evil'),
  scenario('a spare cannot replace a worker of another cell')
    .from(cells)
    .play(tryInput('controller', { type: 'replace', worker: 'b1', spare: 'a4' }))
    .expect(({ world }) => `${world.nodes.get('controller')?.records.length} records`, '0 records'),
  scenario('compaction keeps the stage of a tenant, and the changes that are not overwritten')
    .from(cells)
    .play(withData, put('alice', 'shop', 'new'), all)
    .expect(compactedCount('a'), '4 records compact to 3'),
];
