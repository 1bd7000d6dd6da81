/**
 * The refinement mappings to specs/link-abstractions/PerfectLink.tla and AuthenticatedLink.tla,
 * which have the same variables. PerfectLink has no attacker, so every attack must look like a
 * faulty network.
 */
import {
  defineSignature,
  type MappingContext,
  type NodeId,
  stutter,
  type World,
} from 'lockstep/model';
import type { Data, DiskRecord, Send } from '../../impl/link-abstractions/message.ts';
import type { Link } from '../../impl/link-abstractions/perfect-link.ts';
import { cached } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { genuineIn } from './attacker.ts';

type Named = Pick<Data, 'source' | 'dest' | 'epoch' | 'number' | 'text'>;

const named = cached(
  ({ source, dest, epoch, number, text }: Named): Named => ({ source, dest, epoch, number, text }),
);
const nameOf = cached(({ source, epoch, number }: Named) => ({ source, epoch, number }));

const abstraction = (world: World) => {
  const { clients } = world.protocol;
  const ofEach = <T>(value: (node: NodeId) => T) => mapOf(clients, value);
  return {
    epoch: ofEach((node) => epochOf(world, node)),
    last: ofEach((node) => ofEach((dest) => linkOf(world, node)?.outboxes.get(dest)?.last ?? 0)),
    sent: new Set(genuineIn(world).flatMap((one) => (one.type === 'Data' ? [named(one)] : []))),
    kept: new Set(clients.flatMap((node) => unackedAt(world, node)).map(named)),
    seen: ofEach((node) => namesIn(deliveredTo(world, node))),
    delivered: ofEach((node) => deliveredTo(world, node)),
  };
};

const variables = ['epoch', 'last', 'sent', 'kept', 'seen', 'delivered'] as const;
const shared = { Send: ['p', 'q', 't'], Forget: ['m'], Restart: ['p'] } as const;

/** The rules of both mappings, which differ in the name of the delivery. */
function rulesWith<const Deliver extends string>(deliver: Deliver) {
  return {
    call({
      node,
      event,
      effects,
    }: MappingContext<Extract<MappingContext['event'], { type: 'call' }>>) {
      const { dest, text } = event.operation as Send;
      return effects.some(({ kind }) => kind === 'send')
        ? [['Send', node, dest, text] as const]
        : [];
    },
    deliver: (context: MappingContext) => [
      ...newlyDelivered(context).map((message) => [deliver, message] as const),
      ...newlyAcked(context).map((message) => ['Forget', named(message)] as const),
    ],
    // The next epoch begins with the crash, since a node that is down takes no step.
    crash: ({ node }: MappingContext) => ['Restart', node] as const,
    restart: stutter,
    timer: stutter,
    input: stutter,
  } as const;
}

export const mapping = defineSignature({
  module: 'PerfectLink',
  variables,
  actions: { ...shared, Deliver: ['m'] },
}).mapping({ strict: true, abstraction, actions: rulesWith('Deliver') });

export const authenticatedMapping = defineSignature({
  module: 'AuthenticatedLink',
  variables,
  actions: { ...shared, DeliverTagged: ['m'] },
}).mapping({ strict: true, abstraction, actions: rulesWith('DeliverTagged') });

export function newlyDelivered({ node, before, after }: MappingContext): readonly Named[] {
  return deliveredTo(after, node).slice(deliveredTo(before, node).length);
}

/** Empty if the node has crashed, which is another action. */
export function newlyAcked({ node, before, after }: MappingContext): readonly Data[] {
  if (linkOf(after, node) === undefined) return [];
  const unacked = unackedAt(after, node);
  return unackedAt(before, node).filter((message) => !unacked.includes(message));
}

/** Undefined while the node is down. */
export function linkOf({ nodes }: World, node: NodeId): Link | undefined {
  return nodes.get(node)?.state as Link | undefined;
}

function recordsOf({ nodes }: World, node: NodeId): readonly DiskRecord[] {
  return (nodes.get(node)?.records ?? []) as readonly DiskRecord[];
}

function epochOf(world: World, node: NodeId): number {
  const starts = (): number =>
    recordsOf(world, node).filter(({ type }) => type === 'started').length;
  return linkOf(world, node)?.epoch ?? starts() + 1;
}

export function unackedAt(world: World, node: NodeId): readonly Data[] {
  return [...(linkOf(world, node)?.outboxes.values() ?? [])].flatMap(({ unacked }) => unacked);
}

const deliveries = new WeakMap<readonly DiskRecord[], readonly Named[]>();

/**
 * The messages delivered at a node, in order. They come from its records, so they are known while
 * it is down.
 */
export function deliveredTo(world: World, dest: NodeId): readonly Named[] {
  const records = recordsOf(world, dest);
  const known =
    deliveries.get(records) ??
    records.flatMap((record) => (record.type === 'delivered' ? [named({ ...record, dest })] : []));
  deliveries.set(records, known);
  return known;
}

/** The names of each sender's newest epoch. */
const namesIn = cached((messages: readonly Named[]) => {
  const isNewest = ({ source, epoch }: Named): boolean =>
    !messages.some((other) => other.source === source && other.epoch > epoch);
  return new Set(messages.filter(isNewest).map(nameOf));
});
