/**
 * The recursive resolver of `lockstep run dns-resolution --listen`. A name has one record. An address is served as A or
 * AAAA according to its form, and any other value as TXT.
 */
import type {
  DnsResourceRecord,
  DnsResponse,
  ListenContext,
  ListenScope,
  Protocol,
} from 'lockstep/model';
import { dnsResolution } from '../../impl/dns-resolution/dns-resolution.ts';
import { type DnsRecord, isWithin, type Operation } from '../../impl/dns-resolution/message.ts';
import { address, alias, publish } from './workload.ts';

export const zones = [
  ['', 'root'],
  ['example', 'ns'],
  ['shop', 'ns'],
  ['web', 'ns'],
] as const;

/** The nodes and sizes of a real cluster, with or without the listener. */
export const cluster = {
  resolver: 'resolver',
  stubs: ['alice', 'bob', 'carol'],
  zones: new Map<string, string>(zones),
  patience: 2,
  triesMax: 2,
  capacity: 1_000,
};

/** In seconds. */
const limits = { ttl: 30, negativeTtl: 5, staleMax: 60 };

function protocol({ clients, secret, tickMillis }: ListenContext): Protocol {
  // Timers fire up to 10 % late, and a slow clock would keep records beyond their TTL.
  const secondTicks = Math.max(1, Math.floor(900 / tickMillis));
  const stubs = [...cluster.stubs, ...clients];
  const plain = dnsResolution({ ...cluster, ...limits, stubs, secret, secondTicks });
  return {
    ...plain,
    validateOperation: (operation, node) =>
      plain.validateOperation?.(operation, node) ?? unreachableName(operation as Operation),
  };
}

/** Queries arrive in lower case, so a name that is published in another form could never be resolved. */
function unreachableName(operation: Operation): string | undefined {
  if (operation.type !== 'publish') return undefined;
  const { name, content } = operation;
  const isValid = (text: string): boolean =>
    text === '' ||
    (text.length <= 253 && text.split('.').every((label) => /^[a-z\d_-]{1,63}$/.test(label)));
  const wrong = [name, ...(content.type === 'alias' ? [content.value] : [])].find(
    (text) => !isValid(text),
  );
  return wrong && `${wrong.slice(0, 80)} is not a domain name in lower case, without a final dot`;
}

function resourceRecordsOf({ name, ttl, content }: DnsRecord): readonly DnsResourceRecord[] {
  if (content.type === 'none' || content.type === 'server') return [];
  const type = content.type === 'alias' ? 'CNAME' : typeOfAddress(content.value);
  return [{ name, ttl, type, data: content.value }];
}

function typeOfAddress(value: string): 'A' | 'AAAA' | 'TXT' {
  if (/^\d+(\.\d+){3}$/.test(value)) return 'A';
  return /^[\da-f]*:[\da-f]*:[\da-f:.]*$/i.test(value) ? 'AAAA' : 'TXT';
}

/** The SOA and NS records of the zone that contains a name. The SOA's TTL limits the caching of a denial (RFC 2308). */
function zoneRecordsOf({
  name,
  ttl,
  serial,
}: DnsRecord): readonly [soa: DnsResourceRecord, ns: DnsResourceRecord] {
  const [zone, server] = zones.findLast(([one]) => isWithin(name, one)) ?? zones[0];
  const within = (label: string): string => (zone === '' ? label : `${label}.${zone}`);
  const minimum = limits.negativeTtl;
  const timers = { refresh: 3600, retry: 600, expire: 86_400, minimum };
  const data = { mname: within(server), rname: within('hostmaster'), serial, ...timers };
  return [
    { name: zone, type: 'SOA', ttl: Math.min(ttl, minimum), data },
    { name: zone, type: 'NS', ttl: limits.ttl, data: within(server) },
  ];
}

/** `records` has the aliases in order, and then the record of their target. */
function responseOf(type: string, records: readonly DnsRecord[]): DnsResponse {
  const aliases = records.slice(0, -1).flatMap(resourceRecordsOf);
  // A query for the alias itself does not follow it (RFC 1034, section 3.6.2).
  if (aliases.length > 0 && (type === 'CNAME' || type === 'ANY'))
    return { code: 'NOERROR', answers: aliases.slice(0, 1) };
  const last = records.at(-1) as DnsRecord;
  const [soa, ns] = zoneRecordsOf(last);
  const all = [...resourceRecordsOf(last), ...(last.name === soa.name ? [soa, ns] : [])];
  const wanted = all.filter((record) => type === 'ANY' || record.type === type);
  if (wanted.length > 0) return { code: 'NOERROR', answers: [...aliases, ...wanted] };
  return { code: all.length > 0 ? 'NOERROR' : 'NXDOMAIN', answers: aliases, authorities: [soa] };
}

export const listen: ListenScope = {
  protocol,
  setup: [publish(address('192.0.2.1'), 'www.example'), publish(alias('www.example'), 'www.shop')],
  adapter: {
    type: 'dns',
    role: 'recursive',
    examples: [['www.example'], ['www.shop'], ['missing.example']],
    handle: ({ name, type }) => ({
      operation: { type: 'resolve', name } satisfies Operation,
      ok: (records: readonly DnsRecord[]) => responseOf(type, records),
    }),
  },
};
