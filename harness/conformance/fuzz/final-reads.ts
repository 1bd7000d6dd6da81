/**
 * The reads at the end of a walk. They come before the faults stop, because repair may hide that a
 * write is lost.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import { openOperation } from '../../simulation/history.ts';
import type { World } from '../../simulation/world.ts';
import type { Random } from '../run/random.ts';
import { type Cut, isolating, noCut, serversOf } from './cuts.ts';
import { odds } from './odds.ts';
import { isAnswered, type Route, type Walk } from './walk.ts';

/** Finds a write that too few servers have. */
export function readWithout(walk: Walk, random: Random, server: NodeId): void {
  const servers = serversOf(walk.world.protocol);
  const without = (node: NodeId): boolean => {
    const cut = isolating([node]);
    holdOldMessages(walk, cut);
    return read(walk, random, { cut, order: random.shuffled(servers) });
  };
  if (!without(server) || servers.length < 2) return;
  const isInDoubt = walk.world.history.some((call) => call.return === undefined);
  if (random.chance(isInDoubt ? odds.rereadInDoubt : odds.reread))
    without(random.pick(servers.filter((other) => other !== server)));
}

/** Finds replicas that answer differently. */
export function readByAll(walk: Walk, random: Random): void {
  holdOldMessages(walk, noCut);
  if (random.chance(odds.inputBeforeReads))
    walk.take(random.pick(walk.offers().filter(({ type }) => type === 'input')));
  for (const client of random.shuffled(walk.world.protocol.clients).slice(0, 3))
    if (!openOperation(walk.world, client)) read(walk, random, { client });
}

/**
 * Makes a call that the workload offers, a read if the object knows one. Returns whether it was
 * answered.
 */
export function read(
  walk: Walk,
  { pick }: Random,
  route: Route & { readonly client?: NodeId } = {},
): boolean {
  const calls = walk.offers('reads').filter((event) => event.type === 'call');
  const call = pick(calls.filter(({ node }) => node === (route.client ?? node)));
  if (call !== undefined && walk.take(call) === undefined) return false;
  const isDone = call ? (world: World) => !openOperation(world, call.node) : isAnswered;
  return walk.proceed(isDone, walk.callEventsMax, route);
}

function holdOldMessages(walk: Walk, cut: Cut): void {
  walk.delay();
  walk.repair();
  // A delayed message would block its connection.
  walk.isReleased = (message) => walk.isOrdered(message) && !cut(message);
}
