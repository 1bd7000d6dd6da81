/** Scenarios of COPS: the anomalies that it prevents, and the one that it allows. */
import {
  arrive,
  checkIsolation,
  cut,
  type FinishedRun,
  type Moves,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Operation, Output } from '../../impl/cops-causal/message.ts';
import { transactionsOf } from './condition.ts';
import { get, getAll, put } from './workload.ts';

const paper = 'Lloyd et al. 2011, section';
const eastShards = ['east1', 'east2'];
const westShards = ['west1', 'west2'];
const east = work('alice', ...eastShards);
const west = work('bob', 'carol', ...westShards);
const shards = work(...eastShards, ...westShards);

/** What each read returned. */
function reads({ world }: FinishedRun): string {
  return world.history
    .filter(({ operation }) => (operation as Operation).type.startsWith('get'))
    .map(({ process, outcome }) => {
      const items = outcome?.type === 'ok' ? (outcome.output as Output).items : [];
      return `${process}: ${items.map(({ value }) => value ?? 'nothing').join(' + ')}`;
    })
    .join('; ');
}

const photoAndComment: Moves = [
  put('alice', 'photo', 'cat'),
  east,
  put('alice', 'comment', 'look'),
  east,
];
const bobLooks: Moves = [get('bob', 'comment'), west, get('bob', 'photo'), west];
const bobReadsPhotoFirst: Moves = [
  getAll('bob', 'photo', 'comment'),
  ...arrive('Get west1', 'GetReply'),
];

export const scenarios: readonly Scenario[] = [
  scenario('a comment that overtakes its photo waits for it')
    .from(`${paper} 3.1`)
    .play(photoAndComment, arrive('Replicate west2'), west, bobLooks)
    .play(arrive('Replicate west1'), west, bobLooks)
    .expect(reads, 'bob: nothing; bob: nothing; bob: look; bob: cat'),
  scenario('concurrent puts converge to the last writer')
    .from(`${paper} 3.2`)
    .play(put('alice', 'photo', 'cat'), east, put('bob', 'photo', 'dog'), west, shards)
    .play(get('alice', 'photo'), east, get('bob', 'photo'), west)
    .expect(reads, 'alice: dog; bob: dog'),
  scenario('a get-transaction reads a key again if another result depends on it')
    .from(`${paper} 4.4`)
    .play(bobReadsPhotoFirst, photoAndComment, shards, west)
    .expect(reads, 'bob: cat + look'),
  scenario('a get-transaction stays consistent while dependencies are collected')
    .from(`${paper} 5.1`)
    .play(bobReadsPhotoFirst, photoAndComment, shards, timer('west2', 'poll'), shards, west)
    .expect(reads, 'bob: cat + look'),
  scenario('during a partition each client misses the other, which is not sequentially consistent')
    .from(`${paper} 3.2`)
    .play(cut(eastShards, westShards), cut(westShards, eastShards))
    .play(put('alice', 'photo', 'cat'), east, put('bob', 'comment', 'hello'), west)
    .play(get('alice', 'comment'), east, get('bob', 'photo'), west)
    .expect(reads, 'alice: nothing; bob: nothing')
    .expect(
      ({ world }) => checkIsolation('strong-session-serializable', transactionsOf(world)).verdict,
      'violation',
    ),
];
