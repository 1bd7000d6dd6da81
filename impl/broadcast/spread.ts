/**
 * How a message gets to every node. A node that takes a new message passes it on to all nodes that may lack it. Messages that
 * were lost, or that a node missed while it was down or cut off, are found when two nodes compare what they have
 * (anti-entropy). A node that keeps nothing for others is silent.
 */

import { send } from '../lib/effects.ts';
import { quorumIndex } from '../lib/quorum.ts';
import { countAt, covers, type VectorClock } from '../lib/vector-clock.ts';
import type { NodeId } from '../protocol.ts';
import {
  countOf,
  haveOf,
  indexOf,
  isRemoved,
  keptOf,
  knownOf,
  type Member,
  type MemberStep,
  presentIn,
  stableOf,
  write,
} from './member.ts';
import type { BroadcastEffect, News, Post } from './message.ts';

/** The period of anti-entropy. A shorter one only costs messages. */
export const gossipTicks = 10;

/** Only the next message of its origin is taken. An older one is here already, and a later one will be sent again.
 *  @spec CausalBroadcast!Receive */
export function receive(state: Member, post: Post): MemberStep | undefined {
  if (post.number !== countOf(state, post.origin) + 1) return undefined;
  return write(state, { type: 'held', post });
}

/** All remaining nodes have the oldest kept message of this origin, and it is delivered here.
 *  @spec CausalBroadcast!Forget */
export function forget(state: Member, origin: NodeId): MemberStep | undefined {
  const [oldest] = keptOf(state, origin);
  if (oldest === undefined) return undefined;
  const { number } = oldest;
  const index = indexOf(state, origin);
  if (countAt(state.delivered, index) < number) return undefined;
  if (countAt(stableOf(state), index) < number) return undefined;
  return write(state, { type: 'forgotten', origin, number });
}

/** Does this node give others the messages of that one? */
function passesOn({ setting, self }: Member, origin: NodeId): boolean {
  return setting.kind !== 'best effort' || origin === self;
}

/** Copies of those messages that the node may lack. */
function copiesFor(
  state: Member,
  dest: NodeId,
  posts: readonly Post[],
): readonly BroadcastEffect[] {
  const has = knownOf(state, dest);
  return posts
    .filter(({ origin, number }) => number > countAt(has, indexOf(state, origin)))
    .filter(({ origin }) => passesOn(state, origin))
    .map((post) => send({ type: 'Copy', source: state.self, dest, post, ...newsOf(state) }));
}

/** A message that is new here goes to all nodes that may lack it. */
export function relay(state: Member, post: Post): readonly BroadcastEffect[] {
  return presentIn(state).flatMap((dest) => copiesFor(state, dest, [post]));
}

/** What this node keeps and that one lacks, the oldest of each origin first. */
export function fill(state: Member, dest: NodeId): readonly BroadcastEffect[] {
  return copiesFor(state, dest, state.kept.flat()).slice(0, state.setting.window);
}

export function tell(
  state: Member,
  dest: NodeId,
  type: 'Ack' | 'Compare' | 'Compared',
): BroadcastEffect {
  return send({ type, source: state.self, dest, ...newsOf(state) });
}

/**
 * A receiver credits the stable messages to all nodes, including removed ones, and counts those for its quorum. So with the
 * uniform kind a message is announced as stable only if a majority has it, however few members remain.
 * @spec MemberRemoval!Announce
 */
export function announce(state: Member): VectorClock {
  const stable = stableOf(state);
  if (state.setting.kind !== 'uniform') return stable;
  return stable.map((count, index) =>
    Math.min(count, quorumIndex(state.known.map((clock) => countAt(clock, index)))),
  );
}

function newsOf(state: Member): News {
  return { have: haveOf(state), stable: announce(state) };
}

/** With every node that may lack something of what this node has; and once more after a while. */
export function compare(state: Member): MemberStep {
  const lacking = presentIn(state).filter((node) => !covers(knownOf(state, node), haveOf(state)));
  return { state, effects: [...lacking.map((node) => tell(state, node, 'Compare')), startTimer] };
}

/** A timer runs while this node keeps something for others. */
export function gossiping(before: Member, after: Member): readonly BroadcastEffect[] {
  if (isBusy(before) === isBusy(after)) return [];
  return isBusy(after) ? [startTimer] : [{ kind: 'cancelTimer', timer: 'gossip' }];
}

const startTimer: BroadcastEffect = {
  kind: 'setTimer',
  timer: 'gossip',
  ticks: gossipTicks,
};

function isBusy(state: Member): boolean {
  return !isRemoved(state) && state.kept.some((posts) => posts.length > 0);
}
