/** The moves of the scenarios of replicas. */
import { call, input, type Move, timer } from 'lockstep/model';

export const begin =
  (node: string): Move =>
  ({ nodes }) => {
    const incarnation = (nodes.get(node)?.crashes ?? 0) + 1;
    return [input(node, { type: 'begin', incarnation })];
  };
export const update =
  (node: string, object: string, content: unknown, clock?: number): Move =>
  () => {
    const timed = clock === undefined ? {} : { clock };
    const operation = { type: 'update', object, update: content, ...timed };
    return [call(node, operation)];
  };
export const read =
  (node: string, object: string): Move =>
  () => [call(node, { type: 'read', object })];
export const sync =
  (source: string, dest: string): Move =>
  () => [timer(source, `sync ${dest}`)];
/** Delivers the newest message from one to the other. */
export const hear =
  (dest: string, source: string): Move =>
  ({ network }) => {
    const message = network.inFlight.findLast((one) => one.source === source && one.dest === dest);
    // If no such message is in flight, the event is impossible, and the scenario fails.
    return [{ type: 'deliver', message: message ?? { type: 'none', source, dest } }];
  };
/** One replica sends to the other, and the message is delivered at once. */
export const syncTo = (source: string, dest: string): readonly Move[] => [
  sync(source, dest),
  hear(dest, source),
];
export const collect =
  (node: string): Move =>
  () => [timer(node, 'gc')];
export const rollBack =
  (node: string, records: number): Move =>
  () => [{ type: 'rollBack', node, records }];

export const add = (elem: string) => ({ type: 'add', elem });
export const remove = (elem: string) => ({ type: 'remove', elem });
export const write = (value: string) => ({ type: 'write', value });
export const count = (amount: number) =>
  amount < 0 ? { type: 'decrement', amount: -amount } : { type: 'increment', amount };
export const insert = (after: string, elem: string) => ({ type: 'insert', after, elem });
export const erase = (target: string) => ({ type: 'delete', target });
