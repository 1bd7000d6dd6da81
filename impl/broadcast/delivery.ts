/**
 * The delivery rule: a stored message enters the inbox once enough nodes have it, and its causal
 * past is delivered.
 */
import { isMajority } from '../lib/quorum.ts';
import { countAt, covers } from '../lib/vector-clock.ts';
import type { NodeId } from '../protocol.ts';
import { answering, indexOf, type Member, type MemberStep, nextOf, write } from './member.ts';

/** Whether enough nodes are known to have the message. */
function isSafe({ setting, known }: Member, index: number, number: number): boolean {
  const having = known.filter((clock) => countAt(clock, index) >= number);
  return setting.kind !== 'uniform' || isMajority(having.length, setting.nodes.length);
}

/** Delivers the next message of this origin. A broadcast returns when its own node delivers it.
 *  @spec Inbox!Deliver
 *  @spec CausalBroadcast!Deliver */
export function deliver(state: Member, origin: NodeId): MemberStep | undefined {
  const post = nextOf(state, origin);
  if (post === undefined) return undefined;
  const { number, past } = post;
  if (!isSafe(state, indexOf(state, origin), number)) return undefined;
  if (state.setting.order === 'causal' && !covers(state.delivered, past)) return undefined;
  const step = write(state, { type: 'delivered', origin, number });
  if (origin !== state.self || state.open !== number) return step;
  return answering(step, { type: 'ok', output: number });
}
