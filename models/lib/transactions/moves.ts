/** Shorthands for the scenarios of transactional stores. */

import type { FinishedRun, Move } from 'lockstep/model';
import { type Access, storeName } from '../../../impl/lib/transactions/message.ts';

export const read = (key: string): Access => ({ type: 'read', key });
export const append = (key: string, value: string): Access => ({ type: 'append', key, value });
export const write = (key: string, value: string): Access => ({ type: 'write', key, value });
export const scan = (from: string, to: string): Access => ({ type: 'scan', from, to });

const calling = (node: string, ...accesses: readonly Access[]) =>
  ({ type: 'call', node, operation: { accesses } }) as const;
export const call =
  (node: string, ...accesses: readonly Access[]): Move =>
  () => [calling(node, ...accesses)];
export const timer =
  (name: string, node: string = storeName): Move =>
  () => [{ type: 'timer', node, timer: name }];

/** The next message on this connection, if there is one. */
const deliver =
  (source: string, dest: string): Move =>
  ({ network }) => {
    const message = network.inFlight.find((one) => one.source === source && one.dest === dest);
    return message === undefined ? [] : [{ type: 'deliver', message }];
  };

/** This many of the client's requests, each with its answer if there is one. */
export const turns = (client: string, count: number): readonly Move[] =>
  Array.from({ length: count }, () => [
    deliver(client, storeName),
    deliver(storeName, client),
  ]).flat();

/** The clients' results, in the order of their calls. */
export const results = ({ world }: FinishedRun): string =>
  world.history
    .map(({ process, outcome }) => {
      const result = outcome?.type === 'ok' ? JSON.stringify(outcome.output) : outcome?.type;
      return `${process} ${result ?? 'waits'}`;
    })
    .join(', ');
