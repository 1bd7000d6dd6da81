/**
 * The modules that a repetition is the first to load. They stay loaded, which does no harm unless
 * one has opened a file or started an interval, since both end with the race.
 */
import { createRequire } from 'node:module';
import { current, type Work } from '../work.ts';

const { cache } = createRequire(process.execPath);
/** The files that each repetition of this race has loaded. */
const loaded = new Map<Work | undefined, readonly string[]>();
const broken = new Set<string>();

export const hasLateModules = (): boolean => loaded.size > 0;

export function noteLateModule(file: string): void {
  const work = current.getStore();
  loaded.set(work, [...(loaded.get(work) ?? []), file]);
}

/** Must be called when a repetition opens a file for writing, or starts an interval. */
export function noteResource(work: Work | undefined): void {
  for (const file of loaded.get(work) ?? []) broken.add(file);
}

/** Lets the suite load such modules anew. Returns one that is not in the cache of `require`. */
export function unloadBrokenModules(): string | undefined {
  const lasting = [...broken].find((file) => !(file in cache));
  for (const file of broken) delete cache[file];
  broken.clear();
  loaded.clear();
  return lasting;
}
