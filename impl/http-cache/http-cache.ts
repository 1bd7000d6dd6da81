/** HTTP caching (RFC 9111, RFC 5861), configured: browsers with caches of their own, a proxy that they share, and the origin. */

import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type CacheProgram, cacheProgram } from './cache.ts';
import { ticks, type Written } from './message.ts';
import { type OriginProgram, originProgram } from './origin.ts';
import { httpCacheShapes } from './shapes.ts';

export type HttpCacheProgram = CacheProgram | OriginProgram;

export interface HttpCacheOptions {
  readonly origin: NodeId;
  /** Without it the browsers ask the origin. */
  readonly proxy?: NodeId;
  /** Browsers, each with one user. */
  readonly clients: readonly NodeId[];
  /** So many pages a cache keeps at most. */
  readonly capacity: number;
  /** The pages that the origin has at first. */
  readonly site?: readonly Written[];
  /** Bounds for worlds that are looked at exhaustively: clocks stop there. */
  readonly secondsMax?: { readonly origin: number; readonly caches: number };
}

const forever = { origin: Number.POSITIVE_INFINITY, caches: Number.POSITIVE_INFINITY };

/** Throws RangeError where the options make no sense. */
export function httpCache(options: HttpCacheOptions): Protocol<HttpCacheProgram> {
  const { origin, proxy, clients, capacity, site = [], secondsMax = forever } = options;
  if (!Number.isSafeInteger(capacity) || capacity < 1)
    throw new RangeError('capacity must be a whole number, and at least 1');
  const setting = { capacity, secondsMax: secondsMax.caches };
  const ofOrigin = originProgram(site, secondsMax.origin);
  const ofProxy = cacheProgram({ ...setting, upstream: origin, isShared: true });
  // The proxy answers within two of its timeouts, perhaps with a stale page. A browser must still be waiting then.
  const waitTicks = proxy === undefined ? ticks.wait : 2 * ticks.wait + ticks.second;
  const ofClient = cacheProgram({
    ...setting,
    upstream: proxy ?? origin,
    isShared: false,
    waitTicks,
  });
  const protocol: Protocol<HttpCacheProgram> = {
    name: 'http-cache',
    nodes: [origin, ...(proxy === undefined ? [] : [proxy]), ...clients],
    clients,
    program(node) {
      if (node === origin) return ofOrigin;
      return node === proxy ? ofProxy : ofClient;
    },
  };
  return validated(protocol, httpCacheShapes(options));
}
