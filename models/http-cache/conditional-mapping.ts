/**
 * The mapping to ConditionalRequests.tla: the origin and all caches, for the page that gets most of
 * the generated requests.
 */
import { type ActionOf, defineSignature, type MappingContext, type World } from 'lockstep/model';
import type { Cache } from '../../impl/http-cache/cache-state.ts';
import type { Message, Request, Response } from '../../impl/http-cache/message.ts';
import type { Origin } from '../../impl/http-cache/origin.ts';
import { cached } from '../lib/cached.ts';
import { foldSent } from '../lib/fold-sent.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { outcomeIn } from '../lib/step-io.ts';
import { arrivedIn, received, sent } from './cache-properties.ts';
import { pageFor } from './origin-properties.ts';
import { dateIn, header, members } from './reference.ts';
import { settings } from './settings.ts';

const spec = defineSignature({
  module: 'ConditionalRequests',
  variables: ['page', 'copies', 'responses'],
  actions: {
    Pass: [],
    Put: ['r', 'new'],
    Delete: ['r'],
    Answer: ['r', 'status'],
    Hit: ['r', 'copy', 'status'],
    Relay: ['r', 'copy', 'status'],
    Hold: ['some'],
  },
});
type Action = ActionOf<typeof spec>;

interface Representation {
  readonly etag: string;
  readonly modified: number;
}

/** In the fixed scope, the other page that the workload writes. */
const uriIn = (world: World): string => settings.of(world)?.uris[1] ?? 'constructor';
const opaque = (tag: string): string => tag.replace('W/', '');
const noDate = -1;

function secondsIn(message: Request | Response, name: string): number {
  const seconds = dateIn(message, name);
  return Number.isNaN(seconds) ? noDate : seconds;
}

const representationOf = cached(
  (response: Response): Representation => ({
    etag: opaque(header(response, 'etag') ?? ''),
    modified: secondsIn(response, 'last-modified'),
  }),
);

/** The origin's representation for a request with these fields. */
function pageIn(world: World, fields: Request['fields'] = []): Representation | undefined {
  const origin = recoveredState<Origin>(world, 'origin');
  const page = pageFor(origin, { method: 'GET', uri: uriIn(world), fields });
  return page && representationOf(page);
}

function copiesIn(world: World): ReadonlySet<Representation> {
  const caches = [...world.nodes].filter(([name]) => name !== 'origin');
  const stored = caches.flatMap(
    ([, { state }]) => (state as Cache | undefined)?.pages.get(uriIn(world)) ?? [],
  );
  return new Set(stored.map(({ response }) => representationOf(response)));
}

function requestOf(request: Request, rename = (etag: string): string => etag): unknown {
  const tags = (name: string) =>
    new Set(
      members(request, name).map((tag) => ({
        etag: rename(opaque(tag)),
        weak: tag !== opaque(tag),
      })),
    );
  return {
    method: request.method === 'HEAD' ? 'GET' : request.method,
    ifMatch: tags('if-match'),
    ifNoneMatch: tags('if-none-match'),
    ifModifiedSince: secondsIn(request, 'if-modified-since'),
    ifUnmodifiedSince: secondsIn(request, 'if-unmodified-since'),
  };
}

function atOrigin(context: MappingContext, request: Request, response: Response): Action {
  const { before, after, effects } = context;
  if (!['GET', 'HEAD', 'PUT', 'DELETE'].includes(request.method)) return ['Pass'];
  // Each variant has its own ETag. That of the request's variant trades names with the one that the
  // specification knows.
  const [own = '', known = ''] = [pageIn(before, request.fields)?.etag, pageIn(before)?.etag];
  const r = requestOf(request, (etag) => (etag === own ? known : etag === known ? own : etag));
  if (!effects.some(({ kind }) => kind === 'persist'))
    return isAltered(request) ? ['Pass'] : ['Answer', r, response.status];
  const written = pageIn(after);
  return written === undefined ? ['Delete', r] : ['Put', r, written];
}

/** The gateway may replace the origin's status. */
const isAltered = (request: Request): boolean => header(request, 'x-gateway') !== undefined;

/** The first response of a step. A range counts as the whole page. */
function firstAction(context: MappingContext, response: Response): Action {
  const { node, before } = context;
  const upstream = received(context, 'Response');
  const cache = before.nodes.get(node)?.state as Cache;
  const { request } =
    (upstream ? cache.open.get(upstream.id)?.askers[0] : arrivedIn(context)) ?? {};
  if (request?.uri !== uriIn(before)) return ['Pass'];
  if (node === 'origin') return atOrigin(context, request, response);
  const status = response.status === 206 ? 200 : response.status;
  if (![200, 304].includes(status) || (upstream && upstream.response.status !== 200))
    return ['Pass'];
  return [upstream ? 'Relay' : 'Hit', requestOf(request), representationOf(response), status];
}

function steps(context: MappingContext): readonly Action[] {
  const outcome = outcomeIn(context);
  const responses =
    outcome?.type === 'ok'
      ? [outcome.output as Response]
      : sent(context, 'Response').map(({ response }) => response);
  return [
    ...responses.map(
      (response, at): Action => (at === 0 ? firstAction(context, response) : ['Pass']),
    ),
    ['Hold', copiesIn(context.after)],
  ];
}

const responsesSent = foldSent<number, Message>(0, (count, { type }) =>
  type === 'Response' ? count + 1 : count,
);

export const conditionalMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const page = pageIn(world);
    const completed = world.history.filter(({ outcome }) => outcome?.type === 'ok');
    return {
      page: new Set(page && [page]),
      copies: copiesIn(world),
      responses: responsesSent(world) + completed.length,
    };
  },
  actions: {
    call: steps,
    deliver: steps,
    timer: steps,
    input: steps,
    crash: ({ after }) => ['Hold', copiesIn(after)],
  },
});
