/**
 * A map that can list what has changed since any version. It keeps only the latest value of each
 * name, so its size is that of the data. Routers follow the route table with it, and a cell copies
 * a tenant's data with it while the tenant writes.
 */
import { entriesFrom, withEntry, without } from '../lib/collections/sorted-map.ts';

/** One atomic update. A null value deletes its name. */
export interface Change<T> {
  readonly version: number;
  readonly entries: readonly (readonly [name: string, value: T | null])[];
}

export interface Feed<T> {
  readonly version: number;
  /** The version that last wrote each name. */
  readonly versions: ReadonlyMap<string, number>;
  /** The changes by version, without the entries that later ones have overwritten. */
  readonly changes: ReadonlyMap<number, Change<T>['entries']>;
}

export const emptyFeed: Feed<never> = { version: 0, versions: new Map(), changes: new Map() };

export function valueAt<T>({ versions, changes }: Feed<T>, name: string): T | null {
  const entries = changes.get(versions.get(name) ?? 0);
  return entries?.find(([each]) => each === name)?.[1] ?? null;
}

function withoutName<T>(feed: Feed<T>, name: string): Feed<T> {
  const version = feed.versions.get(name);
  if (version === undefined) return feed;
  const others = (feed.changes.get(version) ?? []).filter(([each]) => each !== name);
  const changes =
    others.length > 0 ? withEntry(feed.changes, version, others) : without(feed.changes, version);
  return { ...feed, versions: without(feed.versions, name), changes };
}

/**
 * A deletion leaves a tombstone only with `isFollowed`, since only a follower in the middle of the
 * feed needs it.
 */
export function withChange<T>(
  feed: Feed<T>,
  { version, entries }: Change<T>,
  isFollowed = false,
): Feed<T> {
  const rest = entries.reduce((state, [name]) => withoutName(state, name), feed);
  const kept = entries.filter(([, value]) => isFollowed || value !== null);
  return {
    version,
    versions: kept.reduce((state, [name]) => withEntry(state, name, version), rest.versions),
    changes: kept.length > 0 ? withEntry(rest.changes, version, kept) : rest.changes,
  };
}

/** The first `countMax` changes after the version `cursor`, in order. */
export function changesAfter<T>(
  feed: Feed<T>,
  cursor: number,
  countMax = Infinity,
): readonly Change<T>[] {
  const changes: Change<T>[] = [];
  for (const [version, entries] of entriesFrom(feed.changes, cursor + 1)) {
    if (changes.length === countMax) break;
    changes.push({ version, entries });
  }
  return changes;
}
