/**
 * The refinement mapping to specs/congestion-control/CongestionControl.tla. It follows alice's
 * latest connection. Packets of other senders and of earlier connections only take room in the
 * queue.
 */
import {
  type ActionOf,
  defineSignature,
  keyOf,
  type MappedOf,
  type MappingContext,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import type { Client } from '../../impl/congestion-control/client.ts';
import type { Ack, Message, Packet } from '../../impl/congestion-control/message.ts';
import type { Gateway } from '../../impl/congestion-control/queue.ts';
import type { Server } from '../../impl/congestion-control/receiver.ts';
import type { Flow } from '../../impl/congestion-control/sender.ts';
import { upTo } from '../lib/collections.ts';

const spec = defineSignature({
  module: 'CongestionControl',
  variables: [
    'written',
    'sent',
    'acked',
    'dups',
    'phase',
    'recover',
    'cwnd',
    'ssthresh',
    'credit',
    'data',
    'queue',
    'acks',
    'received',
  ],
  actions: {
    Write: ['count'],
    Send: [],
    Ack: [],
    EcnMark: [],
    DupAck: [],
    ThreeDup: [],
    Rto: [],
    IdleRestart: [],
    BeginAnew: [],
    Enqueue: [],
    Mark: [],
    DropTail: [],
    PushOut: [],
    Receive: [],
    Discard: [],
    DisturbData: ['link'],
    DisturbAcks: ['link'],
  },
});
type Mapped = MappedOf<typeof spec>;
type Action = ActionOf<typeof spec>;

const watched = 'alice';

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const { flow, connection } = clientOf(world, watched);
    const { window, time: _, ...numbers } = flow;
    const server = world.nodes.get('server')?.state as Server | undefined;
    const inbox = server?.inboxes.get(watched);
    const isKnown = flow.written > 0 && inbox?.connection === connection;
    const inOrder = upTo(isKnown ? inbox.acked : 0);
    return {
      ...numbers,
      ...window,
      ...channelsIn(world),
      received: new Set([...inOrder, ...(isKnown ? inbox.outOfOrder.keys() : [])]),
    };
  },

  actions: {
    call: ({ before, after, node }) => {
      if (node !== watched) return stutter;
      const from = clientOf(before, watched).flow;
      const to = clientOf(after, watched).flow;
      return [['Write', to.written - from.written], ...sendsFrom(from.sent, to)];
    },
    timer: ({ before, after, node, event }) => {
      // There may be no packets of this connection to discard, and no window to reduce.
      if (node === 'server') return orStutter(['Discard']);
      if (node !== watched) return stutter;
      if (event.timer === 'idle') return orStutter(['IdleRestart']);
      const from = clientOf(before, watched).flow;
      const to = clientOf(after, watched).flow;
      return [['Rto'], ...sendsFrom(from.acked + 1, to)];
    },
    deliver: arrived,
    drop: disturbed,
    duplicate: disturbed,
    input: ended,
    crash: ended,
    restart: stutter,
  },
});

/** A client that is down has no connection, like one that has just started. */
export function clientOf({ nodes, protocol }: World, name: string): Client {
  const state = nodes.get(name)?.state ?? protocol.program(name).start(name, [], new Map()).state;
  return state as Client;
}

function ended({ node }: MappingContext): Mapped {
  return node === watched ? ['BeginAnew'] : stutter;
}

/** The test for packets and ACKs of the watched connection. */
function isWatchedIn(world: World): (message: Packet | Ack) => boolean {
  const { flow, connection } = clientOf(world, watched);
  return (one) =>
    flow.written > 0 &&
    one.connection === connection &&
    (one.type === 'Ack' ? one.dest : one.sender) === watched;
}

/** The packets and ACKs in flight of the watched connection. */
function channelsIn(world: World) {
  const isOurs = isWatchedIn(world);
  const all = (world.network.inFlight as readonly Message[]).filter(isOurs);
  const packets = all.filter((one): one is Packet => one.type === 'Packet');
  const gateway = world.nodes.get('gateway')?.state as Gateway;
  const passed = [
    ...packets.filter(({ source }) => source !== watched),
    ...gateway.queue.filter(isOurs),
  ];
  return {
    data: packets.filter(({ source }) => source === watched).map(({ number }) => number),
    queue: passed.map(({ number, marked }) => ({ number, marked })),
    acks: all.flatMap((one) => (one.type === 'Ack' ? [answerOf(one)] : [])),
  };
}

const answerOf = ({ acked, marked }: Ack) => ({ acked, marked });

function disturbed({ event, after }: MappingContext<LossOrCopy>): Mapped {
  if (!isWatchedIn(after)(event.message as Message)) return stutter;
  const { data, acks } = channelsIn(after);
  return event.message.type === 'Ack' ? ['DisturbAcks', acks] : ['DisturbData', data];
}
type LossOrCopy = Extract<MappingContext['event'], { type: 'drop' | 'duplicate' }>;

const sendsFrom = (sent: number, { sent: last }: Flow): readonly Action[] =>
  Array.from({ length: Math.max(0, last - sent) }, () => ['Send']);

/** A message that arrives may have overtaken others. */
function arrived(context: MappingContext<Extract<MappingContext['event'], { type: 'deliver' }>>) {
  const { before, after } = context;
  const message = context.event.message as Message;
  const { data, queue, acks } = channelsIn(before);
  // Only a packet of another connection shortens the watched sender's part of the queue.
  if (!isWatchedIn(before)(message))
    return channelsIn(after).queue.length < queue.length ? [['PushOut'] as const] : [];
  if (message.type === 'Ack')
    return [...overtaken('DisturbAcks', acks, answerOf(message)), ...reaction(before, after)];
  if (message.dest === 'server') return [['Receive'] as const];
  return [...overtaken('DisturbData', data, message.number), queued(before, after)];
}

function overtaken<T>(
  action: 'DisturbData' | 'DisturbAcks',
  channel: readonly T[],
  first: T,
): readonly Action[] {
  const at = channel.findIndex((one) => keyOf(one) === keyOf(first));
  return at < 1 ? [] : [[action, [first, ...channel.toSpliced(at, 1)]]];
}

function queued(before: World, after: World): Action {
  const from = channelsIn(before).queue;
  const to = channelsIn(after).queue;
  if (to.length === from.length) return ['DropTail'];
  return [to.at(-1)?.marked ? 'Mark' : 'Enqueue'];
}

function reaction(before: World, after: World): readonly Action[] {
  const from = clientOf(before, watched).flow;
  const to = clientOf(after, watched).flow;
  const sends = sendsFrom(Math.max(from.sent, to.acked), to);
  if (to.acked > from.acked) return [[to.recover > from.recover ? 'EcnMark' : 'Ack'], ...sends];
  const isLoss = to.phase === 'recovery' && from.phase !== 'recovery';
  return [[isLoss ? 'ThreeDup' : 'DupAck'], ...sends];
}
