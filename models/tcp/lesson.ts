/**
 * The picture of TCP: the state of each end, and the numbered bytes of each stream at its sender
 * and its receiver.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Connection, Received } from '../../impl/tcp/connection.ts';
import { distance, plus, type Segment } from '../../impl/tcp/segment.ts';
import type { Operation } from '../../impl/tcp/user.ts';
import { valueText, withOutput } from '../lib/picture.ts';
import { find, isOpening } from './steps.ts';
import { hostOf } from './workload.ts';

const bytesMax = 8;

/** The segments of one direction, from its last SYN on. Numbers are drawn relative to that SYN. */
function streamOf(
  { network }: World,
  { source, dest, port }: Pick<Segment, 'source' | 'dest' | 'port'>,
) {
  const all = (network.everSent as readonly Segment[]).filter(
    (one) => one.source === source && one.dest === dest && one.port === port,
  );
  const segments = all.slice(all.findLastIndex(({ type }) => type.startsWith('Syn')));
  return { segments, isn: segments[0]?.seq ?? 0 };
}

function receivedCell(
  { unread, buffer, outOfOrder }: Connection,
  number: number,
  room: number,
): Cell {
  const offset = distance(unread, number);
  if (offset < buffer.length) return { text: buffer.charAt(offset), group: 0, tone: 'solid' };
  const early = outOfOrder.get(number);
  if (early !== undefined) return { text: early, group: 2, tone: 'pending' };
  return offset < room ? { text: '', group: 0 } : { text: '' };
}

function bytesOf(world: World, source: string, sender: Connection): readonly Widget[] {
  const { peer: dest, port, acked, next, queue } = sender;
  const { segments, isn } = streamOf(world, { source, dest, port });
  const peer = hostOf(world, dest);
  const receiver = find(peer, { peer: source, port });
  if (!peer || !receiver || isOpening(sender) || segments.every(({ bytes }) => !bytes)) return [];
  const first = Math.max(1, distance(isn, acked) - bytesMax + 2);
  const numbers = Array.from({ length: bytesMax }, (_, index) => plus(isn, first + index));
  const sent = numbers.map((number): Cell => {
    const old = segments.map(({ seq, bytes }) => bytes[distance(seq, number)]).find(Boolean);
    const text = queue[distance(acked, number)] ?? old;
    if (text === undefined) return { text: '' };
    if (distance(acked, number) < 0) return { text, group: 1, tone: 'solid' };
    return { text, group: 1, tone: distance(next, number) < 0 ? 'pending' : 'faint' };
  });
  const read = world.history
    .filter(({ process, outcome }) => process === dest && outcome?.type === 'ok')
    .map(withOutput<Operation, Received | null>)
    .map((one) => (one.peer === source && one.port === port ? one.output?.bytes : ''))
    .join('');
  const received = numbers.map((number): Cell => {
    const offset = distance(receiver.unread, number);
    return offset < 0
      ? { text: read.at(offset) ?? '' }
      : receivedCell(receiver, number, peer.context.setting.bufferBytes);
  });
  const rows = [
    { label: source, first, cells: sent },
    { label: dest, first, cells: received },
  ];
  return [{ kind: 'log', title: 'Bytes by number (green: buffer, grey: read)', rows }];
}

function picture(world: World): readonly Widget[] {
  const hosts = world.protocol.nodes.map((label) => ({
    label,
    ends: [...(hostOf(world, label)?.connections.values() ?? [])],
  }));
  const rows = hosts.map(({ label, ends }) => ({
    label,
    note: ends.map(({ state }) => state).join(', ') || 'CLOSED',
    cells: ends
      .flatMap(({ queue, buffer }): Cell[] => [
        { text: valueText(queue), group: 1, tone: 'pending' },
        { text: valueText(buffer), group: 0, tone: 'solid' },
      ])
      .filter(({ text }) => text !== ''),
  }));
  const streams = hosts.flatMap(({ label, ends }) =>
    ends.flatMap((end) => bytesOf(world, label, end)),
  );
  return [
    { kind: 'nodes', title: 'Dashed: to be acknowledged. Solid: to be read.', rows },
    ...streams,
  ];
}

function messageText(segment: Segment, world: World): string {
  const { type, source, dest, port, seq, ack, window, bytes } = segment;
  if (type === 'Data')
    return `${distance(streamOf(world, segment).isn, seq)}: "${valueText(bytes)}"`;
  const { isn } = streamOf(world, { source: dest, dest: source, port });
  return type === 'Ack'
    ? `ACK ${distance(isn, ack)}, window ${window}`
    : type.replace('Ack', '-ACK').toUpperCase();
}

export const lesson: Lesson = {
  picture,
  messageText,
  contradicts(later, earlier) {
    const read = withOutput<Operation, Received | null>(later).output?.bytes ?? '';
    const write = earlier.operation as Operation;
    const sorted = (bytes: string): string => [...bytes].sort().join('');
    return write.type === 'write' && read !== write.bytes && sorted(read) === sorted(write.bytes);
  },
  operationText: (operation: Operation) =>
    operation.type === 'write' ? `write "${valueText(operation.bytes)}"` : operation.type,
  outputText: (output: Received | null) =>
    output ? `"${valueText(output.bytes)}"${output.hasEnded ? ', end' : ''}` : undefined,
};
