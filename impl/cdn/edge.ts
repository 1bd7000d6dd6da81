/**
 * An edge: a cache near the clients that applies the shield's purge log. Its cursor is volatile.
 * After a restart its cache is empty, so the purges that it has acknowledged before still hold.
 */
import { invalidate, spoiled } from '../http-cache/cache.ts';
import type { Cache } from '../http-cache/cache-state.ts';
import { emptyStore } from '../http-cache/store.ts';
import { send } from '../lib/effects.ts';
import type { MessageOf } from './message.ts';
import type { CdnSettings } from './options.ts';
import { type Server, type ServerProgram, type ServerStep, serverProgram } from './server.ts';

export interface Edge extends Server {
  /**
   * The index of the last purge that was applied since the start. A repeated batch does not remove
   * pages again.
   */
  readonly applied: number;
}

/**
 * `invalidate` also marks the fills in flight, so that their responses are not stored and no later
 * request waits for them.
 * @spec PurgeLog!ApplyBatch
 */
export function applyBatch(edge: Edge, batch: MessageOf<'Purge'>): ServerStep<Edge> {
  const { source: shield, after, uris, truncated } = batch;
  const unseen = uris.slice(Math.max(0, edge.applied - after));
  const hasGap = truncated && edge.applied < after;
  const cache = hasGap ? flush(edge.cache) : unseen.reduce(invalidate, edge.cache);
  const applied = Math.max(edge.applied, after + uris.length);
  return {
    state: { ...edge, cache, applied },
    effects: [send({ type: 'PurgeAck', source: edge.self, dest: shield, upTo: applied })],
  };
}

function flush(cache: Cache): Cache {
  return { ...cache, ...emptyStore, open: spoiled(cache.open, () => true) };
}

export function edgeProgram(settings: CdnSettings): ServerProgram<Edge> {
  return serverProgram<Edge>(settings, {
    upstream: settings.shield,
    waitTicks: settings.shieldTicks,
    start: (server) => ({ state: { ...server, applied: 0 }, effects: [] }),
    receive: (edge, payload) => (payload.type === 'Purge' ? applyBatch(edge, payload) : undefined),
  });
}
