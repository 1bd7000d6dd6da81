/**
 * Only a leader serves clients. Any other server redirects them. If it knows no leader, it sends
 * another redirect as soon as it does, so that clients need not wait for a retry after an election.
 * The specification does not model this.
 */

import { withEntry } from '../../lib/collections/sorted-map.ts';
import { send } from '../../lib/effects.ts';
import type { NodeId } from '../../protocol.ts';
import type { ClientRequestMessage, RaftEffect } from '../message.ts';
import type { Server, ServerStep } from '../server.ts';

/** A leader that is transferring leadership expects another one. */
function successor({ leader, transferee }: Server): NodeId | null {
  return transferee === null ? leader : null;
}

export function redirect(
  server: Server,
  { source: client, request: { number } }: ClientRequestMessage,
  clientsMax: number,
): ServerStep {
  const leader = successor(server);
  const effects = [sendRedirect(server, leader, client, number)];
  if (leader !== null || server.waitingClients.size >= clientsMax)
    return { state: server, effects };
  return {
    state: { ...server, waitingClients: withEntry(server.waitingClients, client, number) },
    effects,
  };
}

function sendRedirect(
  { self: source }: Server,
  leader: NodeId | null,
  dest: NodeId,
  number: number,
): RaftEffect {
  return send({ type: 'Redirect', source, dest, number, leader });
}

export function redirectWaitingClients(server: Server): ServerStep | undefined {
  const leader = successor(server);
  if (leader === null || server.waitingClients.size === 0) return undefined;
  const effects = [...server.waitingClients].map(([client, number]) =>
    sendRedirect(server, leader, client, number),
  );
  return { state: { ...server, waitingClients: new Map() }, effects };
}
