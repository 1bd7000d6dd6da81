/** What a cache knows: pages, requests that are not answered yet, and how many seconds it has counted. */
import type { NodeId, Step } from '../protocol.ts';
import type { Asker } from './answer.ts';
import type { HttpEffect, Request } from './message.ts';
import type { Pages, Stored } from './store.ts';

export interface CacheSetting {
  /** The next cache, or the origin. */
  readonly upstream: NodeId;
  /** By several users. */
  readonly isShared: boolean;
  /** So many pages it keeps at most, and so many choices of each. */
  readonly capacity: number;
  /** The timeout of a request to `upstream`. Default: `ticks.wait`. */
  readonly waitTicks?: number;
  /** A bound for worlds that are looked at exhaustively: its clock stops there. */
  readonly secondsMax: number;
}

/** A request that is not answered yet. */
export interface Open {
  readonly request: Request;
  readonly at: number;
  /** The answer may be stored, and others may wait for it. Not if a write was passed on since: it may be from before. */
  readonly good: boolean;
  /** The first one has asked for it. There is none where a stale response was served at once. */
  readonly askers: readonly Asker[];
  /** What the origin is asked about: is it still good? */
  readonly old: Stored | undefined;
}

export interface Cache {
  readonly setting: CacheSetting;
  readonly self: NodeId;
  /** How often it had started before. */
  readonly starts: number;
  /** How many requests it has sent since the start. */
  readonly asked: number;
  /** In seconds. It stands still while there is nothing to count. */
  readonly now: number;
  readonly pages: Pages;
  readonly open: ReadonlyMap<string, Open>;
}

export type CacheStep = Step<Cache, HttpEffect>;

export function ageOf({ now }: Cache, { born }: Stored): number {
  return now - born;
}
