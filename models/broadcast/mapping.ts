/**
 * Maps worlds of impl/broadcast to states of specs/broadcast/CausalBroadcast.tla. A node's records
 * are its state in the specification, and each record is one action. The matrix clocks are in the
 * second mapping, `removal`.
 */
import {
  type ActionOf,
  defineSignature,
  type Effect,
  type MappedOf,
  type MappingContext,
  type NodeId,
  type NodeWorld,
  stutter,
  type World,
} from 'lockstep/model';
import { isRemoved, type Member, withRecord } from '../../impl/broadcast/member.ts';
import type { AppMessage, Delivery, DiskRecord, Message } from '../../impl/broadcast/message.ts';
import { mapOf } from '../lib/collections.ts';

const spec = defineSignature({
  module: 'CausalBroadcast',
  variables: ['sent', 'have', 'forgotten', 'delivered', 'gone'],
  actions: {
    Broadcast: ['p'],
    Receive: ['p', 'o'],
    Deliver: ['p', 'o'],
    Forget: ['p', 'o'],
    Remove: ['p'],
  },
});
type Mapped = MappedOf<typeof spec>;
type Action = ActionOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const { nodes } = world.protocol;
    const ofEach = <T>(value: (node: NodeId) => T) => mapOf(nodes, value);
    const counted = (type: 'forgotten' | 'held') =>
      ofEach((node) => {
        const origins = recordsOf(world, node, type).map(originOf);
        return ofEach((origin) => origins.filter((one) => one === origin).length);
      });
    return {
      sent: ofEach((node) =>
        postsOf(world, node)
          .filter(({ origin }) => origin === node)
          .map(({ past }) => mapOf(nodes, (_, i) => past[i])),
      ),
      have: counted('held'),
      forgotten: counted('forgotten'),
      delivered: ofEach((node) =>
        recordsOf(world, node, 'delivered').map(({ origin, number }) => [origin, number]),
      ),
      gone: new Set(nodes.filter((node) => isGone(world, node))),
    };
  },

  actions: {
    call: written,
    deliver: written,
    input: written,
    restart: written,
    timer: stutter,
    crash: stutter,
  },
});

function written(step: { readonly node: NodeId; readonly effects: readonly Effect[] }): Mapped {
  return step.effects.flatMap((effect): readonly Action[] =>
    effect.kind === 'persist' ? actionsOf(step.node, effect.record as DiskRecord) : [],
  );
}

function actionsOf(node: NodeId, record: DiskRecord): readonly Action[] {
  switch (record.type) {
    case 'held':
      return record.post.origin === node
        ? [['Broadcast', node]]
        : [['Receive', node, record.post.origin]];
    case 'delivered':
      return [['Deliver', node, record.origin]];
    case 'forgotten':
      return [['Forget', node, record.origin]];
    case 'removed':
      // A node is gone when it gets the removal input itself. The same input at other nodes is a
      // stuttering step.
      return record.node === node ? [['Remove', node]] : [];
    case 'acknowledged': // See inbox-mapping.ts.
    case 'so far': // Only compaction writes it.
      return [];
  }
}

type Written<Type extends DiskRecord['type']> = Extract<DiskRecord, { type: Type }>;

export function recordsOf<Type extends DiskRecord['type']>(
  { nodes }: World,
  node: NodeId,
  type: Type,
): readonly Written<Type>[] {
  const records = (nodes.get(node)?.records ?? []) as readonly DiskRecord[];
  return records.filter((record): record is Written<Type> => record.type === type);
}

function originOf(record: Written<'forgotten' | 'held'>): NodeId {
  return record.type === 'held' ? record.post.origin : record.origin;
}

/** The messages that a node has had, oldest first. */
function postsOf(world: World, node: NodeId): readonly AppMessage[] {
  return recordsOf(world, node, 'held').map(({ post }) => post);
}

/** The replies to the polls of a node, oldest first. */
export function repliesOf({ history }: World, node: NodeId): readonly (readonly Delivery[])[] {
  return history.flatMap(({ process, outcome }) =>
    process === node && outcome?.type === 'ok' && Array.isArray(outcome.output)
      ? [outcome.output]
      : [],
  );
}

export function isGone(world: World, node: NodeId): boolean {
  return recordsOf(world, node, 'removed').some((record) => record.node === node);
}

const removalSpec = defineSignature({
  module: 'MemberRemoval',
  variables: ['known', 'removed', 'announced', 'delivered'],
  actions: {
    Hold: ['p'],
    Announce: ['p', 'n'],
    Learn: ['p', 'q', 'have', 'stable'],
    Deliver: ['p'],
    Remove: ['p', 'q'],
    Crash: ['p'],
  },
});
type RemovalAction = ActionOf<typeof removalSpec>;

/**
 * The nodes' knowledge of each other, as in MemberRemoval.tla, for the messages of the first node.
 */
export const removal = removalSpec.mapping({
  strict: true,
  abstraction(world) {
    const { nodes } = world.protocol;
    const members = nodes.map((node) => memberIn(world, node));
    const ofEach = (value: (member: Member) => unknown) =>
      new Map(members.map((member) => [member.self, value(member)]));
    const sent = world.network.everSent as readonly Message[];
    return {
      known: ofEach(({ known }) => mapOf(nodes, (_, i) => known[i]?.[0])),
      removed: ofEach((member) => new Set(nodes.filter((node) => isRemoved(member, node)))),
      announced: sent.reduce((most, { stable }) => Math.max(most, stable[0] ?? 0), 0),
      delivered: ofEach(({ delivered }) => delivered[0]),
    };
  },
  actions: {
    deliver(context) {
      const { node, event, before } = context;
      if (isRemoved(memberIn(before, node))) return [];
      const { source, have, stable } = event.message as Message;
      return [['Learn', node, source, have[0], stable[0]], ...removalActions(context)];
    },
    call: removalActions,
    input: removalActions,
    timer: removalActions,
    restart: removalActions,
    crash: ({ node }) => ['Crash', node],
  },
});

/** A node that is down knows what its records say. */
export function memberIn({ nodes, protocol }: World, node: NodeId): Member {
  const { state, records } = nodes.get(node) as NodeWorld;
  if (state !== undefined) return state as Member;
  const empty = protocol.program(node).start(node, [], new Map()).state as Member;
  return (records as readonly DiskRecord[]).reduce(withRecord, empty);
}

function removalActions(
  step: Pick<MappingContext, 'node' | 'effects' | 'before'>,
): readonly RemovalAction[] {
  const { node, effects, before } = step;
  const [origin] = before.protocol.nodes;
  return effects.flatMap((effect: Effect): readonly RemovalAction[] => {
    if (effect.kind === 'send') return [['Announce', node, (effect.message as Message).stable[0]]];
    if (effect.kind !== 'persist') return [];
    const record = effect.record as DiskRecord;
    if (record.type === 'removed') return [['Remove', node, record.node]];
    if (record.type === 'held' && record.post.origin === origin) return [['Hold', node]];
    return record.type === 'delivered' && record.origin === origin ? [['Deliver', node]] : [];
  });
}
