/**
 * Scenarios of fault isolation. Alice begins at router r1, and Bob at r2. A batch has one change.
 */
import {
  arrive,
  crash,
  type FinishedRun,
  isFree,
  lose,
  loseAll,
  type Move,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Operation } from '../../impl/fault-isolation/message.ts';
import { fixed, isWorker, protocolFor } from './cluster.ts';
import { placeOn } from './refinement.ts';
import { get, place, poison, put } from './workload.ts';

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

export const names = {
  poison: 'a poison tenant takes down its own shard, and its neighbour is served by a retry',
  stability:
    'the controller and a cell are down, a router restarts, and the other cell still serves',
  migration: 'a tenant writes and deletes while it is copied, and the new cell has it all',
  stale: 'a stale router reaches the fenced cell, and the retry finds the new one',
  duplicate: 'a write whose reply was lost is not executed again after a migration',
};

export const scenarios: readonly Scenario[] = [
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
    .expect(results, 'get evil fail, get shop null, get shop null'),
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
    ),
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
    .expect(results, 'put shop ok, put shop ok, put shop ok, get shop new'),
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
];
