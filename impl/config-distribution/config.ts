/** A configuration: a versioned table of texts. A published version never changes. */
import { withEntry, without } from '../lib/collections/sorted-map.ts';

export interface Config {
  readonly version: number;
  readonly entries: ReadonlyMap<string, string>;
}

/** A key with its new value. `null` deletes the key. */
export type Change = readonly [key: string, value: string | null];

/** Stands for "nothing has been published". It is never distributed. */
export const noConfig: Config = { version: 0, entries: new Map() };

/** The next version. Of several changes to one key, the last one counts. */
export function nextConfig(config: Config, changes: readonly Change[]): Config {
  let { entries } = config;
  for (const [key, value] of changes)
    entries = value === null ? without(entries, key) : withEntry(entries, key, value);
  return { version: config.version + 1, entries };
}

/**
 * Whether a proxy can run with this configuration: it fits the proxy's table, and no value is
 * blank.
 */
export function isUsable({ entries }: Config, entriesMax: number): boolean {
  return entries.size <= entriesMax && ![...entries.values()].includes('');
}
