/**
 * Peer selection for gossip (Demers et al., PODC 1987). Programs are deterministic, so the random
 * choices come from a counter-based generator: a hash of the seed, the node's name and the number
 * of its draws.
 */
import { byRendezvous } from '../lib/hash/placements.ts';
import type { NodeId } from '../protocol.ts';
import type { Member } from './member.ts';

export interface Choice {
  readonly state: Member;
  readonly peers: readonly NodeId[];
}

/** A random subset of `count` candidates, or all of them if there are no more. */
export function randomPeers(state: Member, candidates: readonly NodeId[], count: number): Choice {
  if (candidates.length <= count) return { state, peers: candidates };
  const { setting, self, draws } = state;
  const shuffled = byRendezvous(candidates, `${setting.seed} ${self} ${draws}`);
  return { state: { ...state, draws: draws + 1 }, peers: shuffled.slice(0, count) };
}

/**
 * The peers of one round of anti-entropy. They are drawn without replacement until every candidate
 * has had its turn, as SWIM draws its probe targets. That bounds the time for which a peer can be
 * passed over.
 */
export function nextPeers(before: Member, candidates: readonly NodeId[]): Choice {
  const { visited, setting } = before;
  const waiting = candidates.filter((peer) => !visited.includes(peer));
  if (waiting.length > setting.fanout) {
    const { state, peers } = randomPeers(before, waiting, setting.fanout);
    return { state: { ...state, visited: [...visited, ...peers] }, peers };
  }
  // This pass ends, and the rest of the fanout begins the next one.
  const others = candidates.filter((peer) => visited.includes(peer));
  const { state, peers } = randomPeers(before, others, setting.fanout - waiting.length);
  return { state: { ...state, visited: peers }, peers: [...waiting, ...peers] };
}
