/**
 * The refinement mapping to specs/tcp/TcpStream.tla. It follows one stream: alice's bytes to bob on
 * port 1, which each of them opens once. The first byte is `a`, the second `b`, and so on. Step
 * properties check all other connections.
 */
import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import { closedReason } from '../../impl/tcp/calls.ts';
import type { Connection, Received } from '../../impl/tcp/connection.ts';
import { type Host, keyOf } from '../../impl/tcp/host.ts';
import type { Segment } from '../../impl/tcp/segment.ts';
import type { Operation } from '../../impl/tcp/user.ts';
import { cached } from '../lib/cached.ts';
import { upTo } from '../lib/collections.ts';
import { gap, isRto, sizeOf } from './steps.ts';

const spec = defineSignature({
  module: 'TcpStream',
  variables: [
    'written',
    'sent',
    'acked',
    'edge',
    'data',
    'acks',
    'buffer',
    'ahead',
    'read',
    'left',
  ],
  actions: {
    Write: [],
    Close: [],
    Send: [],
    Probe: [],
    Learn: ['ack'],
    Receive: ['n'],
    Acknowledge: [],
    Read: [],
    LeaveSender: [],
    LeaveReceiver: [],
  },
});
type Mapped = MappedOf<typeof spec>;
type Action = ActionOf<typeof spec>;

/** The port that the mapping follows. */
export const watched = 1;
const sender = 'alice';
const receiver = 'bob';

const end = 0;
const letterBefore = 'a'.charCodeAt(0) - 1;
export const letter = (place: number) => String.fromCharCode(letterBefore + place);
const placesIn = (text: string) => [...text].map((one) => one.charCodeAt(0) - letterBefore);

/** An acknowledgement, counted in items from the first byte. */
interface Ack {
  readonly acked: number;
  readonly edge: number;
}

const streamIn = cached(abstractStream);

export const mapping = spec.mapping({
  strict: true,
  abstraction: streamIn,
  actions: {
    call: stepped,
    deliver: stepped,
    timer: stepped,
    input: stepped,
    crash: ({ before, after }) => leaving(streamIn(before), streamIn(after)),
    restart: stutter,
  },
});

function abstractStream(world: World) {
  const source = connectionOf(world, sender);
  const dest = connectionOf(world, receiver);
  const first = isnOf(world);
  const itemsTo = (number: number) => Math.max(0, gap(first + 1, number));
  const sent = Math.max(
    0,
    ...segmentsOf(world, sender)
      .filter(({ type }) => type === 'Data' || type === 'Fin')
      .map((segment) => itemsTo(segment.seq + sizeOf(segment))),
  );
  const isConnected = source !== undefined && !['LISTEN', 'SYN-SENT'].includes(source.state);
  const isEndUnread = dest?.hasEnded === true && dest.unread !== dest.expected;
  return {
    written: writtenIn(world),
    sent,
    acked: isConnected ? itemsTo(source.acked) : 0,
    edge: isConnected ? itemsTo(source.edge) : 0,
    data: new Set(upTo(sent)),
    acks: new Set(acksIn(world, first)),
    buffer: [...placesIn(dest?.buffer ?? ''), ...(isEndUnread ? [end] : [])],
    ahead: new Set([...(dest?.outOfOrder.keys() ?? [])].map((number) => itemsTo(number) + 1)),
    read: readIn(world),
    left: new Set([
      ...(hasLeft(world, sender) ? ['sender'] : []),
      ...(hasLeft(world, receiver) ? ['receiver'] : []),
    ]),
  };
}
type Stream = ReturnType<typeof abstractStream>;

/**
 * The actions of a step, in the order of the code. A step that a crash interrupted has some of
 * them.
 */
function stepped({ event, node, before, after }: MappingContext): Mapped {
  const from = streamIn(before);
  const to = streamIn(after);
  const arrived = event.type === 'deliver' ? (event.message as Segment) : undefined;
  const isWatched = arrived?.port === watched;
  const written = to.written.slice(from.written.length);
  const sends = Array.from({ length: to.sent - from.sent }, (_, index): Action => {
    return isRto(event) && index === 0 ? ['Probe'] : ['Send'];
  });
  return [
    ...written.map((item): Action => (item === end ? ['Close'] : ['Write'])),
    ...(isWatched && arrived.dest === sender ? learned(after, arrived, [from, to]) : []),
    ...(isWatched && arrived.dest === receiver ? taken(after, arrived, [from, to]) : []),
    ...(to.read.length > from.read.length ? [['Read'] as const] : []),
    ...(to.acks.size > from.acks.size ? [['Acknowledge'] as const] : []),
    ...sends,
    // The harness appends the crash to an interrupted step.
    ...(after.nodes.get(node)?.up === true ? leaving(from, to) : []),
  ];
}

