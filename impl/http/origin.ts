/**
 * The origin server's handling of one request (RFC 9110): it checks the method, evaluates the
 * preconditions in the order of section 13.2.2, and then reads or writes. The server of this
 * protocol and the origin of impl/http-cache both run it, each on its own kind of resource. Ranges
 * (step 5) are not served by the origin.
 */
import { matchesStrongly, matchesWeakly } from '../lib/http-fields/entity-tags.ts';
import { listOf } from '../lib/http-fields/fields.ts';
import { parseDate } from '../lib/http-fields/http-date.ts';

/** A request's method, and the values of its conditional header fields. */
export interface ConditionalRequest {
  readonly method: string;
  readonly ifMatch?: string | undefined;
  readonly ifNoneMatch?: string | undefined;
  readonly ifModifiedSince?: string | undefined;
  readonly ifUnmodifiedSince?: string | undefined;
}

/** The validators of a representation, as the values of `ETag` and `Last-Modified`. */
export interface Validators {
  readonly etag?: string | undefined;
  readonly lastModified?: string | undefined;
}

/** The target resource of a request. Exactly one of its three functions is called. */
export interface TargetResource<Result> {
  readonly methods: readonly string[];
  /** The selected representation; undefined if the resource does not exist. */
  readonly current: Validators | undefined;
  /** Whether an unconditional PUT or DELETE is refused with 428 (RFC 6585, section 3). */
  readonly requiresPrecondition: boolean;
  /** Responds with the header fields of the representation. */
  read(status: number, hasContent: boolean): Result;
  /** Performs an unsafe method. */
  write(): Result;
  refuse(status: number): Result;
}

const knownMethod = /^(GET|HEAD|POST|PUT|PATCH|DELETE|CONNECT|OPTIONS|TRACE)$/;

export const isRead = (method: string): boolean => method === 'GET' || method === 'HEAD';

export function serveRequest<Result>(
  request: ConditionalRequest,
  resource: TargetResource<Result>,
): Result {
  const { method } = request;
  const { current } = resource;
  if (!resource.methods.includes(method))
    return resource.refuse(knownMethod.test(method) ? 405 : 501);
  // A request that would fail without its preconditions fails in the same way with them (section
  // 13.2.1).
  if (current === undefined && (isRead(method) || method === 'DELETE')) return resource.refuse(404);
  if (!isUnchanged(request, current)) return resource.refuse(412);
  const isKnown = current !== undefined && isKnownToClient(request, current);
  if (isRead(method))
    return isKnown ? resource.read(304, false) : resource.read(200, method === 'GET');
  if (isKnown) return resource.refuse(412);
  if (resource.requiresPrecondition && method !== 'POST' && !isConditional(request, current))
    return resource.refuse(428);
  return resource.write();
}

/**
 * The seconds from `date` to the last change. NaN if either is absent or invalid, and then the
 * condition is ignored.
 */
function secondsAfter(date: string | undefined, current: Validators | undefined): number {
  return parseDate(current?.lastModified) - parseDate(date);
}

/** Steps 1 and 2: `If-Match`, or else `If-Unmodified-Since`. */
function isUnchanged(request: ConditionalRequest, current: Validators | undefined): boolean {
  const { ifMatch, ifUnmodifiedSince } = request;
  if (ifMatch !== undefined) return current !== undefined && matchesStrongly(ifMatch, current.etag);
  return !(secondsAfter(ifUnmodifiedSince, current) > 0);
}

/**
 * Steps 3 and 4: the client names this representation in `If-None-Match`, or else in the
 * `If-Modified-Since` of a read.
 */
export function isKnownToClient(request: ConditionalRequest, current: Validators): boolean {
  const { method, ifNoneMatch, ifModifiedSince } = request;
  if (ifNoneMatch !== undefined) return matchesWeakly(ifNoneMatch, current.etag);
  return isRead(method) && secondsAfter(ifModifiedSince, current) <= 0;
}

/**
 * An empty `If-None-Match` or a date that is ignored protects nothing, so it does not make a write
 * conditional.
 */
function isConditional(request: ConditionalRequest, current: Validators | undefined): boolean {
  const { ifMatch, ifNoneMatch, ifUnmodifiedSince } = request;
  if (ifMatch !== undefined || listOf(ifNoneMatch).length > 0) return true;
  return !Number.isNaN(secondsAfter(ifUnmodifiedSince, current));
}
