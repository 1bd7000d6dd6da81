/**
 * The stored responses: for each URI, one for each variant that `Vary` distinguishes. Pages are
 * evicted first in, first out.
 */
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { withFields } from '../lib/http-fields/fields.ts';
import type { Request, Response } from './message.ts';
import { dateOf, type Exchange, isCacheable, matches, type Policy, varyOf } from './policy.ts';

export interface Stored extends Exchange {
  /** The earliest time, on the cache's clock, at which the response may have been generated. */
  readonly born: number;
  readonly policy: Policy;
  /** The key of its page in `queue`. */
  readonly position: number;
}

/** The variants of each URI, oldest first. */
export type Pages = ReadonlyMap<string, readonly Stored[]>;

export interface Store {
  readonly pages: Pages;
  /** The URIs of `pages` in the order of their arrival. */
  readonly queue: ReadonlyMap<number, string>;
  /** No key of `queue` is greater. */
  readonly lastPosition: number;
}

export const emptyStore: Store = { pages: new Map(), queue: new Map(), lastPosition: 0 };

export function select(pages: Pages, request: Request): Stored | undefined {
  if (!isCacheable(request)) return undefined;
  return pages.get(request.uri)?.find((stored) => matches(stored, request));
}

/**
 * Responses may be reordered. `Date` cannot order two from the same second, so the first to arrive
 * stays.
 */
function isNewer(one: Exchange, other: Exchange): boolean {
  return !(dateOf(one.response.fields) <= dateOf(other.response.fields));
}

const varyKey = ({ response }: Exchange): string => varyOf(response.fields).join();

/**
 * The response replaces the same variant, and all that have another `Vary`, unless one of them is
 * newer. There are at most `capacity` pages, and as many variants of each, because clients choose
 * the URIs and the fields.
 */
export function withResponse<State extends Store>(
  store: State,
  stored: Omit<Stored, 'position'>,
  capacity: number,
): State {
  const { uri } = stored.request;
  const known = store.pages.get(uri) ?? [];
  const others = known.filter(
    (other) => varyKey(other) === varyKey(stored) && !matches(other, stored.request),
  );
  if (!known.every((other) => others.includes(other) || isNewer(stored, other))) return store;
  const position = known[0]?.position ?? store.lastPosition + 1;
  const next = {
    ...store,
    pages: withEntry(store.pages, uri, [...others, { ...stored, position }].slice(-capacity)),
    queue: withEntry(store.queue, position, uri),
    lastPosition: Math.max(store.lastPosition, position),
  };
  return next.pages.size > capacity ? withoutOldest(next) : next;
}

export function withoutPage<State extends Store>(store: State, uri: string): State {
  const [stored] = store.pages.get(uri) ?? [];
  if (stored === undefined) return store;
  if (store.pages.size === 1) return { ...store, ...emptyStore };
  const queue = without(store.queue, stored.position);
  return { ...store, pages: without(store.pages, uri), queue };
}

export function withoutOldest<State extends Store>(store: State): State {
  const [uri] = store.queue.values();
  return uri === undefined ? store : withoutPage(store, uri);
}

/**
 * A stored response after a 304: the new fields, and the old content (RFC 9111, section 4.3.4). Its
 * age starts again.
 */
export function freshened(old: Response, { fields }: Response): Response {
  const kept = old.fields.filter(([name]) => name.toLowerCase() !== 'age');
  return { ...old, fields: withFields(kept, fields) };
}
