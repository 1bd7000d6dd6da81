/** The workload of the group: applications say something, and an operator removes nodes that never come back. */
import {
  callsOf,
  type Event,
  type NodeId,
  type NodeWorld,
  openOperation,
  type World,
} from 'lockstep/model';
import { isRemoved, type Member } from '../../impl/broadcast/member.ts';
import type { Broadcast, Remove } from '../../impl/broadcast/member-program.ts';
import { isGone } from './mapping.ts';

export const say = (node: NodeId, value: string): Event => ({
  type: 'call',
  node,
  operation: { type: 'broadcast', value } satisfies Broadcast,
});

/** The first node is told that the second one never comes back. */
export const remove = (teller: NodeId, node: NodeId): Event => ({
  type: 'input',
  node: teller,
  input: { type: 'remove', node } satisfies Remove,
});

export interface Load {
  readonly speakers: readonly NodeId[];
  /** Of each of them. */
  readonly messagesMax: number;
  /** The nodes that may be removed. */
  readonly mortal: readonly NodeId[];
  /** How many of them. Default: 1. */
  readonly removalsMax?: number;
}

/** Every message has a value of its own, so that it can be told from others. */
export function anything({ speakers, messagesMax, mortal, removalsMax = 1 }: Load) {
  return (world: World): readonly Event[] => {
    const free = speakers.filter(
      (node) =>
        isUp(world, node) &&
        openOperation(world, node) === undefined &&
        callsOf(world, node) < messagesMax,
    );
    const calls = free.map((node) => say(node, `${node} ${callsOf(world, node) + 1}`));
    return [...calls, ...removals(world, mortal, removalsMax)];
  };
}

function isUp({ nodes }: World, node: NodeId): boolean {
  return nodes.get(node)?.up === true;
}

/** A node is gone first, and others are told then. */
function removals(world: World, mortal: readonly NodeId[], removalsMax: number): readonly Event[] {
  const { nodes } = world.protocol;
  const gone = nodes.filter((node) => isGone(world, node));
  const there = nodes.filter((node) => !gone.includes(node) && isUp(world, node));
  const next = there.filter((node) => gone.length < removalsMax && mortal.includes(node));
  const news = there.flatMap((teller) => {
    const member = (world.nodes.get(teller) as NodeWorld).state as Member;
    return gone.filter((node) => !isRemoved(member, node)).map((node) => remove(teller, node));
  });
  return [...next.map((node) => remove(node, node)), ...news];
}
