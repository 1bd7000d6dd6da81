/** Shorthands for the scenarios of transactional stores. */
import type { Event, Move } from 'lockstep/model';
import { type Access, storeName } from '../../../impl/lib/transactions/message.ts';

export const read = (key: string): Access => ({ type: 'read', key });
export const append = (key: string, value: string): Access => ({ type: 'append', key, value });
export const write = (key: string, value: string): Access => ({ type: 'write', key, value });
export const scan = (from: string, to: string): Access => ({ type: 'scan', from, to });

export const calling = (node: string, ...accesses: readonly Access[]) =>
  ({ type: 'call', node, operation: { accesses } }) as const;
export const call =
  (node: string, ...accesses: readonly Access[]): Move =>
  () => [calling(node, ...accesses)];
export const giveUp =
  (node: string): Move =>
  () => [{ type: 'input', node, input: { type: 'give up' } }];
export const timer =
  (name: string, node: string = storeName): Move =>
  () => [{ type: 'timer', node, timer: name }];
export const crash: Move = () => [{ type: 'crash', node: storeName }];
export const restart: Move = () => [{ type: 'restart', node: storeName }];

/** A client crashes and comes back. */
export const reboot = (node: string): readonly Event[] => [
  { type: 'crash', node },
  { type: 'restart', node },
];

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
