/**
 * A liar. It has a zone of its own, and a resolver that asks for a name there also hears of names that are none of its business. And it
 * sends answers in the name of others, in the hope that one fits a question that it has not seen.
 */

import type { Program, Protocol } from 'lockstep/model';
import type { DnsProgram } from '../../impl/dns-resolution/dns-resolution.ts';
import type { DnsEffect, DnsRecord, Message } from '../../impl/dns-resolution/message.ts';
import { send } from '../../impl/lib/effects.ts';

export const liar = 'liar';
export const liarsZone = 'evil';
/** The name that the liar is after, and its zone. */
export const victim = 'x.example';
export const victimsZone = 'example';

/** Asked for this, the liar sends the resolver back to itself. */
export const circle = 'circle.evil';

/** A guess. */
export interface Forgery {
  readonly type: 'forge';
  readonly id: string;
  readonly port: string;
  /** The source address of the answer. Default: `ns`. */
  readonly source?: string;
}

const record = (name: string, value: string): DnsRecord => ({
  name,
  content: { type: 'address', value },
  ttl: 3,
  serial: 0,
});

const server = (zone: string): DnsRecord => ({
  ...record(zone, ''),
  content: { type: 'server', value: liar },
});

/** Each lie tells how it was told. The last one is about its own zone, which is not for the liar to give away either. */
const lies: readonly DnsRecord[] = [
  record(victim, 'outside'),
  server(victimsZone),
  server(liarsZone),
];

const program: Program<null, Message, never, never, Forgery, DnsEffect> = {
  start: () => ({ state: null, effects: [] }),
  receive(state, message) {
    if (message.type !== 'Question') return undefined;
    const { id, port, name, source: dest } = message;
    const own = name === circle ? server(liarsZone) : record(name, 'evil');
    const records = [own, ...lies];
    return {
      state,
      effects: [send({ type: 'Answer', source: liar, dest, id, port, name, records })],
    };
  },
  input(state, { id, port, source = 'ns' }) {
    const records = [record(victim, 'forged')];
    const forged = { type: 'Answer', source, dest: 'resolver', name: victim } as const;
    return { state, effects: [send({ ...forged, id, port, records })] };
  },
};

/** The same protocol, in bad company. */
export function withLiar(protocol: Protocol<DnsProgram>): Protocol {
  return {
    ...protocol,
    clients: protocol.clients.filter((node) => node !== liar),
    program: (node) => (node === liar ? program : protocol.program(node)),
    validateInput: (input, node) =>
      node === liar ? undefined : protocol.validateInput?.(input, node),
  };
}
