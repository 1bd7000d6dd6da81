/**
 * The simulated network: the copies in flight and, for unordered links, the set of all messages
 * ever sent. All functions are pure. Latency is deliberately not modelled: a message is late if
 * other events happen first.
 */
import type { Envelope } from '../../impl/protocol.ts';
import { assumptionOf, isBlocked, sameLink } from './link.ts';
import { sameData } from './same.ts';
import { indexedCopyOf, indexedLengthMin, withSent } from './sent-messages.ts';
import { changed, type Network, type World } from './world.ts';

/**
 * Finds a message by identity, then by content. Events generated in this process refer to the
 * object in flight.
 */
export function indexOfMessage(messages: readonly Envelope[], message: Envelope): number {
  const index = messages.indexOf(message);
  if (index >= 0) return index;
  const { type, source, dest } = message;
  for (let at = 0; at < messages.length; at++) {
    const other = messages[at] as Envelope;
    if (
      other.type === type &&
      other.dest === dest &&
      other.source === source &&
      sameData(other, message)
    )
      return at;
  }
  return -1;
}

/**
 * The list's own object for a message. Reading an array at -1 would be a slow lookup of a property.
 */
function copyOf(messages: readonly Envelope[], message: Envelope): Envelope | undefined {
  const index = indexOfMessage(messages, message);
  return index < 0 ? undefined : messages[index];
}

function sentCopyOf({ everSent }: Network, message: Envelope): Envelope | undefined {
  return (everSent.length < indexedLengthMin ? copyOf : indexedCopyOf)(everSent, message);
}

/**
 * Whether the message stays deliverable forever once sent. That holds in `set` networks, except on
 * FIFO links.
 */
export function staysDeliverable(world: World, message: Envelope): boolean {
  return world.options.network === 'set' && assumptionOf(world, message).order === 'any';
}

/**
 * The messages that events may name, oldest first: the `copies` in flight and, in a `set` network,
 * all messages ever sent. No message is in both.
 */
export function candidates(world: World, copies = world.network.inFlight): readonly Envelope[] {
  if (world.options.network !== 'set') return copies;
  const { everSent } = world.network;
  return copies.length === 0 ? everSent : [...everSent, ...copies];
}

/** The network's own object for a message that can be delivered now, or undefined. */
export function deliverable(world: World, message: Envelope): Envelope | undefined {
  if (isBlocked(world, message)) return undefined;
  if (world.nodes.get(message.dest)?.up !== true) return undefined;
  if (staysDeliverable(world, message)) {
    return sentCopyOf(world.network, message);
  }
  const { inFlight } = world.network;
  const index = indexOfMessage(inFlight, message);
  const copy = inFlight[index];
  if (copy === undefined || assumptionOf(world, copy).order === 'any') return copy;
  // FIFO: nothing overtakes the oldest copy of the link.
  const oldest = inFlight.findIndex((other) => sameLink(world, other, copy));
  return oldest === index ? copy : undefined;
}

/**
 * Removes one copy of the message from the network. Messages of a `set` network are never removed.
 */
export function takeCopy(world: World, message: Envelope): World {
  if (staysDeliverable(world, message)) return world;
  const index = indexOfMessage(world.network.inFlight, message);
  return withNetwork(world, { inFlight: without(world.network.inFlight, index) });
}

/**
 * Drops one copy. Returns undefined if the link is reliable or has no such copy. A reliable
 * connection can still lose messages while their sender is down, because they may not have left its
 * buffer.
 */
export function dropCopy(world: World, message: Envelope): World | undefined {
  if (staysDeliverable(world, message)) return undefined;
  const { inFlight } = world.network;
  const index = indexOfMessage(inFlight, message);
  if (index < 0) return undefined;
  const { lossy, order } = assumptionOf(world, message);
  const isBroken = order === 'fifo' && world.nodes.get(message.source)?.up === false;
  if (!lossy && !isBroken) return undefined;
  return withNetwork(world, { inFlight: without(inFlight, index) });
}

/** One more copy; on a FIFO link right behind the first, so that the order of the link is kept. */
export function duplicateCopy(world: World, message: Envelope): World | undefined {
  if (staysDeliverable(world, message)) return undefined;
  const { inFlight } = world.network;
  const index = indexOfMessage(inFlight, message);
  const copy = inFlight[index];
  const { duplicating, order } = assumptionOf(world, message);
  if (copy === undefined || !duplicating) return undefined;
  if (order === 'any') return withNetwork(world, { inFlight: [...inFlight, copy] });
  return withNetwork(world, {
    inFlight: [...inFlight.slice(0, index), copy, ...inFlight.slice(index)],
  });
}

/**
 * Adds a sent message to the network. Returns undefined if it is lost at once: a FIFO link is a
 * connection, and there is none to a node that is down.
 */
export function send(world: World, network: Network, message: Envelope): Network | undefined {
  const { inFlight, blocked } = network;
  // Equal messages always share one object. Lookup by identity and by content then find the same
  // copy, so a run read back from JSON cannot differ.
  if (assumptionOf(world, message).order === 'fifo') {
    if (world.nodes.get(message.dest)?.up !== true) return undefined;
    const known = copyOf(inFlight, message);
    return { inFlight: [...inFlight, known ?? message], everSent: network.everSent, blocked };
  }
  const known = sentCopyOf(network, message);
  const everSent = known === undefined ? withSent(network.everSent, message) : network.everSent;
  if (world.options.network === 'set')
    return known === undefined ? { inFlight, everSent, blocked } : network;
  return { inFlight: [...inFlight, known ?? message], everSent, blocked };
}

/**
 * Removes the messages that are lost when a node crashes. As with TCP, these are the messages in
 * flight to it on a connection (FIFO link). Messages that it sent before the crash still arrive, in
 * order.
 */
export function loseConnections(
  world: World,
  dest: string,
): { kept: Network; lost: readonly Envelope[] } {
  const { inFlight } = world.network;
  const isLost = (message: Envelope) =>
    message.dest === dest && assumptionOf(world, message).order === 'fifo';
  const lost = inFlight.filter(isLost);
  if (lost.length === 0) return { kept: world.network, lost };
  const kept = inFlight.filter((message) => !isLost(message));
  return { kept: { ...world.network, inFlight: kept }, lost };
}

function without(messages: readonly Envelope[], index: number): readonly Envelope[] {
  const rest = messages.slice();
  rest.splice(index, 1);
  return rest;
}

export function withNetwork(world: World, { inFlight }: Pick<Network, 'inFlight'>): World {
  const { everSent, blocked } = world.network;
  return changed(world, { network: { inFlight, everSent, blocked } });
}
