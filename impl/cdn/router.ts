/**
 * Distance-vector routing that never forms a loop, with the feasibility condition of DUAL and the
 * sequence numbers of Babel (RFC 8966, sections 2.4 to 2.6). A node changes its next hop only to a
 * neighbour that is closer to the target than the node itself has ever been under this sequence
 * number. If no such neighbour is left, it requests a new sequence number.
 */
import { mapValues, withEntry, without } from '../lib/collections/sorted-map.ts';
import { persist } from '../lib/effects.ts';
import type { NodeId, Step } from '../protocol.ts';
import { type RecordOf, type ServerEffect, type Update, unreachable } from './message.ts';

export interface Route {
  readonly next: NodeId | null;
  readonly distance: number;
  /**
   * Durable, like `feasible`: neighbours may still route through this node after it has restarted.
   */
  readonly seq: number;
  /** The feasible distance: the smallest distance that this node has had under `seq`. */
  readonly feasible: number;
  readonly requested: number;
}

export interface Router {
  readonly self: NodeId;
  readonly hysteresisTicks: number;
  /** The cost of each link that is up. */
  readonly costs: ReadonlyMap<NodeId, number>;
  /** By target. The node's own entry has the distance 0. */
  readonly routes: ReadonlyMap<NodeId, Route>;
}

const noRoute = { next: null, distance: unreachable } as const;

export function startRouter(
  own: Pick<Router, 'self' | 'hysteresisTicks'>,
  targets: readonly NodeId[],
  records: readonly RecordOf<'feasible'>[],
): Router {
  const routeTo = (target: NodeId): Route => {
    if (target === own.self) return ownRoute(0);
    const { seq = 0, feasible = unreachable } =
      records.findLast((record) => record.target === target) ?? {};
    return { ...noRoute, seq, feasible, requested: seq };
  };
  const routes = new Map(targets.map((target) => [target, routeTo(target)]));
  return { ...own, costs: new Map(), routes };
}

function ownRoute(seq: number): Route {
  return { next: null, distance: 0, seq, feasible: 0, requested: seq };
}

/** Without a route, a message takes the direct Internet path. That cannot loop, and may work. */
export function nextHop({ routes }: Router, target: NodeId): NodeId {
  return routes.get(target)?.next ?? target;
}

/** @spec OverlayRouting!Advertise */
export function advertise({ routes }: Router): readonly Update[] {
  return [...routes].map(([target, { seq, distance, requested }]) => ({
    target,
    seq,
    distance,
    requested,
  }));
}

/**
 * Distances follow the new cost with the neighbour's next update.
 * @spec OverlayRouting!Measure
 */
export function measure(router: Router, neighbour: NodeId, cost: number): Router {
  return { ...router, costs: withEntry(router.costs, neighbour, cost) };
}

/** @spec OverlayRouting!LinkDown */
export function linkDown(router: Router, neighbour: NodeId): Router {
  const routes = mapValues(router.routes, (route) => withdrawn(route, neighbour));
  return { ...router, costs: without(router.costs, neighbour), routes };
}

function withdrawn(route: Route, neighbour: NodeId): Route {
  return route.next === neighbour ? { ...route, ...noRoute } : route;
}

/** @spec OverlayRouting!ReceiveUpdate */
export function receiveUpdate(
  router: Router,
  neighbour: NodeId,
  update: Update,
): Step<Router, ServerEffect> | undefined {
  const { target } = update;
  const old = router.routes.get(target);
  if (old === undefined) return undefined;
  const requested = Math.max(old.requested, update.requested);
  const state = (route: Route): Router => ({
    ...router,
    routes: withEntry(router.routes, target, route),
  });
  if (target === router.self) return { state: state(ownRoute(requested)), effects: [] };
  const route = selected(router, { ...old, requested }, { ...update, neighbour });
  const { seq, feasible } = route;
  const isSame = seq === old.seq && feasible === old.feasible;
  const effects = isSame ? [] : [persist({ type: 'feasible', target, seq, feasible })];
  return { state: state(route), effects };
}

function selected(
  { costs, hysteresisTicks }: Router,
  route: Route,
  offer: Update & { readonly neighbour: NodeId },
): Route {
  const { neighbour, seq } = offer;
  const cost = costs.get(neighbour);
  if (cost === undefined || seq < route.seq) return route;
  if (offer.distance === unreachable) return withdrawn(route, neighbour);
  const distance = offer.distance + cost;
  if (route.next !== neighbour && distance + hysteresisTicks >= route.distance) return route;
  // Keeping the next hop cannot close a loop, even if its distance has grown.
  if (route.next !== neighbour && !isFeasible(route, offer))
    return { ...route, requested: Math.max(route.requested, seq + 1) };
  const feasible = seq > route.seq ? distance : Math.min(route.feasible, distance);
  return { ...route, next: neighbour, distance, seq, feasible };
}

/** The route of a neighbour with a feasible offer cannot lead through this node. */
function isFeasible(route: Route, offer: Update): boolean {
  return offer.seq > route.seq || offer.distance < route.feasible;
}
