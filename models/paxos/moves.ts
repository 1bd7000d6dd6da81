/** The moves of the scenarios with registers, and a summary of their outcomes. */

import {
  type Event,
  type FinishedRun,
  type Moves,
  type NodeId,
  overtake,
  timer,
} from 'lockstep/model';
import type { Operation, Value } from '../../impl/lib/key-value.ts';
import type { Acceptor } from '../../impl/paxos/acceptor.ts';
import { key as x } from './mapping.ts';
import { call, format } from './workload.ts';

/** Three acceptors, whose disks are formatted. */
export const begin: Moves = ['a1', 'a2', 'a3'].map(format);

export const get = (node: NodeId, key = x) => call(node, { type: 'get', key });
export const put = (node: NodeId, value: Value, key = x) => call(node, { type: 'put', key, value });
export const cas = (node: NodeId, from: Value, to: Value, key = x) =>
  call(node, { type: 'cas', key, from, to });

/** Delivers the client's request to these acceptors. */
export const deliverRequests = (
  client: NodeId,
  type: 'Prepare' | 'Accept' | 'Remove',
  ...acceptors: readonly NodeId[]
) => acceptors.map((acceptor) => overtake(`${type} ${client} ${acceptor}`));

/** Delivers the replies of these acceptors to the client. */
export const deliverReplies = (
  client: NodeId,
  type: 'Promise' | 'Accepted' | 'Refused',
  ...acceptors: readonly NodeId[]
) => acceptors.map((acceptor) => overtake(`${type} ${acceptor} ${client}`));

/** Phase 1 with these acceptors. */
export const prepare = (client: NodeId, ...acceptors: readonly NodeId[]): Moves => [
  ...deliverRequests(client, 'Prepare', ...acceptors),
  ...deliverReplies(client, 'Promise', ...acceptors),
];

/** Phase 2 with these acceptors. */
export const accept = (client: NodeId, ...acceptors: readonly NodeId[]): Moves => [
  ...deliverRequests(client, 'Accept', ...acceptors),
  ...deliverReplies(client, 'Accepted', ...acceptors),
];

/** Both phases, with the same acceptors. */
export const complete = (request: Event, ...acceptors: readonly NodeId[]): Moves => {
  const client = (request as { readonly node: NodeId }).node;
  return [request, ...prepare(client, ...acceptors), ...accept(client, ...acceptors)];
};

export const retry = (node: NodeId): Event => timer(node, 'retry');
export const loseDisk = (node: NodeId): Event => ({ type: 'loseDisk', node });

/**
 * The outcome of each call, in the order of the calls:
 * `alice put null, bob cas false, carol get open`.
 */
export function summary({ world: { history } }: FinishedRun): string {
  const outcomes = history.map(({ process, operation, outcome }) => {
    const answer = outcome?.type === 'ok' ? outcome.output : outcome?.type;
    const end = outcome?.type === 'info' ? 'unknown' : outcome === undefined ? 'open' : answer;
    return `${process} ${(operation as Operation).type} ${end}`;
  });
  return outcomes.join(', ');
}

/** How many registers take memory. */
export function registersOf({ cells }: Acceptor): number {
  return [...cells.values()].reduce((sum, { size }) => sum + size, 0);
}
