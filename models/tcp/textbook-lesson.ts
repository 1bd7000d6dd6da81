/** The picture of the textbook version: the bytes at both ends. */
import type { Cell, Envelope, Lesson, Widget, World } from 'lockstep/model';
import type { Call, Client, Server } from '../../impl/tcp/textbook.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

const cellsOf = (bytes: readonly string[], look: Omit<Cell, 'text'>): readonly Cell[] =>
  bytes.map((text) => ({ text, ...look }));

function picture(world: World): readonly Widget[] {
  const clients = nodesWith<Client>(world, 'clientPhase').map((node) => {
    const { clientPhase, written, queue, sndUna, sndNxt } = node.state;
    const open = [
      ...cellsOf(queue.slice(0, sndNxt - sndUna), { group: 1, tone: 'pending' }),
      ...cellsOf(queue.slice(sndNxt - sndUna), { tone: 'faint' }),
    ];
    const done = cellsOf(written.slice(0, written.length - queue.length), {
      group: 1,
      tone: 'solid',
    });
    return { row: rowOf(node, clientPhase, open), done };
  });
  const servers = nodesWith<Server>(world, 'serverPhase').map((node) => {
    const { serverPhase, buffer, delivered } = node.state;
    return {
      row: rowOf(node, serverPhase, cellsOf(buffer, { group: 0, tone: 'solid' })),
      done: cellsOf(delivered, {}),
    };
  });
  const ends = [...clients, ...servers];
  return [
    {
      kind: 'nodes',
      title: 'Dashed: to be acknowledged. Solid: to be read.',
      rows: ends.map(({ row }) => row),
    },
    {
      kind: 'log',
      title: 'The stream (green: buffer, grey: read)',
      rows: ends.map(({ row, done }) => ({ label: row.label, cells: [...done, ...row.cells] })),
    },
  ];
}

type Segment = Envelope & Partial<Record<'seq' | 'ack' | 'window' | 'byte', number | string>>;

function messageText({ type, seq, ack, window, byte }: Segment): string {
  if (type === 'Data') return `${seq}: "${byte}"`;
  if (type === 'Ack') return `ACK ${ack}, window ${window}`;
  if (type === 'SynAck') return `SYN ${seq}, ACK ${ack}`;
  return `${type.replace('Handshake', '').toUpperCase()} ${seq ?? ack}`;
}

export const lesson: Lesson = {
  picture,
  messageText,
  upperNodes: ['client'],
  operationText: (operation: Call) =>
    operation.type === 'write' ? `write "${operation.byte}"` : operation.type,
  outputText: (bytes: string | null) => (bytes === null ? 'ok' : `"${bytes}"`),
};
