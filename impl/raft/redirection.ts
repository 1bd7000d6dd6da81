/**
 * Only a leader serves clients. Any other server redirects them. If it knows no leader, it sends another redirect as soon as
 * it does, so that clients need not wait for a retry after an election. The specification does not model this.
 */

import { withEntry } from '../lib/collections/sorted-map.ts';
import { send } from '../lib/effects.ts';
import type { NodeId } from '../protocol.ts';
import type { ClientRequestMessage, RaftEffect } from './message.ts';
import type { Server, ServerStep } from './server.ts';

/** A leader that is handing over expects another one. */
function successor({ leader, transferee }: Server): NodeId | null {
  return transferee === null ? leader : null;
}

export function redirect(
  server: Server,
  { source: client, request: { number } }: ClientRequestMessage,
  callersMax: number,
): ServerStep {
  const leader = successor(server);
  const effects = [tell(server, leader, client, number)];
  if (leader !== null || server.callers.size >= callersMax) return { state: server, effects };
  return { state: { ...server, callers: withEntry(server.callers, client, number) }, effects };
}

function tell(
  { self: source }: Server,
  leader: NodeId | null,
  dest: NodeId,
  number: number,
): RaftEffect {
  return send({ type: 'Redirect', source, dest, number, leader });
}

export function tellCallers(server: Server): ServerStep | undefined {
  const leader = successor(server);
  if (leader === null || server.callers.size === 0) return undefined;
  const effects = [...server.callers].map(([client, number]) =>
    tell(server, leader, client, number),
  );
  return { state: { ...server, callers: new Map() }, effects };
}
