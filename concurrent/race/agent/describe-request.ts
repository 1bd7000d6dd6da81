/** The name of a request's route, and the values in it that must stay out of reports. */
import type { IncomingMessage } from 'node:http';
import { unescape as decoded } from 'node:querystring';
import { enclosedSecrets, environmentSecrets, isSecretName } from '../secrets.ts';

/** What Express, Koa and Fastify know of the route. */
export interface Routed {
  readonly params?: unknown;
  readonly route?: { readonly path?: unknown };
  readonly routeOptions?: { readonly url?: unknown };
}

/** Whether a path's segment is an id, a token or an address, as opposed to a word or a version. */
export const isValue = (segment: string): boolean =>
  !/^(v\d+(\.\d+)?|[a-z]+\d|\dfa|[a-z_.:-]{0,30})$/i.test(segment) || /([A-Z].*){5}/.test(segment);

const segmentsOf = (url: string): readonly string[] => url.replace(/\/?(\?.*)?$/s, '').split('/');
/** Puts a dot around each word, so that `abc.json` contains `abc`, and `abcd` does not. */
const delimited = (text: string): string => `.${text.replace(/[:_-]/g, '.')}.`;
const patternOf = (routed: Routed): unknown => routed.routeOptions?.url ?? routed.route?.path;

/** The parameters of a pattern with their values, or none if it does not match the path's end. */
function parametersOf(pattern: unknown, segments: readonly string[]): [string, unknown][] {
  const names = typeof pattern === 'string' ? pattern.split('/').filter(Boolean) : [];
  const values = segments.slice(-names.length);
  if (!names.every((name, at) => name.startsWith(':') || name === values[at])) return [];
  return names.flatMap((name, at) =>
    name.startsWith(':') ? [[name, decoded(values[at] ?? '')]] : [],
  );
}

/**
 * The values of the route's parameters that are named like secrets. The patterns are read too,
 * because Express replaces `params` when it passes an error on.
 */
function secretParameters(url: string, routed: Routed): readonly string[] {
  return [patternOf(routed)]
    .flat()
    .flatMap((pattern) => parametersOf(pattern, segmentsOf(url)))
    .concat(Object.entries(routed.params ?? {}))
    .flatMap(([name, value]) => (isSecretName(name) ? value : []))
    .filter((value): value is string => typeof value === 'string' && value !== '');
}

/**
 * The name of a route, such as `POST /users/:id`. The framework's pattern is used as far as it
 * goes. In the rest of the path, each segment that looks like a value, or has a secret
 * parameter, becomes `:id`.
 */
export function routeOf(method: string, url: string, routed: Routed): string {
  const segments = segmentsOf(url);
  const pattern = patternOf(routed);
  const isPlain = typeof pattern === 'string' && !/[*?({]/.test(pattern);
  // The pattern of a mounted router covers only the end of the path.
  const patternSegments = isPlain ? pattern.split('/').filter(Boolean) : [];
  const prefix = segments.slice(0, Math.max(1, segments.length - patternSegments.length));
  const secrets = secretParameters(url, routed).map(delimited);
  const hasSecret = (segment: string): boolean =>
    secrets.some((secret) => delimited(segment).includes(secret));
  const named = prefix.map((segment) => (isValue(segment) || hasSecret(segment) ? ':id' : segment));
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
 * The values of the headers, fields, parameters and environment variables that are named like
 * secrets, and the values in the path.
 */
export function secretsOf(
  { headers }: IncomingMessage,
  url: string,
  body: Buffer,
  routed: Routed,
): readonly string[] {
  const text = `${url} ${body.toString('utf8', 0, 100_000)}`;
  const fields = [...text.matchAll(/(?<![\w-])([\w-]{1,60})(?:"\s*:\s*"|=)([^"&\s]+)/g)];
  return [...Object.entries(headers), ...fields.map(([, name, value]) => [name!, value] as const)]
    .filter(([name]) => isSecretName(name))
    .flatMap(([, value]) => String(value).split(/[\s;,=]+/))
    .concat(url.replace(/\?.*/s, '').split('/').filter(isValue))
    .concat(enclosedSecrets(text), secretParameters(url, routed), environmentSecrets());
}
