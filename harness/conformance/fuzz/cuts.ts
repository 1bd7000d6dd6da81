/**
 * Cuts hold messages back. A message may be late on any link, so a cut needs no fault of the scope.
 */
import type { Envelope, NodeId, Protocol } from '../../../impl/protocol.ts';
import { type Random, remembered } from '../run/random.ts';
import type { Mix } from './mix.ts';
import { heldShares, odds } from './odds.ts';

/** Whether the message is held. The answer for a message never changes. */
export type Cut = (message: Envelope) => boolean;

export const noCut: Cut = () => false;

/** The nodes that are not clients, or else all. */
export function serversOf({ nodes, clients }: Protocol): readonly NodeId[] {
  return nodes.length > clients.length ? nodes.filter((node) => !clients.includes(node)) : nodes;
}

/** Holds everything between these nodes and the others. */
export function isolating(apart: readonly NodeId[]): Cut {
  return ({ source, dest }) => apart.includes(source) !== apart.includes(dest);
}

/** `types` has the types of messages that the protocol has been seen to send. */
export function drawCut(
  protocol: Protocol,
  types: readonly string[],
  { chance, pick }: Random,
  { stop, round }: Mix,
): Cut {
  const servers = serversOf(protocol);
  const byCoin = (keyOf: (message: Envelope) => unknown): Cut => {
    const share = pick(heldShares);
    const isHeld = ({ source, dest }: Envelope): boolean =>
      chance(servers.includes(source) && servers.includes(dest) ? share : share / 4);
    return remembered(keyOf, isHeld);
  };
  const cuts: readonly (() => Cut)[] = [
    () => noCut,
    () => isolating([pick(servers), ...protocol.clients.filter(() => chance(odds.isolateClient))]),
    () => byCoin(({ source, dest }) => `${source} ${dest}`),
    () => byCoin((message) => message),
    // Each type of message misses another server, so that each round of an operation meets another
    // quorum.
    () => {
      const missed = remembered(
        ({ type }: Envelope) => type,
        () => pick(servers),
      );
      return (message) => message.dest === missed(message);
    },
  ];
  const cut = (cuts[pick([0, 1, 1, 1, 2, 3, 4, 4])] as () => Cut)();
  if (!chance(stop)) return cut;
  // An operation stops at one round, which reaches one server or none.
  const type = chance(odds.stopAtSameRound) ? types[Math.floor(round * types.length)] : pick(types);
  const reached = chance(odds.reachOneServer) ? pick(servers) : undefined;
  return (message) => (message.type === type ? message.dest !== reached : cut(message));
}
