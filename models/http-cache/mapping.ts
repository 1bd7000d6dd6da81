/**
 * The mapping to specs/http-cache/HttpCache.tla. The code has many pages and a chain of caches; the
 * specification describes one page, in the cache next to the origin.
 */
import {
  type ActionOf,
  defineSignature,
  type Effect,
  inferred,
  type MappingContext,
  stutter,
} from 'lockstep/model';
import type { Message, Request, Response } from '../../impl/http-cache/message.ts';
import { dateOf } from '../../impl/http-cache/policy.ts';
import { timerParts } from '../../impl/lib/timer-name.ts';
import { uninterrupted } from '../lib/whole-step.ts';
import { kindOf, lifetime, watched } from './pages.ts';
import {
  ageIn,
  cacheOf,
  dateIn,
  isCache,
  isStored,
  isWatched,
  isWrite,
  numberOf,
  openOf,
  originOf,
  pagesOf,
  positionOf,
  trafficIn,
  userOf,
  usersOf,
} from './projection.ts';

const spec = defineSignature({
  module: 'HttpCache',
  variables: ['pages', 'date', 'now', 'asked', 'open', 'answers', 'stored', 'told', 'passed'],
  actions: {
    ServeFresh: ['u', 'r'],
    Forward: ['u'],
    Join: ['u', 'q'],
    ServeStale: ['u', 'r'],
    Receive: ['q', 'a'],
    GiveUp: ['q'],
    Invalidate: ['v'],
    Write: ['kind'],
    Respond: ['n', 'v', 'age'],
    TickOrigin: [],
    TickCache: [],
    Evict: [],
    Crash: [],
  },
});
type Action = ActionOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const pages = pagesOf(world);
    const traffic = trafficIn(world);
    const cache = cacheOf(world);
    const passed = traffic.replies.filter(({ request, response }) => isWrite(request) && response);
    return {
      pages: pages.map((page) => ({ kind: kindOf(page), since: page.date })),
      date: dateIn(world),
      now: cache?.now ?? 0,
      asked: traffic.asked.map(({ request }) => userOf(request)),
      open: new Set([...(cache?.open ?? [])].flatMap((open) => openOf(traffic, open))),
      answers: new Set(
        traffic.answers.map(({ id, response }) => ({
          n: numberOf(traffic, id),
          version: originOf(pages, response).version,
          date: dateOf(response.fields),
          age: ageIn(response),
        })),
      ),
      stored: new Set(
        (cache?.pages.get(watched) ?? []).map(({ response, born }) => ({
          ...originOf(pages, response),
          date: dateOf(response.fields),
          born,
        })),
      ),
      told: new Map<string, unknown>(
        usersOf(world).map((user) => {
          const last = traffic.replies.findLast(
            (one) => one.user === user && !isWrite(one.request),
          );
          if (last === undefined) return [user, 'Nothing'];
          const { response } = last;
          if (response === undefined) return [user, 'Failed'];
          return [user, { ...originOf(pages, response), age: ageIn(response) }];
        }),
      ),
      passed: new Set(passed.map(({ request }) => positionOf(pages, request))),
    };
  },

  actions: {
    deliver: (context) => afterTicks(context, received(context, context.event.message as Message)),
    // A browser's own user.
    call: (context) =>
      isCache(context) ? afterTicks(context, asked(context, context.event.operation)) : stutter,
    timer(context) {
      if (context.node === 'origin') return ['TickOrigin'];
      if (!isCache(context)) return stutter;
      const [, id] = timerParts(context.event.timer);
      return afterTicks(
        context,
        closed(context, id, (q) => ['GiveUp', q]),
      );
    },
    input: (context) => afterTicks(context, evicted(context)),
    crash: (context) => (isCache(context) ? ['Crash'] : stutter),
    restart: stutter,
    // Network faults need no rule: a lost response is one that is never received.
  },
});

