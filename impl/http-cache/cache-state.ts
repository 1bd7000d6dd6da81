/** The state of a cache: its stored responses, its requests in flight, and its clock. */
import type { NodeId, Step } from '../protocol.ts';
import type { Asker } from './answer.ts';
import type { HttpEffect, Request } from './message.ts';
import type { Store, Stored } from './store.ts';

export interface CacheSetting {
  /** The next cache, or the origin. */
  readonly upstream: NodeId;
  /** A shared cache serves several users, as a reverse proxy does. A browser's cache is private. */
  readonly isShared: boolean;
  /** The limit of stored pages, and of the variants of each. */
  readonly capacity: number;
  /** The timeout of a request to `upstream`. */
  readonly waitTicks: number;
  /** Whether a fresh response to GET also answers HEAD. */
  readonly answersHead?: boolean;
  /** A bound for exhaustive checks: the clock stops at this value. */
  readonly secondsMax: number;
}

/** A request that the cache has sent upstream. */
export interface Open {
  readonly request: Request;
  /** The cache's clock when the request was sent. */
  readonly at: number;
  /**
   * Whether the response may be stored and shared. An invalidation ends that, since the response
   * may predate the write.
   */
  readonly good: boolean;
  /**
   * The first caused the request, and the others were collapsed into it. A background revalidation
   * has none.
   */
  readonly askers: readonly Asker[];
  /** The stored response that the request revalidates. */
  readonly old: Stored | undefined;
}

export interface Cache extends Store {
  readonly setting: CacheSetting;
  readonly self: NodeId;
  /** The number of earlier starts. */
  readonly starts: number;
  /** The number of requests sent since the start. */
  readonly asked: number;
  /** The monotonic clock at the last step, in whole seconds. */
  readonly now: number;
  /** By the id of the request. */
  readonly open: ReadonlyMap<string, Open>;
}

export type CacheStep = Step<Cache, HttpEffect>;

export function ageOf({ now }: Cache, { born }: Stored): number {
  return now - born;
}
