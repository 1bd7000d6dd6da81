/**
 * The mapping to specs/datagram-transport/DatagramTransport.tla. A step of the code is an action,
 * and then one for each packet.
 */
import { type ActionOf, defineSignature, type MappingContext, setupOf } from 'lockstep/model';
import type { Operation } from '../../impl/datagram-transport/endpoint.ts';
import type { Settings } from '../../impl/datagram-transport/options.ts';
import type { Frame, Message, Packet } from '../../impl/datagram-transport/packet.ts';
import { type Endpoint, newEndpoint } from '../../impl/datagram-transport/state.ts';
import { cached } from '../lib/cached.ts';
import { outcomeIn } from '../lib/step-io.ts';
import { identityIn, numbersIn, packetsIn, triggerOf } from './observations.ts';
import { endpointIn, neverSent, nodes } from './scopes.ts';

const spec = defineSignature({
  module: 'DatagramTransport',
  variables: ['connection', 'up', 'sender', 'receiver', 'packets'],
  actions: {
    Write: ['n', 's', 'length'],
    Publish: ['n'],
    SendNew: ['n'],
    SendPending: ['n', 'f'],
    Probe: ['n'],
    SendAck: ['n'],
    SendExtra: ['n', 'f'],
    QueuePing: ['n'],
    Receive: ['n', 'p'],
    Read: ['n', 's'],
    Crash: ['n'],
    Restart: ['n'],
    Adopt: ['n', 'c'],
  },
});

type Action = ActionOf<typeof spec>;

/** The specification numbers streams from 1. */
const frameOf = cached((frame: Frame): unknown => {
  const { type } = frame;
  switch (type) {
    case 'Stream':
      return { type, stream: frame.stream + 1, offset: frame.offset, length: frame.data.length };
    case 'Credit':
      return { ...frame, stream: frame.stream + 1 };
    case 'Snapshot':
      return { type, sequence: frame.sequence };
    case 'Ack':
      return { type, numbers: numbersIn(frame.ranges) };
    default:
      return { type };
  }
});

const packetOf = cached(({ source, connection, number, frame }: Packet) => ({
  source,
  connection,
  number,
  frame: frameOf(frame),
}));

const sentOf = cached(
  (everSent: readonly Message[]) =>
    new Set(everSent.filter((one) => one.type === 'Packet').map(packetOf)),
);

const halvesOf = cached((endpoint: Endpoint) => {
  const { next, flight, pending, outgoing, totalLimit, turn, published, arrived, incoming } =
    endpoint;
  const buffered = incoming.flatMap((one, stream) =>
    [...one.buffered].map(([offset, data]) => frameOf({ type: 'Stream', stream, offset, data })),
  );
  return {
    sender: {
      next,
      flight: new Set(flight.map(({ number, frame }) => ({ number, frame: frameOf(frame) }))),
      pending: new Set(pending.map(frameOf)),
      written: outgoing.map(({ sent, unsent }) => sent + unsent.length),
      sent: outgoing.map(({ sent }) => sent),
      limit: outgoing.map(({ limit }) => limit),
      totalLimit,
      turn: turn + 1,
      published,
    },
    receiver: {
      arrived: numbersIn(arrived.ranges),
      forgotten: arrived.forgotten,
      ackDue: false,
      buffered: new Set(buffered),
      read: incoming.map(({ read }) => read),
      latest: endpoint.latest.sequence,
    },
  };
});

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const each = (part: (node: string) => unknown) =>
      Object.fromEntries(nodes.map((node) => [node, part(node)]));
    const halves = (node: string) =>
      halvesOf(
        endpointIn(world, node) ??
          newEndpoint(node, identityIn(world, node), setupOf<Settings>(world)),
      );
    return {
      connection: each((node) => (endpointIn(world, node) ?? identityIn(world, node)).connection),
      up: each((node) => endpointIn(world, node) !== undefined),
      sender: each((node) => halves(node).sender),
      receiver: each((node) => halves(node).receiver),
      packets: sentOf(world.network.everSent as readonly Message[]),
    };
  },
  actions: {
    call: done,
    deliver: done,
    timer: done,
    input: done,
    restart: done,
    crash: ({ node }) => ['Crash', node],
  },
});

/** The actions whose effects were carried out. */
function done(context: MappingContext): readonly Action[] {
  const { event, node, effects, before } = context;
  if ('crashAfter' in event && effects.length === 0) return [];
  const trigger = triggerOf(event);
  const offsets = endpointIn(before, node)?.outgoing.map(({ sent }) => sent) ?? [];
  const sends = packetsIn(effects).map(({ frame }): Action => {
    if (trigger === 'probe') return ['Probe', node];
    if (trigger === 'forge')
      return ['SendExtra', node, { type: 'Ack', numbers: new Set([neverSent]) }];
    if (trigger === 'spoof' || 'token' in frame) return ['SendExtra', node, frameOf(frame)];
    if (frame.type === 'Ack') return ['SendAck', node];
    const isNew = frame.type === 'Stream' && frame.offset >= (offsets[frame.stream] ?? 0);
    return isNew ? ['SendNew', node] : ['SendPending', node, frameOf(frame)];
  });
  return [...causes(context), ...sends];
}

function causes(context: MappingContext): readonly Action[] {
  const { event, node, before } = context;
  if (event.type === 'restart') return [['Restart', node]];
  if (event.type === 'call') {
    const operation = event.operation as Operation;
    const outcome = outcomeIn(context);
    if (outcome?.type !== 'ok' || operation.type === 'latest') return [];
    if (operation.type === 'publish') return [['Publish', node]];
    if (operation.type === 'write')
      return operation.data === ''
        ? []
        : [['Write', node, operation.stream + 1, operation.data.length]];
    return (outcome.output as { data: string }).data === ''
      ? []
      : [['Read', node, operation.stream + 1]];
  }
  if (event.type !== 'deliver') return triggerOf(event) === 'migrate' ? [['QueuePing', node]] : [];
  const message = event.message as Message;
  const { connection } = identityIn(before, node);
  const actions: Action[] =
    message.connection > connection ? [['Adopt', node, message.connection]] : [];
  if (message.type === 'Packet' && message.connection >= connection)
    actions.push(['Receive', node, packetOf(message)]);
  return actions;
}
