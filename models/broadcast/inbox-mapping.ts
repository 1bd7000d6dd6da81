/**
 * Maps the inboxes and the replies to polls to specs/broadcast/Inbox.tla. The delivery order comes
 * from the records.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  stutter,
} from 'lockstep/model';
import type { Operation } from '../../impl/broadcast/member-program.ts';
import type { Delivery, DiskRecord } from '../../impl/broadcast/message.ts';
import { memberIn, recordsOf, repliesOf } from './mapping.ts';

const spec = defineSignature({
  module: 'Inbox',
  variables: ['log', 'inbox', 'subscribed', 'acked', 'reply'],
  actions: { Deliver: ['p', 'm'], Acknowledge: ['p', 'n'], Poll: ['p'], Crash: ['p'] },
});
type Action = ActionOf<typeof spec>;

export const inbox = spec.mapping({
  strict: true,
  abstraction(world) {
    const { nodes } = world.protocol;
    const ofEach = (value: (node: NodeId) => unknown) =>
      new Map(nodes.map((node) => [node, value(node)]));
    return {
      log: ofEach((node) =>
        recordsOf(world, node, 'delivered').map(({ origin, number }) => [origin, number]),
      ),
      inbox: ofEach((node) => memberIn(world, node).inbox.map(deliveryOf)),
      subscribed: new Set(nodes.filter((node) => memberIn(world, node).isSubscribed)),
      acked: ofEach((node) =>
        Math.max(0, ...recordsOf(world, node, 'acknowledged').map(({ position }) => position)),
      ),
      reply: ofEach((node) => (repliesOf(world, node).at(-1) ?? []).map(deliveryOf)),
    };
  },
  actions: {
    call: actionsOf,
    deliver: actionsOf,
    input: actionsOf,
    restart: actionsOf,
    timer: stutter,
    crash: ({ node }) => ['Crash', node],
  },
});

function deliveryOf({ position, origin, number }: Delivery): unknown {
  return { position, message: [origin, number] };
}

/** The acknowledged position is taken from the call, so the record must agree with it. */
function actionsOf({ node, event, effects }: MappingContext): readonly Action[] {
  const operation = event.type === 'call' ? (event.operation as Operation) : undefined;
  const poll = operation?.type === 'poll' ? operation : undefined;
  return effects.flatMap((effect): readonly Action[] => {
    if (effect.kind === 'complete')
      return poll !== undefined && effect.outcome.type === 'ok' ? [['Poll', node]] : [];
    if (effect.kind !== 'persist') return [];
    const record = effect.record as DiskRecord;
    if (record.type === 'acknowledged') return [['Acknowledge', node, poll?.after]];
    return record.type === 'delivered' ? [['Deliver', node, [record.origin, record.number]]] : [];
  });
}