/** The cache first counts the seconds since its last step. */
function afterTicks(context: MappingContext, actions: readonly Action[]): readonly Action[] {
  const was = cacheOf(context.before);
  const is = cacheOf(uninterrupted(context));
  return [...Array(was && is ? is.now - was.now : 0).fill(['TickCache']), ...actions];
}

const evicted = ({ before, after }: MappingContext): readonly Action[] =>
  isStored(before) && !isStored(after) ? [['Evict']] : [];

function received(context: MappingContext, message: Message): readonly Action[] {
  const { before, node, effects } = context;
  if (message.type === 'Request') {
    if (node !== 'origin') return isCache(context) ? asked(context, message.request) : [];
    if (message.request.uri !== watched) return [];
    if (isWrite(message.request)) {
      return [['Write', kindOf(message.request)]];
    }
    return [['Respond', numberOf(trafficIn(before), message.id), pagesOf(before).length, 0]];
  }
  if (!isCache(context)) return [];
  const request = cacheOf(before)?.open.get(message.id)?.request;
  if (request === undefined) return [];
  if (isWatched(request)) return closed(context, message.id, (q) => ['Receive', q, inferred]);
  // A write counts when its success is passed on.
  const isPassedOn = effects.some(({ kind }) => kind === 'send' || kind === 'complete');
  if (isWrite(request) && request.uri === watched)
    return isPassedOn ? [['Invalidate', positionOf(pagesOf(before), request)]] : [];
  // Another page has displaced this one.
  return evicted(context);
}

/** A user's request arrives. */
function asked(context: MappingContext, operation: unknown): readonly Action[] {
  const request = operation as Request;
  if (!isWatched(request)) return [];
  return [...actionsOf(context.effects, userOf(request)), ...joinedIn(context)];
}

/**
 * An upstream request ends. That action answers the first waiting user, and the others are then
 * handled like new requests.
 */
function closed(
  context: MappingContext,
  id: string,
  end: (q: unknown) => Action,
): readonly Action[] {
  const { before, effects } = context;
  const open = cacheOf(before)?.open.get(id);
  if (open === undefined || !isWatched(open.request)) return [];
  const [q] = openOf(trafficIn(before), [id, open]);
  const ownEffects = open.askers.length > 0 ? 2 : 1;
  // The cache crashed before it replied.
  if (effects.length < ownEffects) return [];
  const withdrawn = evicted({ ...context, after: uninterrupted(context) });
  return [end(q), ...withdrawn, ...actionsOf(effects.slice(ownEffects)), ...joinedIn(context)];
}

/** The requests that the step has collapsed. */
function joinedIn({ before, after }: MappingContext): readonly Action[] {
  const known = cacheOf(before)?.open;
  return [...(cacheOf(after)?.open ?? [])].flatMap(([id, { askers }]) =>
    askers
      .slice(known?.get(id)?.askers.length ?? 1)
      .map(({ request }) => ['Join', userOf(request), inferred] as const),
  );
}

/** The actions of hits and forwarded requests. A hit with a forwarded request is a stale one. */
function actionsOf(effects: readonly Effect[], own = ''): readonly Action[] {
  const done: Action[] = [];
  for (const effect of effects) {
    const message = effect.kind === 'send' ? (effect.message as Message) : undefined;
    if (message?.type === 'Request') done.push(['Forward', userOf(message.request)]);
    const response = message?.type === 'Response' ? message.response : completed(effect);
    if (response === undefined) continue;
    const user = message?.dest ?? own;
    if (ageIn(response) < lifetime) done.push(['ServeFresh', user, inferred]);
    else {
      const last = done.at(-1);
      if (last?.[0] === 'Forward' && last[1] === user) done.pop();
      done.push(['ServeStale', user, inferred]);
    }
  }
  return done;
}

/** A browser's response to its own user. */
function completed(effect: Effect): Response | undefined {
  if (effect.kind !== 'complete' || effect.outcome.type !== 'ok') return undefined;
  return effect.outcome.output as Response;
}
