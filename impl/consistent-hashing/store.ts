/** A server's entries: how they are stored, recovered and reported to clients. */

import { type LargeMap, valueAt, withValue } from '../lib/collections/large-map.ts';
import { persist, send } from '../lib/effects.ts';
import type { NodeId, Step } from '../protocol.ts';
import {
  absent,
  type Entry,
  isNewer,
  type MessageOf,
  type NamedEntry,
  type RingEffect,
  type ServerRecord,
} from './message.ts';
import { ownersOf, type Setting, type View } from './view.ts';

export interface Server {
  readonly setting: Setting;
  readonly self: NodeId;
  readonly view: View;
  readonly entries: LargeMap<Entry>;
  /** The cursor of each stream in this view: the number of pieces that the old node has sent. */
  readonly copied: ReadonlyMap<NodeId, number>;
}

export type ServerStep = Step<Server, RingEffect>;

export function withRecord(state: Server, record: ServerRecord): Server {
  switch (record.type) {
    case 'view': {
      const { view } = record;
      return { ...state, view, entries: entriesFor(state, view), copied: new Map() };
    }
    case 'stored':
      return withEntries(state, record.entries);
    case 'copied': {
      const copied = new Map(state.copied).set(record.from, record.next);
      return { ...withEntries(state, record.entries), copied };
    }
  }
}

function withEntries(state: Server, changed: readonly NamedEntry[]): Server {
  const entries = changed.reduce((all, [key, entry]) => withValue(all, key, entry), state.entries);
  return { ...state, entries };
}

const entryAt = ({ entries }: Server, key: string): Entry => valueAt(entries, key) ?? absent;

/** The entries that are newer than the server's own. */
export function newerThan(state: Server, entries: readonly NamedEntry[]): readonly NamedEntry[] {
  return entries.filter(([key, { version }]) => isNewer(version, entryAt(state, key).version));
}

/** Deletes the keys that the server does not own in the view. */
function entriesFor({ setting, self, entries }: Server, view: View): LargeMap<Entry> {
  const stays = ([key]: NamedEntry) => {
    const owners = ownersOf(setting, view, key);
    return owners.old.includes(self) || owners.new.includes(self);
  };
  return new Map([...entries].map(([at, piece]) => [at, new Map([...piece].filter(stays))]));
}

/** A snapshot of the state, for compaction. */
export function recordsOf({ view, entries, copied }: Server): readonly ServerRecord[] {
  const all = [...entries.values()].flatMap((piece) => [...piece]);
  return [
    { type: 'view', view },
    { type: 'stored', entries: all },
    ...[...copied].map(([from, next]) => ({ type: 'copied', from, next, entries: [] }) as const),
  ];
}

/** @spec ConsistentHashing!Store */
export function store(state: Server, { key, entry }: MessageOf<'Write'>): ServerStep | undefined {
  const entries = newerThan(state, [[key, entry]]);
  if (entries.length === 0) return undefined;
  const record: ServerRecord = { type: 'stored', entries };
  return { state: withRecord(state, record), effects: [persist(record)] };
}

/** @spec ConsistentHashing!Tell */
export function tell(state: Server, request: MessageOf<'Read' | 'Write'>): RingEffect {
  const { source: dest, dest: source, number, key } = request;
  const { version, value } = entryAt(state, key);
  const has = { type: 'Has', source, dest, view: state.view.version, number, version } as const;
  return send(request.type === 'Read' ? { ...has, value } : has);
}
