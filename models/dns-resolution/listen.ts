/** The recursive resolver of `lockstep run dns-resolution --listen`. */
import type {
  DnsResourceRecord,
  DnsResponse,
  ListenContext,
  ListenScope,
  Protocol,
} from 'lockstep/model';
import type { Primary } from '../../impl/dns-resolution/authority.ts';
import { dnsResolution } from '../../impl/dns-resolution/dns-resolution.ts';
import {
  type Content,
  type DnsRecord,
  isWithin,
  type Operation,
  recordTypes,
} from '../../impl/dns-resolution/message.ts';
import { hostnames, zonesOf } from './setup.ts';
import { address, alias, publish } from './workload.ts';

/** The nodes and sizes of a real cluster, with or without the listener. */
export const cluster = {
  resolver: 'resolver',
  stubs: ['alice', 'bob', 'carol'],
  zones: zonesOf(['root'], ['ns', 'ns2']),
  hostnames,
  timeout: 2,
  triesMax: 2,
  capacity: 1_000,
};

/** In seconds. */
const soaTimers = { refresh: 10, retry: 2, expire: 600 };
const limits = { ttl: 30, negativeTtl: 5, staleMax: 60 };

function protocol({ clients, secret, tickMillis }: ListenContext): Protocol {
  // Timers fire up to 10 % late, and a slow clock would keep records beyond their TTL.
  const secondTicks = Math.max(1, Math.floor(900 / tickMillis));
  const stubs = [...cluster.stubs, ...clients];
  const plain = dnsResolution({ ...cluster, ...limits, ...soaTimers, stubs, secret, secondTicks });
  return {
    ...plain,
    validateOperation: (operation, node) =>
      plain.validateOperation?.(operation, node) ??
      unreachableName(operation as Operation) ??
      malformedAddress(operation as Operation),
  };
}

/**
 * Queries arrive in lower case, so a name that is published in another form could never be
 * resolved.
 */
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

function malformedAddress(operation: Operation): string | undefined {
  if (operation.type !== 'publish') return undefined;
  const { content } = operation;
  if (content.type === 'address' && !isIpv4(content.value))
    return 'an A record needs an IPv4 address';
  if (content.type === 'AAAA' && !URL.canParse(`http://[${content.value}]`))
    return 'an AAAA record needs an IPv6 address';
  return undefined;
}

const isIpv4 = (text: string): boolean =>
  /^\d{1,3}(\.\d{1,3}){3}$/.test(text) && text.split('.').every((part) => Number(part) < 256);

function resourceRecordsOf({ name, ttl, content }: DnsRecord): readonly DnsResourceRecord[] {
  if (content.type === 'alias') return [{ name, ttl, type: 'CNAME', data: content.value }];
  if (content.type === 'AAAA' || content.type === 'TXT')
    return [{ name, ttl, type: content.type, data: content.value }];
  if (content.type !== 'address') return [];
  // The address of a name server is a node of the cluster, which runs on this host.
  const data = hostnames.get(content.value) === name ? '127.0.0.1' : content.value;
  return isIpv4(data) ? [{ name, ttl, type: 'A', data }] : [];
}

/**
 * The SOA and NS records of the zone that contains a name. The SOA's TTL limits the caching of a
 * negative answer (RFC 2308).
 */
function zoneRecordsOf({
  name,
  ttl,
  serial,
}: DnsRecord): readonly [soa: DnsResourceRecord, ...ns: DnsResourceRecord[]] {
  const [zone = '', servers = []] =
    [...cluster.zones].findLast(([one]) => isWithin(name, one)) ?? [];
  const hosts = servers.map((server) => hostnames.get(server) ?? server);
  const within = (label: string): string => (zone === '' ? label : `${label}.${zone}`);
  const minimum = limits.negativeTtl;
  const timers = { ...soaTimers, minimum };
  const data = { mname: hosts[0] ?? '', rname: within('hostmaster'), serial, ...timers };
  return [
    { name: zone, type: 'SOA', ttl: Math.min(ttl, minimum), data },
    ...hosts.map((data) => ({ name: zone, type: 'NS' as const, ttl: limits.ttl, data })),
  ];
}

/** `records` has the aliases in order, and then the record of their target. */
function responseOf(type: string, records: readonly DnsRecord[]): DnsResponse {
  const aliases = records.slice(0, -1).flatMap(resourceRecordsOf);
  // A query for the alias itself does not follow it (RFC 1034, section 3.6.2).
  if (aliases.length > 0 && (type === 'CNAME' || type === 'ANY'))
    return { code: 'NOERROR', answers: aliases.slice(0, 1) };
  const last = records.at(-1) as DnsRecord;
  const [soa, ...ns] = zoneRecordsOf(last);
  const all = [...resourceRecordsOf(last), ...(last.name === soa.name ? [soa, ...ns] : [])];
  const wanted = all.filter((record) => type === 'ANY' || record.type === type);
  if (wanted.length > 0) return { code: 'NOERROR', answers: [...aliases, ...wanted] };
  const exists = last.content.type !== 'none' || last.name === soa.name;
  return { code: exists ? 'NOERROR' : 'NXDOMAIN', answers: aliases, authorities: [soa] };
}

/**
 * The name may have been published with `lockstep call`, before the folder was first used with the
 * listener.
 */
function example(name: string, content: Content) {
  return { ...publish(content, name), skipIf: ({ served }: Primary) => served.names.has(name) };
}

export const listen: ListenScope = {
  protocol,
  setup: [example('www.example', address('192.0.2.1')), example('www.shop', alias('www.example'))],
  adapter: {
    type: 'dns',
    role: 'recursive',
    examples: [['www.example'], ['www.shop'], ['missing.example']],
    // A query for another type looks up A, which shows whether the name exists.
    handle: ({ name, type }) => ({
      operation: {
        type: 'resolve',
        name,
        recordType: recordTypes.find((one) => one === type) ?? 'A',
      } satisfies Operation,
      ok: (records: readonly DnsRecord[]) => responseOf(type, records),
    }),
  },
};
