/**
 * The picture of TLS: the keys and sequence numbers at each end of each connection, and the
 * tickets.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Connection, TrafficState } from '../../impl/tls/connection.ts';
import type { Host } from '../../impl/tls/host.ts';

type Row = Extract<Widget, { kind: 'table' }>['rows'][number];

/** Equal keys have one colour. */
function keyCell(state: TrafficState | undefined, { handshake }: Connection): Cell {
  if (state === undefined) return { text: handshake ? 'no key yet' : 'closed', tone: 'faint' };
  const { traffic, number } = state;
  const updates = traffic.split('traffic upd').length - 1;
  const early = traffic.includes('c e traffic') ? '0-RTT' : 'handshake';
  const kind = traffic.includes('ap traffic') ? `key ${updates + 1}` : early;
  return { text: `${kind} #${number}`, group: traffic, tone: handshake ? 'pending' : 'solid' };
}

function hostsIn({ nodes }: World): readonly (readonly [string, Host | undefined])[] {
  const all = [...nodes].filter(([, { state }]) => state !== null);
  return all.map(([node, { state }]) => [node, state as Host | undefined]);
}

function connectionRows([label, host]: readonly [string, Host | undefined]): readonly Row[] {
  if (host === undefined) return [{ label, note: 'down', cells: [] }];
  return [...host.connections.values()].map((connection) => ({
    label,
    note: `connection ${connection.id}`,
    cells: [
      keyCell(connection.writes, connection),
      keyCell(connection.reads, connection),
      { text: connection.arrived.slice(0, 12) },
    ],
  }));
}

function ticketRows([label, host]: readonly [string, Host | undefined]): readonly Row[] {
  const tickets = host === undefined ? [] : [...host.tickets.values(), ...host.issued.values()];
  const cells = tickets.map(({ identity }) => ({
    text: identity.replace(/^<| ticket>$/g, ''),
    group: identity,
  }));
  return cells.length === 0 ? [] : [{ label, cells }];
}

export const lesson: Lesson = {
  upperNodes: ['alice', 'bob'],
  picture: (world) => [
    {
      kind: 'table',
      title: 'Keys and sequence numbers',
      columns: ['writes', 'reads', 'unread data'],
      rows: hostsIn(world).flatMap(connectionRows),
    },
    { kind: 'queue', title: 'Unused tickets', rows: hostsIn(world).flatMap(ticketRows) },
  ],
};
