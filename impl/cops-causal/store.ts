/**
 * The durable state of a shard: a multi-version store. It keeps every version above the global
 * checkpoint, and for each key the newest one at or below it, without its dependencies.
 */
import { type RequestTable, recordRequest } from '../lib/client/request-table.ts';
import { entriesFrom, withEntry, without } from '../lib/collections/sorted-map.ts';
import { emptyContext } from './context.ts';
import type { LastPut, LogRecord, Version, Write } from './message.ts';

export interface Store {
  /** The writes of each key by negated version, so that the newest comes first. */
  readonly versions: ReadonlyMap<string, ReadonlyMap<number, Write>>;
  /** The writes above the checkpoint, by version. */
  readonly recent: ReadonlyMap<Version, Write>;
  /** The highest version that the shard has heard of. Its next write gets a higher one. */
  readonly clock: Version;
  /** Every present and future write up to this version is in every data centre. */
  readonly checkpoint: Version;
  readonly lastPuts: RequestTable<LastPut>;
}

const emptyStore: Store = {
  versions: new Map(),
  recent: new Map(),
  clock: 0,
  checkpoint: 0,
  lastPuts: new Map(),
};

/** The newest write of the key up to a version: last-writer-wins, whatever the order of arrival. */
export function latest(store: Store, key: string, limit: Version): Write {
  for (const [, write] of entriesFrom(store.versions.get(key) ?? new Map(), -limit)) return write;
  return { key, version: 0, value: null, context: emptyContext };
}

/**
 * Asks for this very write. A newer version of its key may be concurrent, and then says nothing
 * about its dependencies.
 */
export function hasApplied(store: Store, version: Version): boolean {
  return version <= store.checkpoint || store.recent.has(version);
}

function withWrite(store: Store, write: Write): Store {
  const { key, version } = write;
  const ofKey = withEntry(store.versions.get(key) ?? new Map(), -version, write);
  return {
    ...store,
    versions: withEntry(store.versions, key, ofKey),
    recent: withEntry(store.recent, version, write),
    clock: Math.max(store.clock, version),
  };
}

/**
 * Drops the dependencies of the writes up to the checkpoint, and the versions that those writes
 * replace.
 */
function collected(store: Store, checkpoint: Version): Store {
  let { versions, recent } = store;
  for (const [version, write] of entriesFrom(store.recent, 0)) {
    if (version > checkpoint) break;
    let ofKey = versions.get(write.key) as ReadonlyMap<number, Write>;
    for (const [older] of entriesFrom(ofKey, 1 - version)) ofKey = without(ofKey, older);
    const bare = { ...write, context: { ...emptyContext, horizon: version } };
    versions = withEntry(versions, write.key, withEntry(ofKey, -version, bare));
    recent = without(recent, version);
  }
  return { ...store, versions, recent, checkpoint };
}

export function withRecord(store: Store, record: LogRecord): Store {
  if (record.type === 'clock') return { ...store, clock: record.clock };
  if (record.type === 'checkpoint') return collected(store, record.checkpoint);
  const { put } = record;
  const lastPuts = put ? recordRequest(store.lastPuts, put.client, put) : store.lastPuts;
  return { ...(record.type === 'write' ? withWrite(store, record.write) : store), lastPuts };
}

export function restore(records: readonly LogRecord[]): Store {
  return records.reduce(withRecord, emptyStore);
}

export function compacted(records: readonly LogRecord[]): readonly LogRecord[] {
  const { versions, lastPuts, clock, checkpoint } = restore(records);
  const writes = [...versions.values()].flatMap((ofKey) => [...ofKey.values()]);
  return [
    ...writes.map((write) => ({ type: 'write', write }) as const),
    ...[...lastPuts.values()].map((put) => ({ type: 'last put', put }) as const),
    { type: 'clock', clock },
    { type: 'checkpoint', checkpoint },
  ];
}
