/** Moves of scenarios about calls, partitions and timers, and summaries of their runs. */
import {
  type Event,
  type FinishedRun,
  type Move,
  type NodeId,
  type World,
  work,
} from 'lockstep/model';
import type { Output } from '../../impl/read-consistency/message.ts';
import { playedOrThrow } from '../lib/played-or-throw.ts';
import { asked } from './guarantees.ts';
import { clients, replicas } from './scopes.ts';
import { elect } from './workload.ts';

/** Events and moves, without `settle`. */
export type Script = readonly (Event | Move)[];

export const all = work(...replicas, ...clients);
export const done = (...calls: readonly Event[]): Script => calls.flatMap((call) => [call, all]);
export const started: Script = [all, elect('r1'), all];

/** The world after these moves. Throws if one is impossible. */
export function after(world: World, ...moves: Script): World {
  return playedOrThrow(world, moves).world;
}

/** Nothing passes between these and all others. */
export function cutOff(...nodes: readonly NodeId[]): Move {
  return ({ protocol }) => {
    const others = protocol.nodes.filter((node) => !nodes.includes(node));
    return [
      { type: 'partition', from: nodes, to: others },
      { type: 'partition', from: others, to: nodes },
    ];
  };
}

/** The timer fires at those of these nodes that have set it. */
export function timeIsOver(timer: string, ...nodes: readonly NodeId[]): Move {
  return (world) =>
    nodes
      .filter((node) => world.nodes.get(node)?.timers.has(timer))
      .map((node) => ({ type: 'timer', node, timer }));
}

/** The outcome of each call, in the order of the calls: `alice put, bob any a, carol strong open`. */
export function summary({ world: { history } }: FinishedRun): string {
  const results = history.map((entry) => {
    const { process, outcome } = entry;
    const operation = asked(entry);
    if (operation.type === 'put') return `${process} put ${outcome?.type ?? 'open'}`;
    const answer =
      outcome?.type === 'ok' ? (outcome.output as Output).values : [outcome?.type ?? 'open'];
    return `${process} ${operation.level} ${answer?.map((value) => value ?? 'nothing').join(' ')}`;
  });
  return results.join(', ');
}

/** How many messages were sent from each call to the next. */
export function messagesOf({ steps }: FinishedRun): string {
  const costs: number[] = [];
  for (const { event, effects } of steps) {
    if (event.type === 'call') costs.push(0);
    const sent = effects.filter(({ kind }) => kind === 'send').length;
    if (costs.length > 0) costs.push((costs.pop() ?? 0) + sent);
  }
  return costs.join(' ');
}
