/** Moves that scenarios share, and the summary of a run. */

import { arrive, type Event, type Moves, timer, tryInput, work } from 'lockstep/model';
import type { Value } from '../../impl/lib/key-value.ts';
import { service } from './projection.ts';
import { move, put } from './workload.ts';

export const write = (node: string, value: Value, key?: string): Moves => [
  put(node, value, key),
  ...arrive('Request', 'Answer'),
];

/** A server refuses the client, which refreshes its map and asks the new owner. */
export const lookUp = (client: string): Moves =>
  arrive(
    ...['Request', 'Refused', 'Look', 'Map', 'Request', 'Answer'].map(
      (type) => `${type} ${client}`,
    ),
  );

/** A move starts, and both servers receive the map. */
export const begin = (from: string, to: string, key?: string): Moves => [
  move(to, key),
  work(service, from, to),
];

/** The range with this epoch moves, from start to commit. */
export const handOver = (from: string, to: string, epoch: number, key?: string): Moves => [
  ...begin(from, to, key),
  timer(from, `copy ${epoch}`),
  work(service, from, to),
];

/** A command that the map service may refuse: then nothing happens. */
export const tryTo = ({ node, input }: Extract<Event, { type: 'input' }>) => tryInput(node, input);
