/**
 * How a cache handles a request: it serves a stored response, collapses the request into one in
 * flight, or forwards it.
 */
import { send, setTimer } from '../lib/effects.ts';
import { fieldOf, withFields } from '../lib/http-fields/fields.ts';
import { type Asker, answer } from './answer.ts';
import { ageOf, type Cache, type CacheStep } from './cache-state.ts';
import type { HttpEffect, Request } from './message.ts';
import { isCacheable, matches } from './policy.ts';
import { type Stored, select } from './store.ts';

export function serveStored(state: Cache, asker: Asker): CacheStep | undefined {
  return serveFresh(state, asker) ?? serveStale(state, asker);
}

export function serveOrAsk(state: Cache, asker: Asker): CacheStep {
  return serveStored(state, asker) ?? join(state, asker) ?? forward(state, asker);
}

/** @spec HttpCache!ServeFresh */
export function serveFresh(state: Cache, asker: Asker): CacheStep | undefined {
  const { request } = asker;
  const isHead = state.setting.answersHead && request.method === 'HEAD';
  const stored = select(state.pages, isHead ? { ...request, method: 'GET' } : request);
  if (stored === undefined) return undefined;
  if (ageOf(state, stored) >= stored.policy.lifetime) return undefined;
  return { state, effects: [serve(state, asker, stored)] };
}

/**
 * `stale-while-revalidate`: the stale response is served, and revalidated in the background unless
 * that has begun already.
 * @spec HttpCache!ServeStale
 */
export function serveStale(state: Cache, asker: Asker): CacheStep | undefined {
  const stored = select(state.pages, asker.request);
  if (stored === undefined) return undefined;
  if (ageOf(state, stored) >= stored.policy.whileRevalidate) return undefined;
  const served = serve(state, asker, stored);
  const isRevalidating = [...state.open.values()].some(
    ({ good, request }) => good && request.uri === asker.request.uri && matches(stored, request),
  );
  if (isRevalidating) return { state, effects: [served] };
  const step = ask(state, asker.request, []);
  return { state: step.state, effects: [...step.effects, served] };
}

/**
 * Request collapsing: a miss waits for the response to another user's request for the same page.
 * @spec HttpCache!Join
 */
export function join(state: Cache, asker: Asker): CacheStep | undefined {
  if (!isCacheable(asker.request)) return undefined;
  const [id, open] =
    [...state.open].find(
      ([, { good, request, askers }]) =>
        good && askers.length > 0 && request.uri === asker.request.uri,
    ) ?? [];
  if (id === undefined || open === undefined) return undefined;
  const joined = { ...open, askers: [...open.askers, asker] };
  return { state: { ...state, open: new Map(state.open).set(id, joined) }, effects: [] };
}

/** @spec HttpCache!Forward */
export function forward(state: Cache, asker: Asker): CacheStep {
  return ask(state, asker.request, [asker]);
}

/**
 * The client's preconditions and range are not forwarded: the cache needs the whole page, or a 304
 * for its own copy.
 */
const isClientOnly = (name: string) => /^(if-|range$)/i.test(name);

function ask(state: Cache, request: Request, askers: readonly Asker[]): CacheStep {
  const { self: source, setting, now } = state;
  const asked = state.asked + 1;
  const id = `${state.starts}.${asked}`;
  const good = isCacheable(request);
  const old = select(state.pages, request);
  const open = new Map(state.open).set(id, { request, at: now, good, askers, old });
  const asks = good ? { ...request, fields: conditional(request, old) } : request;
  return {
    state: { ...state, asked, open },
    effects: [
      send({ type: 'Request', source, dest: setting.upstream, id, request: asks }),
      setTimer(`wait ${id}`, setting.waitTicks),
    ],
  };
}

function conditional({ fields }: Request, old: Stored | undefined): Request['fields'] {
  const plain = fields.filter(([name]) => !isClientOnly(name));
  const conditions = validators.flatMap(([validator, condition]) => {
    const value = old && fieldOf(old.response.fields, validator);
    return value === undefined ? [] : [[condition, value] as const];
  });
  return [...plain, ...conditions];
}

/** The fields of a stored response with which it is revalidated (RFC 9111, section 4.3.1). */
const validators = [
  ['etag', 'If-None-Match'],
  ['last-modified', 'If-Modified-Since'],
] as const;

/** `stale-if-error`: the stale response that may be served in place of an error. */
export function serveIfError(state: Cache, asker: Asker): HttpEffect | undefined {
  const old = select(state.pages, asker.request);
  if (old === undefined || ageOf(state, old) >= old.policy.ifError) return undefined;
  return serve(state, asker, old);
}

function serve(state: Cache, asker: Asker, stored: Stored): HttpEffect {
  const { response } = stored;
  const fields = withFields(response.fields, [['Age', String(ageOf(state, stored))]]);
  const body = asker.request.method === 'HEAD' ? '' : response.body;
  return answer(state.self, asker, { ...response, fields, body });
}
