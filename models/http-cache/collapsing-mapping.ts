/**
 * The mapping to CollapsedRequests.tla: all requests that wait in the proxy. The code does not
 * record how long they have waited.
 */
import { type ActionOf, defineSignature, type MappingContext, stutter } from 'lockstep/model';
import type { Asker } from '../../impl/http-cache/answer.ts';
import type { Cache } from '../../impl/http-cache/cache-state.ts';
import { environmentStutters } from '../lib/environment-stutters.ts';
import { mayServe, received, variantFor } from './cache-properties.ts';
import { cacheOf, isCache } from './projection.ts';

const spec = defineSignature({
  module: 'CollapsedRequests',
  variables: ['fetches', 'covered', 'waited'],
  actions: {
    Forward: ['r'],
    Join: ['r', 'fetch'],
    Cover: ['requests'],
    Succeed: ['fetch'],
    Fail: ['fetch'],
    Crash: [],
  },
});
type Actions = readonly ActionOf<typeof spec>[];

interface Fetch {
  readonly first: string;
  readonly collapsed: ReadonlySet<string>;
}

const nameOf = ({ node, id }: Pick<Asker, 'node' | 'id'>): string => `${node} ${id}`;

/** By the id of the upstream request. No request waits for a background revalidation. */
function fetchesOf(cache: Cache | undefined): ReadonlyMap<string, Fetch> {
  const fetches = new Map<string, Fetch>();
  for (const [id, { askers }] of cache?.open ?? []) {
    const [first, ...others] = askers.map(nameOf);
    if (first !== undefined) fetches.set(id, { first, collapsed: new Set(others) });
  }
  return fetches;
}

function coveredBy(cache: Cache, open: Cache['open'] = cache.open): ReadonlySet<string> {
  const isCovered = ({ request }: Asker): boolean => {
    const stored = variantFor(cache, request);
    return stored !== undefined && mayServe(cache, stored);
  };
  return new Set([...open.values()].flatMap(({ askers }) => askers.filter(isCovered).map(nameOf)));
}

function arrived(request: string, cache: Cache): Actions {
  return [...fetchesOf(cache).values()].flatMap(({ first, collapsed }): Actions => {
    if (first === request) return [['Forward', request]];
    const earlier = new Set(collapsed);
    return earlier.delete(request) ? [['Join', request, { first, collapsed: earlier }]] : [];
  });
}

function steps(context: MappingContext): Actions {
  const { event } = context;
  const was = cacheOf(context.before);
  const is = cacheOf(context.after);
  if (was === is || was === undefined || is === undefined) return [];
  const request = received(context, 'Request');
  if (request !== undefined)
    return [
      ...arrived(nameOf({ node: request.source, id: request.id }), is),
      ['Cover', coveredBy(is)],
    ];
  const { id = '', response } = received(context, 'Response') ?? {};
  const ended = fetchesOf(was).get(event.type === 'timer' ? event.timer.replace('wait ', '') : id);
  // A response is stored before the requests that wait for it are served.
  const cover: Actions = [['Cover', coveredBy(is, was.open)]];
  if (ended === undefined) return cover;
  return [...cover, [response !== undefined && response.status < 500 ? 'Succeed' : 'Fail', ended]];
}

export const collapsingMapping = spec.mapping({
  strict: true,
  hidden: ['waited'],
  abstraction(world) {
    const cache = cacheOf(world);
    return {
      fetches: new Set(fetchesOf(cache).values()),
      covered: cache ? coveredBy(cache) : new Set(),
    };
  },
  actions: {
    ...environmentStutters,
    call: stutter,
    deliver: steps,
    timer: steps,
    input: steps,
    crash: (context) => (isCache(context) ? ['Crash'] : stutter),
  },
});
