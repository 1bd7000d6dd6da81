/** Helpers for workloads: which clients may call, and which may time out. */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Event } from '../../simulation/event.ts';
import { callsOf, openOperation, openOperations } from '../../simulation/history.ts';
import type { World } from '../../simulation/world.ts';
import { giveUp } from './moves.ts';

/**
 * Whether the client is up and has no open operation. A client has at most one operation at a time.
 */
export function isFree(world: World, client: NodeId): boolean {
  return world.nodes.get(client)?.up === true && openOperation(world, client) === undefined;
}

/**
 * The clients that may call now: they are up and have no open operation.
 *
 * @param callsMax Leaves out clients that have made this many calls.
 * @example
 * workload: (world) => freeClients(world, 3).map((client) => call(client, { type: 'get' }))
 */
export function freeClients(world: World, callsMax = Number.POSITIVE_INFINITY): readonly NodeId[] {
  return world.protocol.clients.filter(
    (client) => isFree(world, client) && callsOf(world, client) < callsMax,
  );
}

/** A `giveUp` input for each client whose operation has been open for at least `events` events. */
export function giveUpAfter(world: World, events: number): readonly Event[] {
  return openOperations(world)
    .filter(({ invoke }) => world.time - invoke >= events)
    .map(({ process }) => giveUp(process));
}
