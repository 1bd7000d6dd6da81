/** What a cache does for somebody who asks: it serves what it has, lets him wait with others, or asks the next cache. */
import { send, setTimer } from '../lib/effects.ts';
import { fieldOf, withFields } from '../lib/http-fields/fields.ts';
import { type Asker, answer } from './answer.ts';
import { ageOf, type Cache, type CacheStep } from './cache-state.ts';
import { type HttpEffect, type Request, ticks } from './message.ts';
import { matches } from './policy.ts';
import { type Stored, select } from './store.ts';

export function serveStored(state: Cache, asker: Asker): CacheStep | undefined {
  return serveFresh(state, asker) ?? serveStale(state, asker);
}

export function serveOrAsk(state: Cache, asker: Asker): CacheStep {
  return serveStored(state, asker) ?? join(state, asker) ?? forward(state, asker);
}

/** @spec HttpCache!ServeFresh */
export function serveFresh(state: Cache, asker: Asker): CacheStep | undefined {
  const stored = select(state.pages, asker.request);
  if (stored === undefined) return undefined;
  if (ageOf(state, stored) >= stored.policy.lifetime) return undefined;
  return { state, effects: [serve(state, asker, stored)] };
}

/** The user gets the old one, and a new one is asked for, unless that has been done.
 *  @spec HttpCache!ServeStale */
export function serveStale(state: Cache, asker: Asker): CacheStep | undefined {
  const stored = select(state.pages, asker.request);
  if (stored === undefined) return undefined;
  if (ageOf(state, stored) >= stored.policy.whileRevalidate) return undefined;
  const served = serve(state, asker, stored);
  const isAsked = [...state.open.values()].some(
    ({ good, request }) => good && request.uri === asker.request.uri && matches(stored, request),
  );
  if (isAsked) return { state, effects: [served] };
  const step = ask(state, asker.request, []);
  return { state: step.state, effects: [...step.effects, served] };
}

/** Somebody else has asked for the page already.
 *  @spec HttpCache!Join */
export function join(state: Cache, asker: Asker): CacheStep | undefined {
  const [id, open] =
    [...state.open].find(
      ([, { good, request, askers }]) =>
        good &&
        askers.length > 0 &&
        request.uri === asker.request.uri &&
        request.method === asker.request.method,
    ) ?? [];
  if (id === undefined || open === undefined) return undefined;
  const joined = { ...open, askers: [...open.askers, asker] };
  return { state: { ...state, open: new Map(state.open).set(id, joined) }, effects: [] };
}

/** @spec HttpCache!Forward */
export function forward(state: Cache, asker: Asker): CacheStep {
  return ask(state, asker.request, [asker]);
}

/** What the client has, or which part he wants, is his own affair: the cache wants the whole page, or to hear that it has it. */
const isOwn = (name: string) => /^(if-|range$)/i.test(name);

function ask(state: Cache, request: Request, askers: readonly Asker[]): CacheStep {
  const { self: source, setting, now } = state;
  const asked = state.asked + 1;
  const id = `${state.starts}.${asked}`;
  const good = request.method === 'GET';
  const old = select(state.pages, request);
  const open = new Map(state.open).set(id, { request, at: now, good, askers, old });
  const asks = good ? { ...request, fields: conditional(request, old) } : request;
  return {
    state: { ...state, asked, open },
    effects: [
      send({ type: 'Request', source, dest: setting.upstream, id, request: asks }),
      setTimer(`wait ${id}`, setting.waitTicks ?? ticks.wait),
    ],
  };
}

function conditional({ fields }: Request, old: Stored | undefined): Request['fields'] {
  const plain = fields.filter(([name]) => !isOwn(name));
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

export function serveIfError(state: Cache, asker: Asker): HttpEffect | undefined {
  const old = select(state.pages, asker.request);
  if (old === undefined || ageOf(state, old) >= old.policy.ifError) return undefined;
  return serve(state, asker, old);
}

function serve(state: Cache, asker: Asker, stored: Stored): HttpEffect {
  const { response } = stored;
  const fields = withFields(response.fields, [['Age', String(ageOf(state, stored))]]);
  return answer(state.self, asker, { ...response, fields });
}
