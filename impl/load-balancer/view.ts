/**
 * What one balancer believes of the backends, and how it chooses among them. All of it may be old, and the checks may be
 * wrong everywhere at once: so it never believes that most backends are out.
 */

import { sha256 } from '../lib/hash/sha256.ts';
import type { NodeId } from '../protocol.ts';
import { type Limits, leaves } from './message.ts';

export interface View {
  /** The newest change of the backend that is known here. */
  readonly change: number;
  /** Checks in a row that have no answer, the last one included. */
  readonly misses: number;
  /** Requests in a row that have failed or timed out. */
  readonly errors: number;
  readonly ejected: boolean;
  /** Ejections since the last request that succeeded. Each lasts longer than the one before. */
  readonly ejections: number;
  /** It was away: so many requests it seems to have beside its load, one less with each check that it passes. */
  readonly cold: number;
  /** What the backend said last, and what was sent since. */
  readonly load: number;
}

export type Views = ReadonlyMap<NodeId, View>;

export function isFailing({ misses }: View, { missesMax }: Limits): boolean {
  return misses > missesMax;
}

export function isHealthy(view: View, limits: Limits): boolean {
  return !view.ejected && !isFailing(view, limits);
}

/** If most are out, all are used: it is the checks that are wrong, or the few that are left would be overrun. */
export function candidates(views: Views, limits: Limits): readonly NodeId[] {
  const members = [...views].filter(([, { change }]) => !leaves(change));
  const healthy = members.filter(([, view]) => isHealthy(view, limits));
  const chosen = 2 * healthy.length < members.length ? members : healthy;
  return chosen.map(([backend]) => backend);
}

/**
 * The best one of a few that chance gives. The best of all would be the same for every balancer, and each of them would send
 * its requests there until it hears of the others'.
 */
export function choose(views: Views, among: readonly NodeId[], limits: Limits, chance: string) {
  const [first, ...others] = draw(among, limits.choices, BigInt(`0x${sha256(chance)}`));
  const costOf = (backend: NodeId) => {
    const { load, cold } = views.get(backend) as View;
    return load + cold;
  };
  return others.reduce((best, one) => (costOf(one) < costOf(best as NodeId) ? one : best), first);
}

/** So many of them, none twice. Each choice uses up a part of a large random number. */
function draw(among: readonly NodeId[], count: number, lots: bigint): readonly NodeId[] {
  const size = BigInt(among.length);
  const chosen = count > 0 && among.length > 0 ? among[Number(lots % size)] : undefined;
  if (chosen === undefined) return [];
  const others = among.filter((backend) => backend !== chosen);
  return [chosen, ...draw(others, count - 1, lots / size)];
}
