/** Scenarios of COPS: the anomalies that it prevents, and the one that it allows. */
import {
  arrive,
  cut,
  type FinishedRun,
  lose,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Message, Operation, Output } from '../../impl/cops-causal/message.ts';
import { judgeAt } from '../lib/transactions/judge.ts';
import { transactionsOf } from './condition.ts';
import { nodeScenarios } from './node-scenarios.ts';
import { get, getAll, move, put } from './workload.ts';

const paper = 'Lloyd et al. 2011, section';
const [eastShards, westShards] = [
  ['east1', 'east2'],
  ['west1', 'west2'],
];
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

function rounds({ world }: FinishedRun): string {
  const gets = (world.network.everSent as readonly Message[]).filter((m) => m.type === 'Get');
  return `${Math.max(...gets.map(({ round }) => round))} rounds`;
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

export const names = {
  waits: 'a comment that overtakes its photo waits for it',
  reply: 'a reply depends on what its author has read',
  conflict: 'concurrent puts converge to the last writer',
  newer: 'a newer version of a key does not satisfy a dependency on a concurrent one',
  snapshot: 'a get-transaction reads a key again if another result depends on it',
  collected: 'a get-transaction stays consistent while dependencies are collected',
  early: 'dependencies are kept until every data centre has the write',
  moves: 'a session moves only when the other data centre has its past',
};

export const scenarios: readonly Scenario[] = [
  scenario(names.waits)
    .from(`${paper} 3.1`)
    .play(photoAndComment, arrive('Replicate west2'), west, bobLooks)
    .play(arrive('Replicate west1'), west, bobLooks)
    .expect(reads, 'bob: nothing; bob: nothing; bob: look; bob: cat'),
  scenario(names.reply)
    .from(`${paper} 4.2`)
    .play(put('carol', 'photo', 'dog'), west, get('bob', 'photo'), west)
    .play(put('bob', 'comment', 'nice'), west, arrive('Replicate east2'), east)
    .play(get('alice', 'comment'), east)
    .expect(reads, 'bob: dog; alice: nothing'),
  scenario(names.conflict)
    .from(`${paper} 3.2`)
    .play(put('alice', 'photo', 'cat'), east, put('bob', 'photo', 'dog'), west, shards)
    .play(get('alice', 'photo'), east, get('bob', 'photo'), west)
    .expect(reads, 'alice: dog; bob: dog'),
  scenario(names.newer)
    .from('Lloyd et al., NSDI 2013 (Eiger): dependencies are on operations')
    .play(put('bob', 'photo', 'dog'), west, photoAndComment, arrive('Replicate west2'), west)
    .play(get('bob', 'comment'), west)
    .expect(reads, 'bob: nothing'),
  scenario(names.snapshot)
    .from(`${paper} 4.4`)
    .play(bobReadsPhotoFirst, photoAndComment, shards, west)
    .expect(reads, 'bob: cat + look')
    .expect(rounds, '2 rounds'),
  scenario(names.collected)
    .from(`${paper} 5.1`)
    .play(bobReadsPhotoFirst, photoAndComment, shards, timer('west2', 'poll'), shards, west)
    .expect(reads, 'bob: cat + look')
    .expect(rounds, '2 rounds'),
  scenario(names.early)
    .from(`${paper} 5.1`)
    .play(put('alice', 'photo', 'cat'), east, lose('Replicate'), reboot('east1'))
    .play(timer('east1', 'poll'), shards, get('alice', 'photo'), east)
    .play(put('alice', 'comment', 'look'), east, shards, bobLooks)
    .expect(reads, 'alice: cat; bob: nothing; bob: nothing'),
  scenario(names.moves)
    .from('Terry et al. 1994: read your writes')
    .play(put('alice', 'photo', 'cat'), east, move('alice', 'west'), work('alice', ...westShards))
    .play(arrive('Replicate'), arrive('DepSatisfied alice'), get('alice', 'photo'))
    .play(work('alice', ...westShards))
    .expect(reads, 'alice: cat'),
  scenario('during a partition each client misses the other, which is not sequentially consistent')
    .from(`${paper} 3.2`)
    .play(cut(eastShards, westShards), cut(westShards, eastShards))
    .play(put('alice', 'photo', 'cat'), east, put('bob', 'comment', 'hello'), west)
    .play(get('alice', 'comment'), east, get('bob', 'photo'), west)
    .expect(reads, 'alice: nothing; bob: nothing')
    .expect(
      ({ world }) => judgeAt('strong-session-serializable', transactionsOf(world)).verdict,
      'violation',
    ),
  ...nodeScenarios,
];