function learned(world: World, arrived: Segment, [from, to]: readonly [Stream, Stream]) {
  const isSame = from.acked === to.acked && from.edge === to.edge;
  if (isSame || from.left.has('sender')) return [];
  return acksOf(arrived, isnOf(world)).map((ack): Action => ['Learn', ack]);
}

/**
 * If the receiver has dropped the connection, its reads and acknowledgements show which items it
 * took.
 */
function taken(world: World, arrived: Segment, [from, to]: readonly [Stream, Stream]) {
  const had = ({ buffer, ahead, read, acks }: Stream, item: number) =>
    ahead.has(item) ||
    item <= read.length + buffer.length ||
    [...acks].some(({ acked }) => item <= acked);
  const before = gap(isnOf(world) + 1, arrived.seq);
  return Array.from({ length: sizeOf(arrived) }, (_, index) => before + index + 1)
    .filter((item) => item > 0 && !had(from, item) && had(to, item))
    .map((item): Action => ['Receive', item]);
}

function leaving(from: Stream, to: Stream): readonly Action[] {
  const hasGone = (side: string) => to.left.has(side) && !from.left.has(side);
  return [
    ...(hasGone('sender') ? [['LeaveSender'] as const] : []),
    ...(hasGone('receiver') ? [['LeaveReceiver'] as const] : []),
  ];
}

/** One end of the watched connection. */
export function connectionOf({ nodes }: World, name: string): Connection | undefined {
  const host = nodes.get(name)?.state as Host | undefined;
  const found = host?.connections.get(
    keyOf({ peer: name === sender ? receiver : sender, port: watched }),
  );
  return found?.wasReset ? undefined : found;
}

/** The calls of a host on the watched port. */
function callsOn({ history }: World, name: string | undefined) {
  return history
    .filter(({ process }) => process === name)
    .map(({ operation, outcome }) => ({ operation: operation as Operation, outcome }))
    .filter(
      ({ operation: { port, peer } }) => port === watched && [sender, receiver].includes(peer),
    );
}

/**
 * A crash can prevent the answer to a call that the host refused. Such a call wrote nothing,
 * although its outcome is unknown. So calls before the connection was opened or after it was closed
 * do not count, nor does a text that is not bytes.
 */
function writtenIn(world: World): readonly number[] {
  const all = callsOn(world, sender);
  const opened = all.findIndex(
    ({ operation: { type } }) => type === 'connect' || type === 'listen',
  );
  const calls = opened < 0 ? [] : all.slice(opened);
  const refused = calls.findIndex(
    ({ outcome }) => outcome?.type === 'fail' && outcome.reason === closedReason,
  );
  const taken = calls
    .slice(0, refused < 0 ? undefined : refused)
    .filter(({ outcome }) => outcome?.type !== 'fail');
  const items = taken.flatMap(({ operation }) => {
    if (operation.type === 'write')
      return /[^\0-\xff]/.test(operation.bytes) ? [] : placesIn(operation.bytes);
    return operation.type === 'close' ? [end] : [];
  });
  return items.includes(end) ? items.slice(0, items.indexOf(end) + 1) : items;
}

function readIn(world: World): readonly number[] {
  const items = callsOn(world, receiver).flatMap(({ operation, outcome }) => {
    if (operation.type !== 'read' || outcome?.type !== 'ok') return [];
    const { bytes, hasEnded } = outcome.output as Received;
    return [...placesIn(bytes), ...(hasEnded ? [end] : [])];
  });
  return items.includes(end) ? items.slice(0, items.indexOf(end) + 1) : items;
}

/** Whether the host has opened the connection, and dropped it since. */
function hasLeft(world: World, name: string | undefined): boolean {
  const hasOpened = world.history.some(({ process, operation }) => {
    const { type, port, peer } = operation as Operation;
    const isOpen = type === 'connect' || type === 'listen';
    return process === name && isOpen && port === watched && [sender, receiver].includes(peer);
  });
  return hasOpened && connectionOf(world, name as string) === undefined;
}

function segmentsOf({ network }: World, name: string | undefined): readonly Segment[] {
  const peer = name === sender ? receiver : sender;
  return (network.everSent as readonly Segment[]).filter(
    ({ source, dest, port }) => source === name && dest === peer && port === watched,
  );
}

function isnOf(world: World): number {
  const syn = segmentsOf(world, sender).find(({ type }) => type === 'Syn' || type === 'SynAck');
  return syn?.seq ?? 0;
}

function acksIn(world: World, first: number): readonly Ack[] {
  const all = segmentsOf(world, receiver).flatMap((segment) => acksOf(segment, first));
  return [...new Map(all.map((ack) => [`${ack.acked} ${ack.edge}`, ack])).values()];
}

function acksOf({ type, ack, window }: Segment, first: number): readonly Ack[] {
  if (type === 'Reset') return [];
  const acked = type === 'Syn' ? 0 : gap(first + 1, ack);
  return [{ acked, edge: acked + window }];
}
