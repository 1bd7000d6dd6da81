/**
 * Chooses the claims that travel with a message: that the sender is alive, the sender's view of the
 * receiver unless that is "alive", and some recent updates. Each update is gossiped a few times,
 * the least gossiped first.
 */

import { mapValues } from '../lib/collections/sorted-map.ts';
import type { NodeId } from '../protocol.ts';
import { type Detector, type Member, roundsOf } from './membership.ts';
import type { Claim } from './message.ts';

export interface Piggyback {
  readonly state: Detector;
  readonly claims: readonly Claim[];
}

/** `about`: nodes that the message is about. The receiver knows itself that it is alive. */
export function gossip(state: Detector, dest: NodeId, ...about: readonly NodeId[]): Piggyback {
  const { setting, members, self } = state;
  const must = new Set([self, ...about]);
  if (members.get(dest)?.status !== 'alive') must.add(dest);
  const transmitsMax = setting.copies * roundsOf(state);
  const updates = [...members]
    .filter(([node, { transmits }]) => node !== dest && !must.has(node) && transmits < transmitsMax)
    .sort(([, one], [, other]) => one.transmits - other.transmits)
    .slice(0, setting.claimsMax);
  const piggybacked = new Set(updates.map(([node]) => node));
  return {
    state: {
      ...state,
      members: mapValues(members, (member, node) =>
        piggybacked.has(node) ? { ...member, transmits: member.transmits + 1 } : member,
      ),
    },
    claims: allClaims(state).filter(({ node }) => must.has(node) || piggybacked.has(node)),
  };
}

export function allClaims({ members }: Detector): readonly Claim[] {
  return [...members].map(([node, member]) => claimOf(node, member));
}

export function claimOf(node: NodeId, { status, incarnation }: Member): Claim {
  return { node, status, incarnation };
}
