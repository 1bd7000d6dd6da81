/** What stubs are told, compared with what the authoritative servers sent. It does not look into the resolver. */
import { keyOf, type NodeId, type TimedProperty } from 'lockstep/model';
import type { DnsRecord, Message } from '../../impl/dns-resolution/message.ts';

/** The server of the deepest zone that contains the name, compared label by label. */
export function authorityOf(name: string, zones: ReadonlyMap<string, NodeId>): NodeId | undefined {
  const labels = name.split('.');
  const suffixes = [...labels.map((_, from) => labels.slice(from).join('.')), ''];
  return suffixes.map((zone) => zones.get(zone)).find((server) => server !== undefined);
}

const identityOf = ({ name, content, serial }: DnsRecord): string => keyOf([name, content, serial]);

/** The resolver counts whole seconds, so a TTL may end up to one second late. A TTL of 0 promises nothing. */
export function honestTtl(zones: ReadonlyMap<string, NodeId>, secondTicks: number): TimedProperty {
  return {
    name: 'a record comes from its authoritative server, and its TTL ends when that server said',
    observe() {
      const expiries = new Map<string, number>();
      const problemOf = (record: DnsRecord, at: number): string | undefined => {
        const expiry = expiries.get(identityOf(record));
        const told = `${keyOf(record.content)} for ${record.name}`;
        if (expiry === undefined) return `${told} is not from its authoritative server`;
        const excess = at + record.ttl * secondTicks - expiry;
        if (record.ttl === 0 || excess <= secondTicks) return undefined;
        return `${told} has a TTL of ${record.ttl} s, which ends ${Math.floor(excess)} ticks late`;
      };
      return {
        advance: () => undefined,
        step({ at, node, effects }) {
          for (const effect of effects) {
            const message = effect.kind === 'send' ? (effect.message as Message) : undefined;
            if (message?.type === 'Answer')
              for (const record of message.records)
                if (authorityOf(record.name, zones) === node)
                  expiries.set(identityOf(record), at + record.ttl * secondTicks);
            if (message?.type !== 'Resolved') continue;
            const problem = message.records.map((one) => problemOf(one, at)).find(Boolean);
            if (problem !== undefined) return problem;
          }
          return undefined;
        },
      };
    },
  };
}
