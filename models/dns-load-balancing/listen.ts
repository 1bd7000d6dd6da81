/**
 * The authoritative name server of `lockstep run dns-load-balancing --listen`, for the zone
 * `example`.
 */
import type { DnsResourceRecord, DnsResponse, ListenScope } from 'lockstep/model';
import type { Operation } from '../../impl/dns-load-balancing/client.ts';
import { settingsOf } from '../../impl/dns-load-balancing/options.ts';
import { type DnsRecord, isWithin } from '../../impl/dns-resolution/message.ts';
import { build, clusterOf } from './cluster.ts';

const zone = 'example';
const nameServer = `ns.${zone}`;

function soaOf({ ttl, serial }: DnsRecord): DnsResourceRecord {
  const timers = { refresh: 3600, retry: 600, expire: 86_400, minimum: ttl };
  const data = { mname: nameServer, rname: `hostmaster.${zone}`, serial, ...timers };
  return { name: zone, type: 'SOA', ttl, data };
}

function responseOf(type: string, records: readonly DnsRecord[]): DnsResponse {
  const first = records[0] as DnsRecord;
  const soa = soaOf(first);
  const apex: DnsResourceRecord[] = [
    soa,
    { name: zone, type: 'NS', ttl: soa.ttl, data: nameServer },
  ];
  const addresses = records.flatMap(({ name, ttl, content }): DnsResourceRecord[] =>
    content.type === 'address' ? [{ name, ttl, type: 'A', data: content.value }] : [],
  );
  // The name server is a node of the cluster, which runs on this host.
  if (first.name === nameServer)
    addresses.push({ name: nameServer, type: 'A', ttl: soa.ttl, data: '127.0.0.1' });
  const all = first.name === zone ? apex : addresses;
  const answers = all.filter((record) => type === 'ANY' || record.type === type);
  if (answers.length > 0) return { code: 'NOERROR', answers };
  return { code: all.length > 0 ? 'NOERROR' : 'NXDOMAIN', authorities: [soa] };
}

export const listen: ListenScope = {
  protocol({ clients, servers = 3, tickMillis }) {
    const cluster = clusterOf(3, servers);
    const secondTicks = Math.ceil(1000 / tickMillis);
    return build(
      settingsOf({ ...cluster, clients: [...cluster.clients, ...clients], secondTicks }),
    );
  },
  adapter: {
    type: 'dns',
    role: 'authoritative',
    examples: [['db.example'], ['+short', 'db.example']],
    handle({ name, type }) {
      if (!isWithin(name, zone)) return { code: 'REFUSED' };
      return {
        operation: { type: 'resolve', name } satisfies Operation,
        ok: (records: readonly DnsRecord[]) => responseOf(type, records),
      };
    },
  },
};
