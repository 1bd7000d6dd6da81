/**
 * Chains of versions, one for each key, the oldest first. A version is known by the commit that
 * installed it; 0 is no version at all. A version also carries what is left of its writer for SSI:
 * the first commit among its out-conflicts.
 */
import type { Key, Value } from '../lib/transactions/keys.ts';

/** The place of a commit in the log, from 1 on. */
export type Timestamp = number;

export interface Version {
  readonly ts: Timestamp;
  readonly out: Timestamp;
  readonly value: Value;
}

export type Chain = readonly Version[];

/** Only keys that have a version. */
export type Chains = ReadonlyMap<Key, Chain>;

/** A version as a reader has it; its copy stays readable when vacuum takes the version. */
export interface Seen {
  readonly ts: Timestamp;
  readonly value: Value | null;
}

const nothing: Seen = { ts: 0, value: null };

export function latest(chains: Chains, key: Key): Seen {
  return seen(chains.get(key)?.at(-1));
}

/** The version that a snapshot holds. */
export function versionAt(chains: Chains, key: Key, snapshot: Timestamp): Seen {
  return seen(chains.get(key)?.findLast(({ ts }) => ts <= snapshot));
}

function seen(version: Version | undefined): Seen {
  return version === undefined ? nothing : { ts: version.ts, value: version.value };
}

/**
 * The versions of a chain that vacuum keeps if no snapshot is older than the horizon: those whose
 * successor is newer.
 */
export function retained(chain: Chain, horizon: Timestamp): Chain {
  return chain.filter((_, index) => {
    const next = chain[index + 1];
    return next === undefined || next.ts > horizon;
  });
}
