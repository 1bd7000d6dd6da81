/**
 * Routing: a table that maps a method and a path to the services whose parts make up the response.
 */
import { type Refusal, refusal } from './message.ts';

export interface Route {
  readonly method: 'GET' | 'PUT' | 'DELETE' | 'POST';
  /** A segment `{name}` matches any segment that is not empty. */
  readonly path: string;
  /** Without a part of one of these services the call fails. */
  readonly required: readonly string[];
  readonly optional: readonly string[];
}

/** The first route that matches. */
export function findRoute(routes: readonly Route[], method: string, path: string): Route | Refusal {
  const segments = path.split('/');
  const atPath = routes.filter((route) => matches(route.path.split('/'), segments));
  if (atPath.length === 0) return refusal(404, 'no route has this path');
  return (
    atPath.find((route) => route.method === method) ?? refusal(405, 'the path has other methods')
  );
}

/** A parameter does not match a dot segment, which a service might resolve to another path. */
function matches(pattern: readonly string[], segments: readonly string[]): boolean {
  return (
    pattern.length === segments.length &&
    segments.every((segment, at) =>
      pattern[at]?.startsWith('{') ? !/^\.{0,2}$/.test(segment) : pattern[at] === segment,
    )
  );
}
