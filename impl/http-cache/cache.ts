/**
 * A cache: the same for a browser, which calls it for its user, and for a proxy, whose requests come from browsers. It holds
 * no more than memory. A crash takes all but the count of starts, which is a part of the name of each request: the answer
 * to a request from before the crash is for nobody.
 */

import { mapValues, without } from '../lib/collections/sorted-map.ts';
import { cancelTimer, persist } from '../lib/effects.ts';
import { forEachItem } from '../lib/steps.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { Program } from '../protocol.ts';
import { answer, noAnswer } from './answer.ts';
import { ageOf, type Cache, type CacheSetting, type CacheStep, type Open } from './cache-state.ts';
import {
  type HttpEffect,
  hasFailed,
  isSafe,
  type Message,
  type MessageOf,
  nextSecond,
  type Request,
  type Response,
} from './message.ts';
import { ageValueOf, endToEnd, mayStore, policyOf } from './policy.ts';
import { forward, serveIfError, serveOrAsk, serveStored } from './serve.ts';
import { keep, renewed, type Stored, select, withoutFirst } from './store.ts';

/**
 * The first asker gets the response, which was made for him. It may be in the store by now for the others, too. If not, each
 * asks for himself: a page that nobody may share would else be asked for by one after the other.
 * @spec HttpCache!Receive
 */
export function receive(
  state: Cache,
  { id, response: received }: MessageOf<'Response'>,
): CacheStep | undefined {
  const open = state.open.get(id);
  if (open === undefined) return undefined;
  const given = endToEnd(received);
  if (hasFailed(given)) return giveUp(storeError(state, open, given), id, given);
  const { request, askers, old } = open;
  const response = given.status === 304 && old ? renewed(old.response, given) : given;
  const closed = close(state, id);
  const next = isSafe(request)
    ? storeResponse(closed, open, response)
    : invalidate(closed, request.uri);
  const [first, ...others] = askers;
  const told = first ? [answer(state.self, first, response)] : [];
  const step = { state: next, effects: [stopWaiting(id), ...told] };
  return forEachItem(
    step,
    others,
    (then, asker) => serveStored(then, asker) ?? forward(then, asker),
  );
}

function close(state: Cache, id: string): Cache {
  return { ...state, open: without(state.open, id) };
}

/** Nobody knows how long the response was under way: it may be as old as the request. */
function storeResponse(state: Cache, { request, at, good }: Open, response: Response): Cache {
  const { isShared, capacity } = state.setting;
  if (!good || !mayStore(request, response, isShared)) return state;
  const born = at - ageValueOf(response.fields);
  const stored = { request, response, born, policy: policyOf(response, isShared) };
  return { ...state, pages: keep(state.pages, stored, capacity) };
}

/** A 5xx response is stored only with a lifetime of its own, and never replaces a page that may still be served. */
function storeError(state: Cache, open: Open, response: Response): Cache {
  const old = select(state.pages, open.request);
  if (old !== undefined && isUsable(state, old)) return state;
  const isFresh = policyOf(response, state.setting.isShared).lifetime > 0;
  return isFresh ? storeResponse(state, open, response) : state;
}

function isUsable(state: Cache, stored: Stored): boolean {
  const { whileRevalidate, ifError } = stored.policy;
  return ageOf(state, stored) < Math.max(whileRevalidate, ifError);
}

/** What is stored goes, and what is under way may be from before the write.
 *  @spec HttpCache!Invalidate */
export function invalidate(state: Cache, uri: string): Cache {
  const pages = without(state.pages, uri);
  const open = mapValues(state.open, (one) =>
    one.request.uri === uri ? { ...one, good: false } : one,
  );
  return { ...state, pages, open };
}

/**
 * The origin fails, or has not answered in time. Every waiting request that `stale-if-error` covers is served now. Of the rest,
 * the first fails and each other is forwarded on its own: collapsed again, the last of n would wait for n timeouts.
 * @spec HttpCache!GiveUp
 */
export function giveUp(state: Cache, id: string, failure = noAnswer): CacheStep | undefined {
  const open = state.open.get(id);
  if (open === undefined) return undefined;
  const [first, ...others] = open.askers;
  const told = first ? [serveIfError(state, first) ?? answer(state.self, first, failure)] : [];
  const step = { state: close(state, id), effects: [stopWaiting(id), ...told] };
  return forEachItem(step, others, (then, asker) => {
    const stale = serveIfError(then, asker);
    return (
      serveStored(then, asker) ?? (stale ? { state: then, effects: [stale] } : forward(then, asker))
    );
  });
}

/** @spec HttpCache!TickCache */
export function tickCache(state: Cache): CacheStep {
  const { pages, open, now, setting } = state;
  const counts =
    open.size > 0 || [...pages.values()].flat().some((stored) => isUsable(state, stored));
  const isOver = !counts || now >= setting.secondsMax;
  return { state: isOver ? state : { ...state, now: now + 1 }, effects: [nextSecond] };
}

/** @spec HttpCache!Evict */
export function evict(state: Cache): CacheStep {
  return { state: { ...state, pages: withoutFirst(state.pages) }, effects: [] };
}

function stopWaiting(id: string): HttpEffect {
  return cancelTimer(`wait ${id}`);
}

/** From outside: pages are larger than was thought, and something has to go. */
export interface MemoryIsShort {
  readonly type: 'evict';
}

export type CacheProgram = Program<Cache, Message, 'started', Request, MemoryIsShort, HttpEffect>;

export function cacheProgram(setting: CacheSetting): CacheProgram {
  const empty = { asked: 0, now: 0, pages: new Map(), open: new Map() };
  return {
    start: (self, records) => ({
      state: { setting, self, starts: records.length, ...empty },
      effects: [persist('started'), nextSecond],
    }),
    call: (state, request) => serveOrAsk(state, { node: state.self, id: '', request }),
    receive(state, message) {
      if (message.type === 'Response') return receive(state, message);
      const { source: node, id, request } = message;
      return serveOrAsk(state, { node, id, request });
    },
    timeout(state, timer) {
      const [what, id] = timerParts(timer);
      return what === 'wait' ? giveUp(state, id) : tickCache(state);
    },
    input: evict,
  };
}
