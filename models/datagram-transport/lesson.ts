/** The picture of the streams: the bytes that are read, buffered, sent, or waiting for credit. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Endpoint } from '../../impl/datagram-transport/state.ts';
import { nodesWith, rowOf, valueText } from '../lib/picture.ts';

function span(text: string, from: number, length: number, tone: NonNullable<Cell['tone']>) {
  return length > 0 ? [{ text, from, to: from + length, tone }] : [];
}

function streamRows(label: string, { outgoing, incoming }: Endpoint) {
  const sending = outgoing.map(({ sent, unsent, limit }, stream) => ({
    label,
    note: `sends ${stream}, limit ${limit}`,
    spans: [
      ...span('sent', 0, sent, 'solid'),
      ...span(valueText(unsent), sent, unsent.length, 'pending'),
    ],
  }));
  const receiving = incoming.map(({ read, buffered }, stream) => ({
    label,
    note: `receives ${stream}`,
    spans: [
      ...span('read', 0, read, 'solid'),
      ...[...buffered].flatMap(([offset, data]) =>
        span(valueText(data), offset, data.length, 'pending'),
      ),
    ],
  }));
  return [...sending, ...receiving].filter(({ spans }) => spans.length > 0);
}

function picture(world: World): readonly Widget[] {
  const endpoints = nodesWith<Endpoint>(world, 'flight');
  const streams = endpoints.flatMap(({ name, state }) => streamRows(name, state));
  const flights = endpoints.map((node) => {
    const { flight, latest } = node.state;
    const cells = flight.map(
      ({ number, frame }): Cell => ({
        text: `${number} ${frame.type}`,
        group: frame.type,
        tone: 'pending',
      }),
    );
    return rowOf(node, latest.value === null ? '' : `snapshot ${valueText(latest.value)}`, cells);
  });
  return [
    { kind: 'window', title: 'Bytes of each stream', rows: streams },
    { kind: 'queue', title: 'Unacknowledged packets', rows: flights },
  ];
}

export const lesson: Lesson = { picture };
