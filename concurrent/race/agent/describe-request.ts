/** The name of a request's route, and the values in it that must stay out of reports. */
import type { IncomingMessage } from 'node:http';
import { environmentSecrets, isSecretName } from '../secrets.ts';

/** What Express, Koa and Fastify know of the route. */
export interface Routed {
  readonly params?: unknown;
  readonly route?: { readonly path?: unknown };
  readonly routeOptions?: { readonly url?: unknown };
}

/** Whether a path's segment is an id, a token or an address, as opposed to a word or a version. */
export const isValue = (segment: string): boolean =>
  !/^(v\d+(\.\d+)?|[a-z]+\d|\dfa|[a-z_.:-]{0,30})$/i.test(segment) || /([A-Z].*){5}/.test(segment);

/**
 * The name of a route, such as `POST /users/:id`. The framework's pattern is used as far as it
 * goes. In the rest of the path, each segment that looks like a value becomes `:id`.
 */
export function routeOf(method: string, url: string, routed: Routed): string {
  const segments = url.replace(/\/?(\?.*)?$/s, '').split('/');
  const pattern = routed.routeOptions?.url ?? routed.route?.path;
  const isPlain = typeof pattern === 'string' && !/[*?({]/.test(pattern);
  // The pattern of a mounted router covers only the end of the path.
  const patternSegments = isPlain ? pattern.split('/').filter(Boolean) : [];
  const prefix = segments.slice(0, Math.max(1, segments.length - patternSegments.length));
  const named = prefix.map((segment) => (isValue(segment) ? ':id' : segment));
  return `${method} ${[...named, ...patternSegments].join('/') || '/'}`;
}

/**
 * The suffix of a GraphQL route: a space and the mutation's first field, or else an empty text. All
 * of GraphQL has one path, so the path alone does not tell mutations apart.
 */
export function mutationOf(body: Buffer): string {
  const mutation = /"query":\s*"(?:\s|\\n)*mutation\b[^{]*\{(?:\s|\\[nt])*(\w+)/;
  return mutation.exec(body.toString('utf8', 0, 10_000))?.[1]?.replace(/^/, ' ') ?? '';
}

/**
 * The values of the headers, fields and environment variables that are named like secrets, and the
 * values in the path.
 */
export function secretsOf(
  { headers }: IncomingMessage,
  url: string,
  body: Buffer,
): readonly string[] {
  const text = `${url} ${body.toString('utf8', 0, 100_000)}`;
  const fields = [...text.matchAll(/(?<![\w-])([\w-]{1,60})(?:"\s*:\s*"|=)([^"&\s]+)/g)];
  return [...Object.entries(headers), ...fields.map(([, name, value]) => [name!, value] as const)]
    .filter(([name]) => isSecretName(name))
    .flatMap(([, value]) => String(value).split(/[\s;,=]+/))
    .concat(url.replace(/\?.*/s, '').split('/').filter(isValue), environmentSecrets());
}
