/**
 * Copies that a node cannot store yet: they have overtaken an earlier message of their origin, or
 * the inbox is full. The buffer is volatile, because anti-entropy sends again whatever a crash
 * loses. Without it, a node that is catching up on links that reorder would discard most of each
 * batch.
 */
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import type { NodeId } from '../protocol.ts';
import { countOf, indexOf, type Member } from './member.ts';
import type { AppMessage } from './message.ts';

/**
 * Buffers the copy, unless it is a duplicate or more than `reorderMax` messages before it are
 * missing.
 */
export function withCopy(state: Member, post: AppMessage): Member {
  const missing = post.number - countOf(state, post.origin) - 1;
  if (missing < 0 || missing > state.setting.reorderMax) return state;
  return withBuffer(state, post.origin, withEntry(bufferOf(state, post.origin), post.number, post));
}

export function withoutCopy(state: Member, { origin, number }: AppMessage): Member {
  return withBuffer(state, origin, without(bufferOf(state, origin), number));
}

/** The buffered message of this origin with the lowest number. */
export function firstCopy(state: Member, origin: NodeId): AppMessage | undefined {
  const [first] = bufferOf(state, origin).values();
  return first;
}

function bufferOf(state: Member, origin: NodeId): ReadonlyMap<number, AppMessage> {
  return state.buffered[indexOf(state, origin)] as ReadonlyMap<number, AppMessage>;
}

function withBuffer(
  state: Member,
  origin: NodeId,
  buffer: ReadonlyMap<number, AppMessage>,
): Member {
  return { ...state, buffered: state.buffered.with(indexOf(state, origin), buffer) };
}
