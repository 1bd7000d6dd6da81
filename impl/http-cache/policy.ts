/**
 * What the fields of a request and its response allow a cache to do: RFC 9111 without the state of a cache. Lifetimes are
 * only those that the origin has named; none is guessed.
 */
import { matchesWeakly } from '../lib/http-fields/entity-tags.ts';
import {
  directivesOf,
  type Fields,
  fieldOf,
  listOf,
  secondsOf,
  withoutHopByHop,
} from '../lib/http-fields/fields.ts';
import { parseDate } from '../lib/http-fields/http-date.ts';
import type { Request, Response } from './message.ts';

/** In seconds of a response's age. */
export interface Policy {
  /** While it is younger, it is fresh. */
  readonly lifetime: number;
  /** While it is younger, it may be served as a new one is asked for, or if the origin fails. */
  readonly whileRevalidate: number;
  readonly ifError: number;
}

/** The final status codes that RFC 9110 defines. */
const knownStatus = /^(20[0-6]|30[0-578]|40\d|41[0-7]|42[126]|50[0-5])$/;

/** Of a whole response to a GET: section 3, and 3.5 for requests with Authorization. */
export function mayStore(request: Request, response: Response, isShared: boolean): boolean {
  const directives = directivesOf(response.fields);
  const allows = (...names: readonly string[]) => names.some((name) => directives.has(name));
  if (response.status === 206 || response.status === 304) return false;
  // `must-understand` limits storing to caches that know the status, and overrides `no-store` for them (section 5.2.2.3).
  if (allows('must-understand') ? !knownStatus.test(`${response.status}`) : allows('no-store'))
    return false;
  if (varyOf(response.fields).includes('*')) return false;
  if (!isShared) return true;
  if (allows('private')) return false;
  const isAuthorized = fieldOf(request.fields, 'authorization') !== undefined;
  return !isAuthorized || allows('public', 's-maxage', 'must-revalidate');
}

/** Sections 4.2.1 and 4.2.4, and RFC 5861. */
export function policyOf({ fields }: Response, isShared: boolean): Policy {
  const directives = directivesOf(fields);
  const lifetime = directives.has('no-cache') ? 0 : lifetimeOf(fields, isShared);
  const strict = [
    'no-cache',
    'must-revalidate',
    ...(isShared ? ['proxy-revalidate', 's-maxage'] : []),
  ];
  const mayBeStale = !strict.some((name) => directives.has(name));
  const until = (name: string) =>
    lifetime + (mayBeStale ? (secondsOf(directives.get(name)) ?? 0) : 0);
  return {
    lifetime,
    whileRevalidate: until('stale-while-revalidate'),
    ifError: until('stale-if-error'),
  };
}

/** A value that makes no sense means: stale. */
function lifetimeOf(fields: Fields, isShared: boolean): number {
  const directives = directivesOf(fields);
  for (const name of isShared ? ['s-maxage', 'max-age'] : ['max-age'])
    if (directives.has(name)) return secondsOf(directives.get(name)) ?? 0;
  const lifetime = parseDate(fieldOf(fields, 'expires')) - dateOf(fields);
  return lifetime > 0 ? lifetime : 0;
}

/** NaN: it has none. */
export function dateOf(fields: Fields): number {
  return parseDate(fieldOf(fields, 'date'));
}

/** The age that a response came with. Of a list the first member counts, and an invalid value is ignored (section 5.1). */
export function ageValueOf(fields: Fields): number {
  return secondsOf(listOf(fieldOf(fields, 'age'))[0]) ?? 0;
}

/** The response without the fields that concern only one connection. A cache neither stores nor forwards them (section 3.1). */
export function endToEnd(response: Response): Response {
  return { ...response, fields: withoutHopByHop(response.fields) };
}

/** The names of the request's fields that have chosen this response. */
export function varyOf(fields: Fields): readonly string[] {
  return listOf(fieldOf(fields, 'vary')?.toLowerCase());
}

/** A response, and the request that it answers. */
export interface Answered {
  readonly request: Request;
  readonly response: Response;
}

/** Sections 2 and 4.1: does it answer another request for the same page? */
export function matches({ request, response }: Answered, { method, fields }: Request): boolean {
  return (
    method === request.method &&
    varyOf(response.fields).every((name) => fieldOf(fields, name) === fieldOf(request.fields, name))
  );
}

/** RFC 9110, sections 13.1.2 and 13.1.3: the client has this response already. An ETag takes precedence over a date. */
export function isKnown(request: Request, { status, fields }: Response): boolean {
  if (status !== 200 || !['GET', 'HEAD'].includes(request.method)) return false;
  const tags = fieldOf(request.fields, 'if-none-match');
  if (tags !== undefined) return matchesWeakly(tags, fieldOf(fields, 'etag'));
  const modified = parseDate(fieldOf(fields, 'last-modified'));
  return modified <= parseDate(fieldOf(request.fields, 'if-modified-since'));
}

/** What a client that may have it already is answered. */
export function unlessKnown(request: Request, response: Response): Response {
  return isKnown(request, response) ? { ...response, status: 304, body: '' } : response;
}
