/**
 * A router is shared by all cells, so it does as little as possible. It looks the tenant up in its
 * own durable copy of the route table, and never reads the operation, so a poison pill passes
 * through. It works and restarts while the controller is down.
 */
import { persist, send } from '../lib/effects.ts';
import type { Effect, NodeId, Program, Step } from '../protocol.ts';
import {
  type Change,
  changesAfter,
  emptyFeed,
  type Feed,
  valueAt,
  withChange,
} from './change-feed.ts';
import type { Message, MessageOf, Route } from './message.ts';

export interface Router {
  readonly self: NodeId;
  readonly routes: Feed<Route>;
}

type RouterStep = Step<Router, Effect<Message, Change<Route>, never>>;

/**
 * Requests take turns in the shard, and so do the attempts of one request. A retry never leaves the
 * shard.
 *  @spec Cells!Forward
 *  @spec ShuffleSharding!Forward
 */
function forward(
  router: Router,
  { request, attempt }: MessageOf<'Request'>,
): RouterStep | undefined {
  const route = valueAt(router.routes, request.operation.tenant);
  if (route === null) return undefined;
  const { shard } = route;
  const dest = shard[(request.number + attempt) % shard.length] as NodeId;
  return {
    state: router,
    effects: [send({ type: 'Forward', source: router.self, dest, request })],
  };
}

const withChanges = (routes: Feed<Route>, changes: readonly Change<Route>[]): Feed<Route> =>
  changes.reduce((feed, change) => withChange(feed, change), routes);

/** The changes begin at a version that the router has acknowledged, so there is no gap.
 *  @spec Cells!Learn */
function learn(router: Router, { source: dest, changes }: MessageOf<'Routes'>): RouterStep {
  const news = changes.filter(({ version }) => version > router.routes.version);
  const routes = withChanges(router.routes, news);
  const learned = send({ type: 'Learned', source: router.self, dest, version: routes.version });
  return { state: { ...router, routes }, effects: [...news.map(persist), learned] };
}

export const routerProgram: Program<Router, Message, Change<Route>> = {
  start: (self, records) => ({
    state: { self, routes: withChanges(emptyFeed, records) },
    effects: [],
  }),
  receive(router, message) {
    if (message.type === 'Routes') return learn(router, message);
    return message.type === 'Request' ? forward(router, message) : undefined;
  },
  compacted: (_, records) => changesAfter(withChanges(emptyFeed, records), 0),
};
