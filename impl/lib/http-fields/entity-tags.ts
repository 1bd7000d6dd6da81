/**
 * The comparison of entity tags (ETags) in `If-Match` and `If-None-Match` (RFC 9110, sections
 * 8.8.3.2, 13.1.1 and 13.1.2).
 */
import { listOf } from './fields.ts';

const isWeak = (tag: string): boolean => tag.startsWith('W/');

/** The members of an `If-Match` field that can match: `*` and strong tags. */
export function strongTagsOf(field: string): readonly string[] {
  return listOf(field).filter((tag) => !isWeak(tag));
}

/**
 * `If-Match`, for a resource that exists. A weak tag never matches, since different states may
 * share it.
 */
export function matchesStrongly(field: string, etag: string | undefined): boolean {
  return strongTagsOf(field).some((tag) => tag === '*' || tag === etag);
}

/** `If-None-Match`, for a resource that exists. The condition is false if this is true. */
export function matchesWeakly(field: string, etag: string | undefined): boolean {
  const opaque = (tag: string): string => (isWeak(tag) ? tag.slice(2) : tag);
  return listOf(field).some(
    (tag) => tag === '*' || (etag !== undefined && opaque(tag) === opaque(etag)),
  );
}
