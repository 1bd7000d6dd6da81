/**
 * The mapping to specs/slo-alerting/MetricsPipeline.tla, whose one counter is the number of all
 * requests of all services.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  stutter,
  type World,
} from 'lockstep/model';
import type { Tally } from '../../impl/slo-alerting/counts.ts';
import { sizeOf } from '../../impl/slo-alerting/histogram.ts';
import type { Count, Message, MessageOf } from '../../impl/slo-alerting/message.ts';
import { mapOf, sumOf } from '../lib/collections.ts';
import { clusterOf, collectorOf, epochOf, hostOf, hostsIn, isValid } from './scopes.ts';

const spec = defineSignature({
  module: 'MetricsPipeline',
  variables: ['counted', 'open', 'name', 'held', 'pieces', 'last', 'total'],
  actions: {
    Count: ['h'],
    Push: ['h'],
    Confirm: ['h'],
    Restart: ['h'],
    Add: ['piece'],
  },
});
type Action = ActionOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const ofEach = <T>(value: (h: NodeId) => T) => mapOf(hostsIn(world), value);
    const { last, totals } = collectorOf(world);
    return {
      counted: ofEach((h) => countedBy(world, h)),
      open: ofEach((h) => amountOf(hostOf(world, h)?.open ?? [])),
      name: ofEach((h) => ({ epoch: epochOf(world, h), number: hostOf(world, h)?.number ?? 0 })),
      held: ofEach((h) => (hostOf(world, h)?.held.size ?? 0) > 0),
      pieces: new Set(pushesIn(world).map(pieceOf)),
      last: ofEach((h) => last.get(h) ?? { epoch: 0, number: 0 }),
      total: amountOf(totals),
    };
  },

  actions: {
    call(context) {
      const { node, before, after } = context;
      const more = countedBy(after, node) - countedBy(before, node);
      return [...Array<Action>(more).fill(['Count', node]), ...pushed(context)];
    },
    deliver(context) {
      const message = context.event.message as Message;
      if (message.type === 'Added') return confirmed(context, message);
      const isAdded = message.type === 'Push' && context.effects.some(isRecord);
      return isAdded ? ['Add', pieceOf(message)] : stutter;
    },
    timer: pushed,
    crash: ({ node, after }) => (hostsIn(after).includes(node) ? ['Restart', node] : stutter),
    // The epoch of a host that is down is that of its next start.
    restart: stutter,
    input: stutter,
  },
});

const isRecord = ({ kind }: { readonly kind: string }) => kind === 'persist';

/** A retransmission is a stuttering step. */
function pushed({ node, before, after }: MappingContext): readonly Action[] {
  return pushesIn(after).length > pushesIn(before).length ? [['Push', node]] : [];
}

/** During a flush, an acknowledgement makes the host push the rest at once. */
function confirmed(context: MappingContext, { epoch, number }: MessageOf<'Added'>) {
  const { node, before } = context;
  const host = hostOf(before, node);
  const isMeant = host?.epoch === epoch && host.number === number && host.held.size > 0;
  return isMeant ? [['Confirm', node] as const, ...pushed(context)] : stutter;
}

/** A count that a crash interrupted is counted and lost, unless it is invalid. */
function countedBy(world: World, h: NodeId): number {
  return sumOf(
    world.history
      .filter(({ process }) => process === h)
      .map(({ operation }) => operation as Count)
      .filter((one) => one.type === 'count' && isValid(clusterOf(world), one)),
    ({ requests }) => requests,
  );
}

function amountOf(counts: Iterable<readonly [string, Tally]>): number {
  return sumOf([...counts], ([, { times }]) => sizeOf(times));
}

function pushesIn({ network }: World): readonly MessageOf<'Push'>[] {
  return (network.everSent as readonly Message[]).filter((message) => message.type === 'Push');
}

function pieceOf({ source: host, epoch, number, counts }: MessageOf<'Push'>) {
  return { host, name: { epoch, number }, amount: amountOf(counts) };
}
