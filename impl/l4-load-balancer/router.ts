/**
 * The router in front of the virtual IP. It spreads flows over the balancers that announce a route
 * (ECMP), and keeps nothing about flows. So a change of the routes moves flows between balancers.
 */
import { send, setTimer } from '../lib/effects.ts';
import { murmur3 } from '../lib/hash/murmur3.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { Effect, NodeId, Program, Step } from '../protocol.ts';
import { flowOf, type Message, type Packet, routerName } from './message.ts';
import type { Settings } from './options.ts';

export interface Router {
  /** Sorted. */
  readonly routes: readonly NodeId[];
}

type RouterStep = Step<Router, Effect<Message, never>>;

const ecmpSeed = 2;

export function routerProgram({ balancers, holdTicks }: Settings): Program<Router, Message, never> {
  return {
    start: () => ({
      state: { routes: balancers.toSorted() },
      effects: balancers.map((balancer) => setTimer(`hold ${balancer}`, holdTicks)),
    }),
    receive(router, message) {
      if (message.type === 'Inbound') return route(router, message.packet);
      return announce(router, message.source, holdTicks);
    },
    timeout: (router, timer) => withdraw(router, timerParts(timer)[1]),
  };
}

/**
 * The hash-threshold method of RFC 2992: each route has an equal range of the hashes.
 *
 * @spec L4LoadBalancer!Route
 */
function route(router: Router, packet: Packet): RouterStep | undefined {
  const share = murmur3(flowOf(packet), ecmpSeed) / 2 ** 32;
  const dest = router.routes[Math.floor(share * router.routes.length)];
  if (dest === undefined) return undefined;
  return { state: router, effects: [send({ type: 'Routed', source: routerName, dest, packet })] };
}

/** @spec L4LoadBalancer!Announce */
function announce(router: Router, balancer: NodeId, holdTicks: number): RouterStep {
  const routes = [...new Set([...router.routes, balancer])].sort();
  return { state: { routes }, effects: [setTimer(`hold ${balancer}`, holdTicks)] };
}

/** @spec L4LoadBalancer!Withdraw */
function withdraw(router: Router, balancer: NodeId): RouterStep {
  return { state: { routes: router.routes.filter((other) => other !== balancer) }, effects: [] };
}
