/**
 * The primary server of one or more zones. Every change is durable and increments the serial. The
 * server notifies its secondaries (RFC 1996), and sends them the names that changed since their
 * serial (RFC 1995).
 */

import { entriesFrom, withEntry, without } from '../lib/collections/sorted-map.ts';
import { complete, persist, send } from '../lib/effects.ts';
import { asText } from '../lib/validation/shape.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import {
  type DnsEffect,
  isDelegation,
  type Message,
  type MessageOf,
  type Operation,
  type Owner,
  type Published,
} from './message.ts';
import { primaryOf, type Setting, serversOf } from './options.ts';
import {
  type Authoritative,
  answer,
  changedRecords,
  emptyZone,
  hostRecords,
  recordOf,
  withOwner,
  type ZoneData,
  zoneFor,
} from './zone.ts';

export interface Primary extends Authoritative {
  readonly served: ZoneData;
  /** Each name under the serial of its last change. */
  readonly changes: ReadonlyMap<number, string>;
}

type PrimaryStep = Step<Primary, DnsEffect>;

/**
 * Delegations and the host names of servers are configuration, and cannot be published.
 * @spec DnsResolution!Publish
 * @spec RecordTypes!Publish
 * @spec ZoneTransfer!Publish
 */
export function publish(state: Primary, change: Published): PrimaryStep | undefined {
  const { setting, self: source } = state;
  const { isServed, child } = zoneFor(setting, source, change.name);
  if (!isServed || child !== undefined) return undefined;
  if (isDelegation(change) || hostRecords(setting, change.name).length > 0)
    return { state, effects: [complete({ type: 'fail', reason: 'that record is configuration' })] };
  const next = withChange(state, change);
  const notifications = serversOf(setting)
    .filter((server) => server !== source && primaryOf(setting, server) === source)
    .map((dest) => send({ type: 'Notify', source, dest, serial: next.served.serial }));
  return {
    state: next,
    effects: [persist(change), complete({ type: 'ok', output: [] }), ...notifications],
  };
}

/** @spec ZoneTransfer!Transfer */
export function transfer(state: Primary, request: MessageOf<'Refresh'>): PrimaryStep {
  const { setting, self: source, served, changes } = state;
  const names: Owner[] = [];
  let { serial } = request;
  for (const [changed, name] of entriesFrom(changes, request.serial + 1)) {
    if (names.length >= setting.batchMax) break;
    names.push([name, served.names.get(name) ?? []]);
    serial = changed;
  }
  const { source: dest, number } = request;
  const isLast = serial === served.serial;
  return {
    state,
    effects: [send({ type: 'Transfer', source, dest, number, serial, names, isLast })],
  };
}

function withChange(state: Primary, change: Published): Primary {
  const { content, serial = state.served.serial + 1 } = change;
  const name = asText(change.name);
  const checked = content.type === 'alias' ? { ...content, value: asText(content.value) } : content;
  const record = recordOf(state.setting, { name, content: checked }, serial);
  const before = state.served.names.get(name) ?? [];
  const served = withOwner({ ...state.served, serial }, [name, changedRecords(before, record)]);
  const changes = withEntry(without(state.changes, before.at(-1)?.serial ?? 0), serial, name);
  return { ...state, served, changes };
}

export type AuthorityProgram = Program<
  Primary,
  Message,
  Published,
  Extract<Operation, { type: 'publish' }>,
  never,
  DnsEffect
>;

export function authorityProgram(setting: Setting): AuthorityProgram {
  const recover = (self: NodeId, records: readonly Published[]): Primary =>
    records.reduce(withChange, { setting, self, served: emptyZone, changes: new Map() });
  return {
    start: (self, records) => ({ state: recover(self, records), effects: [] }),
    // Deletions are kept: the serial is restored from them, and a secondary may not have them yet.
    compacted: (self, records) =>
      [...recover(self, records).served.names.values()]
        .flat()
        .sort((one, other) => one.serial - other.serial)
        .map(({ name, content, serial }) => ({ name, content, serial })),
    call: (state, { name, content }) => publish(state, { name, content }),
    receive(state, message) {
      if (message.type === 'Refresh') return transfer(state, message);
      return message.type === 'Question' ? answer(state, message) : undefined;
    },
  };
}
