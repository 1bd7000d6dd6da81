/**
 * The workload of the group: applications broadcast and poll, and an operator removes nodes that
 * have failed permanently.
 */

import { type Event, type NodeId, type NodeWorld, openOperation, type World } from 'lockstep/model';
import { deliveredCount, isRemoved, type Member } from '../../impl/broadcast/member.ts';
import type { Broadcast, Operation, Poll, Remove } from '../../impl/broadcast/member-program.ts';
import { isUp } from '../lib/world.ts';
import { isGone, repliesOf } from './mapping.ts';
import { isFull } from './properties.ts';

export const poll = (node: NodeId, after: number): Event => ({
  type: 'call',
  node,
  operation: { type: 'poll', after } satisfies Poll,
});

export const say = (node: NodeId, value: string): Event => ({
  type: 'call',
  node,
  operation: { type: 'broadcast', value } satisfies Broadcast,
});

/** The operator informs the first node that the second one is removed. */
export const remove = (informed: NodeId, node: NodeId): Event => ({
  type: 'input',
  node: informed,
  input: { type: 'remove', node } satisfies Remove,
});

export interface Load {
  readonly senders: readonly NodeId[];
  /** The broadcasts of each sender. */
  readonly messagesMax: number;
  /** The polls of each node, apart from those of a full inbox. Default: none at all. */
  readonly pollsMax?: number;
  /** The nodes that may be removed. */
  readonly mayFail: readonly NodeId[];
  /** The number of such nodes. Default: 1. */
  readonly removalsMax?: number;
}

/** Every message has a distinct value. */
export function anything({ senders, messagesMax, pollsMax = 0, mayFail, removalsMax = 1 }: Load) {
  return (world: World): readonly Event[] => {
    const free = world.protocol.nodes.filter(
      (node) => isUp(world, node) && openOperation(world, node) === undefined,
    );
    const broadcasts = free.flatMap((node) => {
      const count = callCount(world, node, 'broadcast');
      return senders.includes(node) && count < messagesMax ? say(node, `${node} ${count + 1}`) : [];
    });
    const polls = pollsMax === 0 ? [] : free.flatMap((node) => pollsOf(world, node, pollsMax));
    return [...broadcasts, ...polls, ...removals(world, mayFail, removalsMax)];
  };
}

function callCount({ history }: World, node: NodeId, type: Operation['type']): number {
  return history.filter(
    ({ process, operation }) => process === node && (operation as Operation).type === type,
  ).length;
}

/**
 * An application acknowledges all that it got, or less, or too much. It can always empty a full
 * inbox.
 */
function pollsOf(world: World, node: NodeId, pollsMax: number): readonly Event[] {
  const member = world.nodes.get(node)?.state as Member | undefined;
  if (member === undefined) return [];
  const delivered = deliveredCount(member);
  if (isFull(member)) return [poll(node, delivered)];
  if (callCount(world, node, 'poll') >= pollsMax) return [];
  const got =
    repliesOf(world, node)
      .findLast((reply) => reply.length > 0)
      ?.at(-1)?.position ?? 0;
  const positions = [got, Math.max(0, delivered - 1), got, delivered + 1];
  return [poll(node, positions[world.history.length % positions.length] as number)];
}

/** A node is removed at itself first, and then at the others. */
function removals(world: World, mayFail: readonly NodeId[], removalsMax: number): readonly Event[] {
  const { nodes } = world.protocol;
  const gone = nodes.filter((node) => isGone(world, node));
  const there = nodes.filter((node) => !gone.includes(node) && isUp(world, node));
  const next = there.filter((node) => gone.length < removalsMax && mayFail.includes(node));
  const notices = there.flatMap((informed) => {
    const member = (world.nodes.get(informed) as NodeWorld).state as Member;
    return gone.filter((node) => !isRemoved(member, node)).map((node) => remove(informed, node));
  });
  return [...next.map((node) => remove(node, node)), ...notices];
}
