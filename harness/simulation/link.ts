/**
 * Links are directed pairs of nodes, each with its assumed behaviour. They have no state; see
 * network.ts.
 */
import type { Envelope, NodeId } from '../../impl/protocol.ts';
import type { LinkAssumption, World } from './world.ts';

const unreliable: LinkAssumption = { order: 'any', lossy: true, duplicating: true };

/** The name of the link a message travels on, as `Network.blocked` holds it. */
export function linkOf(message: Envelope): string {
  return linkBetween(message.source, message.dest);
}

export function linkBetween(source: NodeId, dest: NodeId): string {
  return `${source}>${dest}`;
}

export function assumptionOf(world: World, message: Envelope): LinkAssumption {
  return world.options.link?.(message.source, message.dest, message.type) ?? unreliable;
}

/**
 * Whether both messages use the same link. A datagram is not on the connection between the same
 * nodes.
 */
export function sameLink(world: World, a: Envelope, b: Envelope): boolean {
  if (a.dest !== b.dest) return false;
  if (a.source !== b.source && !(isInInbox(world, a) && isInInbox(world, b))) return false;
  return assumptionOf(world, a).order === assumptionOf(world, b).order;
}

/** The name of the queue that keeps the message in order: its link, or its addressee's inbox. */
export function queueOf(message: Envelope, { order, sharedInbox }: LinkAssumption): string {
  return order === 'fifo' && sharedInbox === true ? linkBetween('', message.dest) : linkOf(message);
}

export function isInInbox(world: World, message: Envelope): boolean {
  const { order, sharedInbox } = assumptionOf(world, message);
  return order === 'fifo' && sharedInbox === true;
}

export function isBlocked(world: World, message: Envelope): boolean {
  const { blocked } = world.network;
  return blocked.size > 0 && blocked.has(linkOf(message));
}
