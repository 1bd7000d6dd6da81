/**
 * The attacker, whose node is named `liar`. It serves the zone `evil`, and adds records of other
 * zones and endless delegations to its responses. It also spoofs responses of other servers,
 * guessing the ID and port of a query.
 */

import type { Program, Protocol } from 'lockstep/model';
import type { DnsProgram } from '../../impl/dns-resolution/dns-resolution.ts';
import type { Content, DnsEffect, DnsRecord, Message } from '../../impl/dns-resolution/message.ts';
import { send } from '../../impl/lib/effects.ts';

export const attacker = 'liar';
export const attackersZone = 'evil';
/** The name that the attacker wants to poison, and its zone. */
export const victim = 'x.example';
export const victimsZone = 'example';

/** The input that makes the attacker spoof a response. */
export interface Forgery {
  readonly type: 'forge';
  readonly id: string;
  readonly port: string;
  /** The source address of the response. Default: `ns`. */
  readonly source?: string;
}

const record = (name: string, content: Content): DnsRecord => ({
  name,
  content,
  ttl: 3,
  serial: 0,
});
const address = (name: string, value: string) => record(name, { type: 'address', value });
const ns = (zone: string, value: string) => record(zone, { type: 'NS', value });
const toItself = (zone: string) => record(zone, { type: 'server', value: attacker });

/** Appended to every ordinary answer. The last one renews the attacker's own delegation. */
const poison = [address(victim, 'outside'), toItself(victimsZone), toItself(attackersZone)];

/** The names whose responses are attacks of their own. */
export const traps = ['glue', 'ping', '1.deep', 'many', 'aside', 'circle'].map((x) => `${x}.evil`);

/**
 * The hosts of a cycle of `length` zones, each of which is delegated without glue to the host in
 * the next one. With an `exit`, each zone has a second server, whose address is in the referral.
 */
export function cycleOf(length: number, kind: 'closed' | 'exit' = 'closed'): readonly string[] {
  return Array.from({ length }, (_, at) => `ns.${at}.${length}.${kind}.evil`);
}

/** The referral for a name in a zone of `cycleOf`. */
function referralInCycle(name: string): readonly DnsRecord[] | undefined {
  const [zone, at, length, kind] = /(\d+)\.(\d+)\.(closed|exit)\.evil$/.exec(name) ?? [];
  if (zone === undefined) return undefined;
  const next = ns(zone, `ns.${(Number(at) + 1) % Number(length)}.${length}.${kind}.evil`);
  return kind === 'exit' ? [next, record(zone, { type: 'server', value: 'ns' })] : [next];
}

/**
 * Each name that ends with this one is delegated without glue to four such names, which fan out in
 * turn (NXNSAttack).
 */
export const fanOut = 'fan.evil';

function responseTo(name: string): { records: readonly DnsRecord[]; glue?: readonly DnsRecord[] } {
  const referral = referralInCycle(name);
  if (referral !== undefined) return { records: referral };
  if (name.endsWith(fanOut))
    return { records: [...'abcd'].map((letter) => ns(name, letter + name)) };
  if (name === 'circle.evil') return { records: [toItself(attackersZone), ...poison] };
  if (name === 'glue.evil')
    return { records: [ns(name, 'ns.example')], glue: [address('ns.example', attacker)] };
  if (name.endsWith('ping.evil')) return { records: [ns('ping.evil', 'ns.pong.evil')] };
  if (name.endsWith('pong.evil')) return { records: [ns('pong.evil', 'ns.ping.evil')] };
  if (name.endsWith('.deep.evil'))
    return { records: [ns(name, `${Number.parseInt(name, 10) + 1}.deep.evil`)] };
  if (name === 'aside.evil') return { records: [toItself('other.evil'), ns(name, 'host.evil')] };
  if (name !== 'many.evil')
    return { records: [address(name, name === 'host.evil' ? attacker : 'evil'), ...poison] };
  const hosts = Array.from({ length: 10 }, (_, index) => `${index}.many.evil`);
  return {
    records: hosts.map((host) => ns(name, host)),
    glue: hosts.map((host) => address(host, attacker)),
  };
}

const program: Program<null, Message, never, never, Forgery, DnsEffect> = {
  start: () => ({ state: null, effects: [] }),
  receive(state, query) {
    if (query.type !== 'Question') return undefined;
    const header = { ...query, type: 'Answer', source: attacker, dest: query.source } as const;
    return { state, effects: [send({ ...header, ...responseTo(query.name) })] };
  },
  input(state, { id, port, source = 'ns' }) {
    const records = [address(victim, 'forged')];
    const forged = { type: 'Answer', source, dest: 'resolver', name: victim } as const;
    return { state, effects: [send({ ...forged, id, port, records })] };
  },
};

export function withAttacker(protocol: Protocol<DnsProgram>): Protocol {
  return {
    ...protocol,
    clients: protocol.clients.filter((node) => node !== attacker),
    program: (node) => (node === attacker ? program : protocol.program(node)),
    validateInput: (input, node) =>
      node === attacker ? undefined : protocol.validateInput?.(input, node),
  };
}
