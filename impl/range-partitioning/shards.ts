/**
 * The data of a server, and the requests that it answers. It serves the ranges that it owns by the newest map that it has heard
 * of, unless it has fenced them. It does not ask the map service first.
 */

import { type LargeMap, valueAt, withValue } from '../lib/collections/large-map.ts';
import { persist, send } from '../lib/effects.ts';
import type { Answer, Operation } from '../lib/key-value.ts';
import type { NodeId, Step } from '../protocol.ts';
import { type Backlog, withWritten } from './backlog.ts';
import {
  clientName,
  type Entry,
  keyName,
  keyOf,
  type MessageOf,
  type NamedEntry,
  type ServerRecord,
  type Setting,
  type ShardEffect,
} from './message.ts';
import { concerns, type Range, rangeAt, rangeOf, type ShardMap } from './shard-map.ts';

export interface Server {
  readonly setting: Setting;
  readonly self: NodeId;
  readonly map: ShardMap;
  /** The epochs of ranges that it has closed for ever. */
  readonly fenced: ReadonlySet<number>;
  readonly entries: LargeMap<Entry>;
  /**
   * By the epoch of a range that moves away: the entries that the next owner may lack, each with the version that it needs. After
   * a crash that is all of them. A client can have a newer version by now, from a write to another range. The move does not wait
   * for that.
   */
  readonly unsent: ReadonlyMap<number, Backlog>;
}

export type ServerStep = Step<Server, ShardEffect>;

/** What a record changes, when it is written and when it is read again after a crash. */
export function withRecord(state: Server, record: ServerRecord): Server {
  switch (record.type) {
    case 'map': {
      const { map } = record;
      const fenced = new Set([...state.fenced].filter((epoch) => rangeOf(map, epoch)));
      return { ...state, map, fenced, entries: entriesFor(state, map) };
    }
    case 'fenced':
      return { ...state, fenced: new Set([...state.fenced, record.epoch]) };
    case 'stored':
      return { ...state, entries: record.entries.reduce(withEntry, state.entries) };
  }
}

function withEntry(entries: LargeMap<Entry>, [name, entry]: NamedEntry): LargeMap<Entry> {
  return withValue(entries, name, entry);
}

/** Without the keys that the server neither owns nor gets. The client table stays: it is true for all ranges. */
function entriesFor({ entries, self }: Server, map: ShardMap): LargeMap<Entry> {
  const stays = ([name]: NamedEntry) => {
    const key = keyOf(name);
    return key === undefined || concerns(rangeAt(map, key), self);
  };
  return new Map([...entries].map(([at, piece]) => [at, new Map([...piece].filter(stays))]));
}

/** By the newest map that the server has heard of, and by the one that the client has used. */
export function serves({ self, fenced }: Server, range: Range, epoch: number): boolean {
  return range.owner === self && range.epoch === epoch && !fenced.has(epoch);
}

/** Requests that change nothing: a get, and the retry of a write. */
export function read(state: Server, request: MessageOf<'Request'>): ServerStep | undefined {
  const { source, number, epoch, operation } = request;
  if (!serves(state, rangeAt(state.map, operation.key), epoch)) return undefined;
  const last = valueAt(state.entries, clientName(source));
  if (last?.version === number) return { state, effects: [answer(request, last.value)] };
  if (operation.type !== 'get') return undefined;
  return { state, effects: [answer(request, currentOf(state, operation.key))] };
}

/**
 * The version of a key counts its writes. What the client is answered is kept with it, and moves with it.
 * @spec RangeMove!Write
 */
export function write(state: Server, request: MessageOf<'Request'>): ServerStep | undefined {
  const { source, number, epoch, operation } = request;
  if (operation.type === 'get') return undefined;
  if (!serves(state, rangeAt(state.map, operation.key), epoch)) return undefined;
  if (number <= versionOf(state, clientName(source))) return undefined;
  const name = keyName(operation.key);
  const { value, told } = outcomeOf(operation, currentOf(state, operation.key));
  const entries: readonly NamedEntry[] = [
    [name, { version: versionOf(state, name) + 1, value }],
    [clientName(source), { version: number, value: told }],
  ];
  const record: ServerRecord = { type: 'stored', entries };
  const next = withRecord(state, record);
  return {
    state: { ...next, unsent: withUnsent(state, epoch, entries) },
    effects: [persist(record), answer(request, told)],
  };
}

/**
 * A compare-and-set that fails writes the value that is there. Were it forgotten, a late copy of the request could still
 * succeed.
 */
function outcomeOf(operation: Exclude<Operation, { type: 'get' }>, current: Answer) {
  if (operation.type === 'put') return { value: operation.value, told: null };
  return operation.from === current
    ? { value: operation.to, told: true }
    : { value: current, told: false };
}

/** If the range moves away, its next owner needs this write too. */
function withUnsent({ unsent }: Server, epoch: number, entries: readonly NamedEntry[]) {
  const others = unsent.get(epoch);
  if (others === undefined) return unsent;
  const versions = entries.map(([name, { version }]) => [name, version] as const);
  return new Map(unsent).set(epoch, withWritten(others, versions));
}

export function versionOf({ entries }: Server, name: string): number {
  return valueAt(entries, name)?.version ?? 0;
}

function currentOf({ entries }: Server, key: string): Answer {
  return valueAt(entries, keyName(key))?.value ?? null;
}

function answer(
  { source: dest, dest: source, number }: MessageOf<'Request'>,
  given: Answer,
): ShardEffect {
  return send({ type: 'Answer', source, dest, number, answer: given });
}
