/**
 * Dissemination. A node relays each new message to `fanout` peers that may lack it (rumor
 * mongering). Push-pull anti-entropy repairs the rest: two nodes exchange digests and send each
 * other what is missing. A node that keeps no message is silent.
 */

import { cancelTimer, send, setTimer } from '../lib/effects.ts';
import { quorumIndex } from '../lib/quorum.ts';
import { andThen } from '../lib/steps.ts';
import { countAt, covers, type VectorClock } from '../lib/vector-clock.ts';
import type { NodeId } from '../protocol.ts';
import { isInboxFull } from './inbox.ts';
import {
  countOf,
  haveOf,
  indexOf,
  isRemoved,
  keptOf,
  knownOf,
  type Member,
  type MemberStep,
  remainingIn,
  stableCount,
  write,
} from './member.ts';
import type { AppMessage, BroadcastEffect, Digest } from './message.ts';
import { nextPeers, randomPeers } from './peers.ts';
import { firstCopy, withoutCopy } from './reorder-buffer.ts';

/** Stores the next message of its origin.
 *  @spec CausalBroadcast!Receive */
export function receive(state: Member, post: AppMessage): MemberStep | undefined {
  if (post.number !== countOf(state, post.origin) + 1) return undefined;
  return write(withoutCopy(state, post), { type: 'held', post });
}

/**
 * Stores and relays the buffered copies that leave no gap. A full inbox stops this, except while
 * the application waits for a broadcast: it cannot poll then, and nodes in that state would wait
 * for each other forever.
 */
export function receiveBuffered(before: Member): MemberStep {
  let state = before;
  const effects: BroadcastEffect[] = [];
  if (isRemoved(state) || (isInboxFull(state) && state.open === undefined))
    return { state, effects };
  for (const origin of state.setting.nodes) {
    for (let step = receiveNext(state, origin); step; step = receiveNext(state, origin)) {
      state = step.state;
      effects.push(...step.effects);
    }
  }
  return { state, effects };
}

function receiveNext(state: Member, origin: NodeId): MemberStep | undefined {
  const post = firstCopy(state, origin);
  return post && andThen(receive(state, post), (next) => relay(next, post));
}

/** Drops the oldest kept message of this origin, once it is stable and delivered here.
 *  @spec CausalBroadcast!Forget */
export function forget(state: Member, origin: NodeId): MemberStep | undefined {
  const [oldest] = keptOf(state, origin);
  if (oldest === undefined) return undefined;
  const { number } = oldest;
  const index = indexOf(state, origin);
  if (countAt(state.delivered, index) < number) return undefined;
  if (stableCount(state, index) < number) return undefined;
  return write(state, { type: 'forgotten', origin, number });
}

/** Whether this node forwards the messages of that origin. */
function forwardsFor({ setting, self }: Member, origin: NodeId): boolean {
  return setting.kind !== 'best effort' || origin === self;
}

/** Whether the peer may lack the message, and this node may send it. */
function isOwed(state: Member, peer: NodeId, { origin, number }: AppMessage): boolean {
  return (
    number > countAt(knownOf(state, peer), indexOf(state, origin)) && forwardsFor(state, origin)
  );
}

/** A copy of each message for each peer. All carry the same digest. */
function copies(
  state: Member,
  peers: readonly NodeId[],
  posts: readonly AppMessage[],
): readonly BroadcastEffect[] {
  const common = { type: 'Copy', source: state.self, ...digestOf(state) } as const;
  return peers.flatMap((dest) => posts.map((post) => send({ ...common, dest, post })));
}

/** Pushes a new message to random peers that may lack it. */
export function relay(before: Member, post: AppMessage): MemberStep {
  const candidates = remainingIn(before).filter((peer) => isOwed(before, peer, post));
  const { state, peers } = randomPeers(before, candidates, before.setting.fanout);
  return { state, effects: copies(state, peers, [post]) };
}

/** A Lamport time: the number of messages that its origin had delivered. */
function timeOf({ past }: AppMessage): number {
  return past.reduce((sum, count) => sum + count, 0);
}

/**
 * At most a window of the messages that the peer lacks. The oldest go first, or a busy origin would
 * crowd out the others.
 */
export function repair(state: Member, dest: NodeId): readonly BroadcastEffect[] {
  const owed = state.kept.flat().filter((post) => isOwed(state, dest, post));
  owed.sort((one, other) => timeOf(one) - timeOf(other));
  return copies(state, [dest], owed.slice(0, state.setting.window));
}

/** A message that carries only the digest. */
export function digest(
  state: Member,
  dest: NodeId,
  type: 'Ack' | 'Compare' | 'Compared',
): BroadcastEffect {
  return send({ type, source: state.self, dest, ...digestOf(state) });
}

/**
 * A receiver credits the stable messages to all nodes, including removed ones, and counts those for
 * its quorum. So with the uniform kind a message is announced as stable only if a majority has it,
 * however few members remain.
 * @spec MemberRemoval!Announce
 */
export function announce(state: Member): VectorClock {
  const stable = state.known.map((_, index) => stableCount(state, index));
  if (state.setting.kind !== 'uniform') return stable;
  return stable.map((count, index) =>
    Math.min(count, quorumIndex(state.known.map((clock) => countAt(clock, index)))),
  );
}

function digestOf(state: Member): Digest {
  return { have: haveOf(state), stable: announce(state) };
}

/** A round of anti-entropy, with peers that may lack a message of this node. */
export function compare(before: Member): MemberStep {
  const have = haveOf(before);
  const lacking = remainingIn(before).filter((node) => !covers(knownOf(before, node), have));
  const { state, peers } = nextPeers(before, lacking);
  const requests = peers.map((peer) => digest(state, peer, 'Compare'));
  return { state, effects: [...requests, startTimer(state)] };
}

/**
 * The timer of anti-entropy runs while the node keeps a message. Further messages do not restart
 * it.
 */
export function gossipTimer(before: Member, after: Member): readonly BroadcastEffect[] {
  if (keepsAny(before) === keepsAny(after)) return [];
  return [keepsAny(after) ? startTimer(after) : cancelTimer('gossip')];
}

function startTimer({ setting }: Member): BroadcastEffect {
  return setTimer('gossip', setting.gossipTicks);
}

function keepsAny(state: Member): boolean {
  return !isRemoved(state) && state.kept.some((posts) => posts.length > 0);
}
