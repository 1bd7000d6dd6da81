/**
 * HTTP caching (RFC 9111, RFC 5861): browsers with private caches, a shared reverse proxy, and the
 * origin.
 */

import { setTimer } from '../lib/effects.ts';
import { type FallbackClock, withFallbackClock } from '../lib/fallback-clock.ts';
import { withOptions } from '../lib/option-classes.ts';
import { checkNonNegative } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type CacheProgram, cacheProgram, tickCache } from './cache.ts';
import type { Cache } from './cache-state.ts';
import { ticks, type Written } from './message.ts';
import { type OriginProgram, originProgram } from './origin.ts';
import { httpCacheShapes } from './shapes.ts';

export type HttpCacheProgram = CacheProgram | OriginProgram;

export interface HttpCacheOptions {
  readonly origin: NodeId;
  /** Without a proxy, the browsers send their requests to the origin. */
  readonly proxy?: NodeId;
  /** Browsers, each with one user. */
  readonly clients: readonly NodeId[];
  /** The limit of pages in a cache, and of the variants of each. */
  readonly capacity: number;
  /** The timeout of a request to the origin. Default: `ticks.wait`. */
  readonly timeoutTicks?: number;
  /** Whether the caches answer HEAD from a fresh stored page. Default: they forward it. */
  readonly answersHead?: boolean;
  /**
   * Whether the origin generates `Last-Modified`. Default: a page has only the one that its PUT
   * brought.
   */
  readonly datesPages?: boolean;
  /** The origin's initial pages. */
  readonly site?: readonly Written[];
  /** Bounds for exhaustive checks: the clocks stop at these values. */
  readonly secondsMax?: { readonly origin: number; readonly caches: number };
}

const forever = { origin: Number.POSITIVE_INFINITY, caches: Number.POSITIVE_INFINITY };

const countedSeconds = {
  ticks: ({ now }, timer) => (timer === 'second' ? now + 1 : now) * ticks.second,
  periodic: { set: setTimer('second', ticks.second), fired: tickCache },
} satisfies FallbackClock<Cache>;

const cacheOf: typeof cacheProgram = (setting) =>
  withFallbackClock(cacheProgram(setting), countedSeconds);

/** Throws RangeError, naming the option, if the options cannot work. */
export function httpCache(options: HttpCacheOptions): Protocol<HttpCacheProgram> {
  const { origin, proxy, clients, capacity, site = [], secondsMax = forever } = options;
  const { timeoutTicks = ticks.wait, answersHead = false, datesPages } = options;
  for (const [name, value] of Object.entries({ capacity, timeoutTicks }))
    if (!Number.isSafeInteger(value) || value < 1)
      throw new RangeError(`${name} must be a whole number, and at least 1`);
  checkNonNegative({
    'secondsMax.origin': secondsMax.origin,
    'secondsMax.caches': secondsMax.caches,
  });
  const setting = { capacity, answersHead, waitTicks: timeoutTicks, secondsMax: secondsMax.caches };
  const ofOrigin = originProgram(site, secondsMax.origin, datesPages);
  const ofProxy = cacheOf({ ...setting, upstream: origin, isShared: true });
  // The proxy answers within two of its timeouts, perhaps with a stale page. A browser must still
  // be waiting then.
  const waitTicks = proxy === undefined ? timeoutTicks : 2 * timeoutTicks + ticks.second;
  const ofClient = cacheOf({
    ...setting,
    upstream: proxy ?? origin,
    isShared: false,
    waitTicks,
  });
  const protocol: Protocol<HttpCacheProgram> = {
    name: 'http-cache',
    nodes: [origin, ...(proxy === undefined ? [] : [proxy]), ...clients],
    clients,
    readsClock: true,
    storesTimes: false,
    program(node) {
      if (node === origin) return ofOrigin;
      return node === proxy ? ofProxy : ofClient;
    },
  };
  const checked = validated(protocol, httpCacheShapes(options));
  return withOptions(
    checked,
    { ...options, proxy, timeoutTicks },
    {
      fixed: ['origin', 'proxy'],
      changeable: [
        'site',
        'clients',
        'capacity',
        'timeoutTicks',
        'answersHead',
        'datesPages',
        'secondsMax',
      ],
    },
  );
}
