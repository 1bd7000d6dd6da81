/**
 * A shard's rows, as the version chains of impl/snapshot-isolation. A version's timestamp is its
 * commit timestamp.
 */
import { entriesFrom, withEntry } from '../lib/collections/sorted-map.ts';
import type { Key, Range } from '../lib/transactions/keys.ts';
import { sizeOf } from '../lib/validation/shape.ts';
import { type Chains, retained, versionAt } from '../snapshot-isolation/versions.ts';
import type { Row } from './message.ts';

export interface Versions {
  /** By `rowName`. */
  readonly chains: Chains;
  /** Snapshots before this timestamp can no longer be read. */
  readonly horizon: number;
  /** The highest timestamp of any version. */
  readonly newest: number;
}

export const noVersions: Versions = { chains: new Map(), horizon: 0, newest: 0 };

export function versionsOf(chains: Chains, horizon: number): Versions {
  let newest = 0;
  for (const chain of chains.values()) for (const { ts } of chain) newest = Math.max(newest, ts);
  return { chains, horizon, newest };
}

/** The prefix keeps rows apart from the other entries of a Raft snapshot. */
const rowName = (key: Key): string => `/${key}`;
export const isRowName = (name: string): boolean => name.startsWith('/');

/**
 * Adds a version of each row. Where a key has too many, the horizon moves up, and the versions
 * behind it are collected.
 */
export function installed(
  versions: Versions,
  { writes, timestamp }: { readonly writes: readonly Row[]; readonly timestamp: number },
  versionsMax: number,
): Versions {
  let { chains, horizon, newest } = versions;
  for (const [key, value] of writes) {
    const chain = [...(chains.get(rowName(key)) ?? []), { ts: timestamp, out: 0, value }];
    const oldestKept = chain.length > versionsMax ? chain.at(-versionsMax) : undefined;
    horizon = Math.max(horizon, oldestKept?.ts ?? 0);
    newest = Math.max(newest, timestamp);
    chains = withEntry(chains, rowName(key), retained(chain, horizon));
  }
  return { chains, horizon, newest };
}

/**
 * The rows of these ranges in the snapshot at `timestamp`. Undefined if they are larger than
 * `bytesMax`.
 */
export function rowsAt(
  { chains }: Versions,
  { reads, timestamp }: { readonly reads: readonly Range[]; readonly timestamp: number },
  bytesMax: number,
): readonly Row[] | undefined {
  const rows: Row[] = [];
  let bytes = 0;
  for (const { from, to } of reads) {
    for (const [name] of entriesFrom(chains, rowName(from))) {
      if (name >= rowName(to)) break;
      const { value } = versionAt(chains, name, timestamp);
      if (value === null) continue;
      const row: Row = [name.slice(1), value];
      bytes += sizeOf(row);
      if (bytes > bytesMax) return undefined;
      rows.push(row);
    }
  }
  return rows;
}
