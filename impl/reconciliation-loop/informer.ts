/**
 * An informer keeps a cache of the store in memory, from a watch. The cache always equals the store
 * at some revision, but may be arbitrarily old. After a restart it begins empty, so it may even be
 * older than before.
 */
import { sortedMap } from '../lib/collections/sorted-map.ts';
import { type Send, type SetTimer, send, setTimer } from '../lib/effects.ts';
import { forEachItem } from '../lib/steps.ts';
import type { Effect, NodeId, Step } from '../protocol.ts';
import type { Events, Listing, Watch } from './message.ts';
import { type Objects, withChange } from './objects.ts';
import type { LoopSettings } from './options.ts';

export interface Informer {
  readonly self: NodeId;
  readonly cache: Objects;
}

/**
 * A later cache, and the names that may have changed. The changes themselves are not passed on:
 * handlers are level-triggered.
 */
interface Update {
  readonly cache: Objects;
  readonly names: readonly string[];
}

export const resyncTimer = 'resync';

function watch({ api }: LoopSettings, { self, cache }: Informer): Send<Watch> {
  return send({ type: 'Watch', source: self, dest: api, after: cache.revision });
}

/**
 * Asks for missed events, at the start and periodically. Only this repairs the loss of the latest
 * event.
 */
export function renewWatch<State extends Informer>(
  settings: LoopSettings,
  state: State,
): Step<State, Send<Watch> | SetTimer> {
  return { state, effects: [watch(settings, state), setTimer(resyncTimer, settings.resyncTicks)] };
}

/**
 * Applies the events that are new. The caller has ruled out a gap.
 * @spec Reconciler!WatchEvent
 */
export function watchEvent(cache: Objects, { after, changes }: Events): Update {
  const news = changes.slice(cache.revision - after);
  return { cache: news.reduce(withChange, cache), names: news.map(({ name }) => name) };
}

/**
 * Replaces the cache. The names include those that were deleted in the meantime.
 * @spec Reconciler!Resync
 */
export function resync(cache: Objects, { revision, groups }: Listing): Update {
  const names = [...cache.groups.keys(), ...groups.map(([name]) => name)];
  return { cache: { revision, groups: sortedMap(groups) }, names };
}

/**
 * Updates the cache, and calls `handle` once for each name that may have changed. After a gap it
 * asks for the missing events.
 */
export function observe<State extends Informer, E extends Effect>(
  settings: LoopSettings,
  { state, message }: { readonly state: State; readonly message: Events | Listing },
  handle: (state: State, name: string) => Step<State, E> | undefined,
): Step<State, E | Send<Watch>> | undefined {
  const known = state.cache.revision;
  if (message.type === 'Events' && message.after > known)
    return { state, effects: [watch(settings, state)] };
  const { cache, names } =
    message.type === 'Events' ? watchEvent(state.cache, message) : resync(state.cache, message);
  if (cache.revision <= known) return undefined;
  return forEachItem({ state: { ...state, cache }, effects: [] }, new Set(names), handle);
}
