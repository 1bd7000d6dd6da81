/** Scripted runs of stores with other options than those of the replay scope. They are not compared with the specification. */
import { createWorld, type FinishedRun, type Move, type Moves, type NodeId } from 'lockstep/model';
import { dynamoStore } from '../../impl/dynamo-store/dynamo-store.ts';
import { playedOrThrow } from '../lib/played-or-throw.ts';
import { timer } from './moves.ts';

export type StoreOptions = Parameters<typeof dynamoStore>[0];

/** Throws if a move is impossible, which fails the scenario. */
export function runOf(
  options: StoreOptions,
  ...moves: readonly (Moves[number] | Moves)[]
): FinishedRun {
  const events = moves.flat().map((move) => {
    if (move === 'settle') throw new Error('only a run in the replay scope can settle');
    return move;
  });
  return playedOrThrow(createWorld(dynamoStore(options)), events);
}

/** Each running timer of the node fires. */
export const timersFire =
  (node: NodeId): Move =>
  ({ nodes }) =>
    [...(nodes.get(node)?.timers.keys() ?? [])].map((name) => timer(node, name));
