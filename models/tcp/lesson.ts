/** The picture of tcp for the study site: each connection's states, both windows of each stream, and the congestion windows. */
import type { Lesson, Widget, World } from 'lockstep/model';
import type { Connection } from '../../impl/tcp/connection.ts';
import { find, gap, isOpening } from './steps.ts';
import { hostOf } from './workload.ts';

type WindowRow = Extract<Widget, { readonly kind: 'window' }>['rows'][number];
type Span = WindowRow['spans'][number];

const span = (text: string, from: number, to: number, tone: NonNullable<Span['tone']>): Span[] =>
  to > from ? [{ text, from, to, tone }] : [];

/** The stream from `host`, with its oldest unacknowledged byte at 0. */
function streamRows(world: World, host: string, sender: Connection): readonly WindowRow[] {
  const at = (number: number): number => gap(sender.acked, number);
  const written = sender.queue.length + (sender.isFinPending ? 1 : 0);
  const peer = hostOf(world, sender.peer);
  const receiver = find(peer, { peer: host, port: sender.port });
  const sending = [
    ...span('in flight', 0, at(sender.next), 'pending'),
    ...span('unsent', at(sender.next), written, 'faint'),
  ];
  const rows = [{ label: `${host} sends`, note: `window ${at(sender.edge)}`, spans: sending }];
  // The peer may be in another connection, whose numbers are far away.
  if (!peer || !receiver || isOpening(receiver) || Math.abs(at(receiver.expected)) > written)
    return rows;
  const edge = at(receiver.unread) + peer.context.setting.bufferBytes;
  const early = [...receiver.outOfOrder.keys()].map(at);
  const [first, last] = [Math.min(edge, ...early), Math.max(-1, ...early) + 1];
  const receiving = [
    ...span('unread', at(receiver.unread), at(receiver.expected), 'solid'),
    ...span(
      early.length > 0 ? 'missing' : 'free',
      at(receiver.expected),
      first,
      early.length > 0 ? 'bad' : 'faint',
    ),
    ...span('out of order', first, last, 'pending'),
    ...span('free', Math.max(first, last), edge, 'faint'),
  ];
  return [...rows, { label: `${sender.peer} receives`, spans: receiving }];
}

export const lesson: Lesson = {
  picture(world) {
    const ends = world.protocol.nodes.flatMap((host) =>
      [...(hostOf(world, host)?.connections.values() ?? [])].map((one) => ({ host, one })),
    );
    const states = ends.map(({ host, one }) => ({
      label: host,
      note: `to ${one.peer}, port ${one.port}`,
      cells: [
        { text: one.wasReset ? 'reset' : one.state, group: one.state },
        { text: one.congestion ? `${Math.floor(one.congestion.window.cwnd)}` : '-' },
        { text: one.congestion ? `${one.congestion.duplicates}` : '-' },
      ],
    }));
    const down = world.protocol.nodes
      .filter((host) => hostOf(world, host) === undefined)
      .map((label) => ({ label, note: 'down', cells: [] }));
    const streams = ends
      .filter(({ one }) => !isOpening(one) && one.state !== 'CLOSED')
      .flatMap(({ host, one }) => streamRows(world, host, one));
    return [
      {
        kind: 'table',
        title: 'Connections',
        columns: ['state', 'cwnd', 'dup ACKs'],
        rows: [...states, ...down],
      },
      { kind: 'window', title: 'Bytes, from the oldest unacknowledged one', rows: streams },
    ];
  },
};
