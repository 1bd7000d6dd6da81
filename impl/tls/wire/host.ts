/** The state of a node whose connections are sockets. */
import type { Setting } from '../connection.ts';
import type { Host } from '../host.ts';
import { ticketSeconds } from './handshake.ts';
import { recordBytesMax } from './records.ts';

/** The node names of the local and the remote end of every connection. */
export const here = 'here';
export const there = 'there';

export function hostWith(given: Pick<Host, 'credentials' | 'today'> & Partial<Setting>): Host {
  const { credentials, today, ...others } = given;
  const setting = {
    clients: [here],
    servers: [there],
    groups: ['x25519', 'secp256r1'],
    today,
    capacity: 1000,
    recordBytes: recordBytesMax,
    unreadBytes: recordBytesMax,
    // Section 5.5.
    recordsPerKey: 2 ** 24,
    ...others,
  };
  return {
    setting,
    self: here,
    count: 0,
    today,
    credentials,
    connections: new Map(),
    tickets: new Map(),
    issued: new Map(),
    ticketDays: ticketSeconds / 86_400,
  };
}
