/**
 * The data of an authoritative server, and its answers (RFC 1034, section 4.3.2). It answers for
 * the names in its zones, and refers to the servers of the zones below them. Primaries and
 * secondaries share this code.
 */
import { entriesFrom, withEntry, without } from '../lib/collections/sorted-map.ts';
import { send } from '../lib/effects.ts';
import type { NodeId, Step } from '../protocol.ts';
import {
  type Content,
  type DnsEffect,
  type DnsRecord,
  isWithin,
  type MessageOf,
  type Owner,
  type Published,
  type Question,
  questionFor,
  typeOf,
} from './message.ts';
import type { Setting } from './options.ts';

/** One version of all zones of a primary. */
export interface ZoneData {
  /** The number of changes that it includes. */
  readonly serial: number;
  /** The records and deletions of each name, oldest first. */
  readonly names: ReadonlyMap<string, readonly DnsRecord[]>;
  /**
   * The names that have records, with their labels reversed, so that the names below one name are
   * adjacent.
   */
  readonly tree: ReadonlyMap<string, true>;
}

export const emptyZone: ZoneData = { serial: 0, names: new Map(), tree: new Map() };

const reversed = (name: string): string => name.split('.').reverse().join('.');

/** The zone in which the name has these records. */
export function withOwner(zone: ZoneData, [name, records]: Owner): ZoneData {
  const exists = records.some(({ content }) => !isNegative(content));
  const tree = exists
    ? withEntry(zone.tree, reversed(name), true as const)
    : without(zone.tree, reversed(name));
  return { ...zone, names: withEntry(zone.names, name, records), tree };
}

function hasNamesBelow({ hostnames }: Setting, { tree }: ZoneData, name: string): boolean {
  const prefix = `${reversed(name)}.`;
  const [next] = entriesFrom(tree, prefix);
  const isBelow = (hostname: string): boolean => hostname.endsWith(`.${name}`);
  return next?.[0].startsWith(prefix) === true || [...hostnames.values()].some(isBelow);
}

export interface Authoritative {
  readonly setting: Setting;
  readonly self: NodeId;
  /** Undefined: the server has no valid copy, and is lame. */
  readonly served: ZoneData | undefined;
}

/**
 * A CNAME comes with the records of its target, as far as this server has them.
 * @spec DnsResolution!Answer
 * @spec RecordTypes!Answer
 */
export function answer<State extends Authoritative>(
  state: State,
  query: MessageOf<'Question'>,
): Step<State, DnsEffect> {
  const { recordsMax } = state.setting;
  const records: DnsRecord[] = [];
  let name: string | undefined = query.name;
  while (name !== undefined && records.length < recordsMax) {
    const found = recordsFor(state, questionFor(name, query));
    // A resolver would cache a part of an NS set as the whole (RFC 2181, section 5).
    if (records.length + found.length > recordsMax) break;
    // A new TTL changes no serial, so a secondary's copy may still have the old one.
    records.push(...found.map((record) => recordOf(state.setting, record, record.serial)));
    name = found[0]?.content.type === 'alias' ? found[0].content.value : undefined;
  }
  const glue = records.flatMap((record) => glueFor(state.setting, record));
  const header = { ...query, type: 'Answer', source: state.self, dest: query.source } as const;
  return { state, effects: [send({ ...header, records, ...(glue.length > 0 && { glue }) })] };
}

/** The zone that the server has for a name, or the zone below it to which it must refer. */
export function zoneFor({ zones }: Setting, self: NodeId, name: string) {
  const enclosing = [...zones]
    .filter(([zone]) => isWithin(name, zone))
    .sort(([one], [other]) => one.length - other.length);
  const own = enclosing.findLastIndex(([, servers]) => servers.includes(self));
  return { isServed: own >= 0, child: enclosing[own + 1] };
}

function recordsFor(state: Authoritative, question: Question): readonly DnsRecord[] {
  const { setting, self, served } = state;
  const { isServed, child } = zoneFor(setting, self, question.name);
  if (!isServed || served === undefined) return [];
  if (child === undefined) return [recordFor(setting, served, question)];
  const [name, servers] = child;
  return servers.map((server) => {
    const hostname = setting.hostnames.get(server);
    const content: Content =
      hostname === undefined ? { type: 'server', value: server } : { type: 'NS', value: hostname };
    return recordOf(setting, { name, content }, served.serial);
  });
}

/**
 * A name with records of other types gets NODATA, never NXDOMAIN (RFC 2308, section 2.2; RFC 4074,
 * section 4.2). So does an empty non-terminal, because NXDOMAIN would deny all names below it (RFC
 * 8020).
 */
function recordFor(setting: Setting, zone: ZoneData, question: Question): DnsRecord {
  const { names, serial } = zone;
  const { name, recordType = 'A' } = question;
  const stored = [...hostRecords(setting, name), ...(names.get(name) ?? [])];
  const records = stored.filter(({ content }) => !isNegative(content));
  const found = records.find(({ content }) => (typeOf(content) ?? recordType) === recordType);
  if (found !== undefined) return found;
  if (records.length > 0 || hasNamesBelow(setting, zone, name))
    return recordOf(setting, { name, content: { type: 'nodata', value: recordType } }, serial);
  const deletion = stored.find(({ content }) => content.type === 'none');
  return deletion ?? recordOf(setting, { name, content: { type: 'none' } }, serial);
}

/** The address record of a server's host name, which comes from the configuration. */
export function hostRecords(setting: Setting, name: string): readonly DnsRecord[] {
  return [...setting.hostnames]
    .filter(([, hostname]) => hostname === name)
    .map(([value]) => recordOf(setting, { name, content: { type: 'address', value } }, 0));
}

/**
 * A server whose name is inside the delegated zone could not be found without glue (RFC 9471,
 * section 3.1).
 */
function glueFor(setting: Setting, { name: zone, content }: DnsRecord): readonly DnsRecord[] {
  if (content.type !== 'NS' || !isWithin(content.value, zone)) return [];
  return hostRecords(setting, content.value);
}

function isNegative({ type }: Content): boolean {
  return type === 'none' || type === 'nodata';
}

/**
 * A negative answer has a shorter TTL, since the record may be published at any moment (RFC 2308,
 * section 5).
 */
export function recordOf(
  setting: Setting,
  { name, content }: Published,
  serial: number,
): DnsRecord {
  return { name, content, ttl: isNegative(content) ? setting.negativeTtl : setting.ttl, serial };
}

/**
 * The records of a name after a change. A CNAME excludes all other data (RFC 2181, section 10.1).
 */
export function changedRecords(
  records: readonly DnsRecord[],
  change: DnsRecord,
): readonly DnsRecord[] {
  const type = typeOf(change.content);
  if (type === undefined) return [change];
  const remains = ({ content }: DnsRecord): boolean =>
    typeOf(content) === undefined ? isNegative(change.content) : typeOf(content) !== type;
  return [...records.filter(remains), change];
}
