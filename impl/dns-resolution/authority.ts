/**
 * The server of one or more zones. It answers for the names in them, and for names in the zones below it says who knows. It
 * asks nobody. What was published is durable, and the number of it is the serial.
 */

import { withEntry } from '../lib/collections/sorted-map.ts';
import { complete, persist, send } from '../lib/effects.ts';
import { asText } from '../lib/validation/shape.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import {
  aliasesMax,
  type Content,
  type DnsEffect,
  type DnsRecord,
  isWithin,
  type Message,
  type MessageOf,
  type Operation,
  type Published,
  type Setting,
} from './message.ts';

export interface Authority {
  readonly setting: Setting;
  readonly self: NodeId;
  readonly serial: number;
  readonly records: ReadonlyMap<string, DnsRecord>;
}

type AuthorityStep = Step<Authority, DnsEffect>;

/** @spec DnsResolution!Publish */
export function publish(state: Authority, record: Published): AuthorityStep | undefined {
  const known = knows(state, record.name);
  if (known === undefined || known.content.type === 'server') return undefined;
  return {
    state: withRecord(state, record),
    effects: [persist(record), complete({ type: 'ok', output: [] })],
  };
}

/**
 * If the name is an alias, what it stands for comes along, as far as it is known here. No record: ask somebody else.
 * @spec DnsResolution!Answer
 */
export function answer(
  state: Authority,
  { id, port, name, source: dest }: MessageOf<'Question'>,
): AuthorityStep {
  const records: DnsRecord[] = [];
  let next: DnsRecord | undefined = knows(state, name);
  while (next !== undefined && records.length < aliasesMax) {
    records.push(next);
    next = next.content.type === 'alias' ? knows(state, next.content.value) : undefined;
  }
  const { self: source } = state;
  return { state, effects: [send({ type: 'Answer', source, dest, id, port, name, records })] };
}

/** The record of the name, or who serves the zone below in which it lies. Undefined: none of this is here. */
function knows({ setting, self, serial, records }: Authority, name: string): DnsRecord | undefined {
  const above = [...setting.zones]
    .filter(([zone]) => isWithin(name, zone))
    .sort(([one], [other]) => one.length - other.length);
  const own = above.findLastIndex(([, server]) => server === self);
  if (own < 0) return undefined;
  const [zone, server] = above[own + 1] ?? [];
  if (zone !== undefined && server !== undefined)
    return recordOf(setting, { name: zone, content: { type: 'server', value: server } }, serial);
  return records.get(name) ?? recordOf(setting, { name, content: { type: 'none' } }, serial);
}

function recordOf(setting: Setting, { name, content }: Published, serial: number): DnsRecord {
  return { name, content, ttl: lifeOf(setting, content), serial };
}

/** A denial must not be kept as long: the name may be published at any moment (RFC 2308, section 5). */
function lifeOf({ ttl, negativeTtl }: Setting, { type }: Content): number {
  return type === 'none' ? negativeTtl : ttl;
}

function withRecord(state: Authority, published: Published): Authority {
  const { name, content, serial = state.serial + 1 } = published;
  const checked = content.type === 'alias' ? { ...content, value: asText(content.value) } : content;
  const record = recordOf(state.setting, { name, content: checked }, serial);
  return { ...state, serial, records: withEntry(state.records, asText(name), record) };
}

export type AuthorityProgram = Program<
  Authority,
  Message,
  Published,
  Extract<Operation, { type: 'publish' }>,
  never,
  DnsEffect
>;

export function authorityProgram(setting: Setting): AuthorityProgram {
  const recover = (self: NodeId, records: readonly Published[]): Authority =>
    records.reduce(withRecord, { setting, self, serial: 0, records: new Map() });
  return {
    start: (self, records) => ({ state: recover(self, records), effects: [] }),
    // The last record of each name, in the order of publication, so that the zone's serial is restored too.
    compacted: (self, records) =>
      [...recover(self, records).records.values()]
        .sort((one, other) => one.serial - other.serial)
        .map(({ name, content, serial }) => ({ name, content, serial })),
    call: (state, { name, content }) => publish(state, { name, content }),
    receive: (state, message) => (message.type === 'Question' ? answer(state, message) : undefined),
  };
}
