/** Clients resolve and connect while endpoints stop and resume serving. */

import {
  call,
  type Event,
  freeClients,
  giveUpAfter,
  input,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Endpoint } from '../../impl/dns-load-balancing/endpoint.ts';
import type { Settings } from '../../impl/dns-load-balancing/options.ts';
import type { Planner } from '../../impl/dns-load-balancing/planner.ts';
import { activePlan, type Zone } from '../../impl/dns-load-balancing/zone.ts';
import { stateOf } from '../lib/world.ts';
import { settingsIn } from './cluster.ts';

export const resolve = (client: string, name = 'db.example'): Event =>
  call(client, { type: 'resolve', name });
export const connect = (client: string, name = 'db.example'): Event =>
  call(client, { type: 'connect', name });
export const setServing = (endpoint: string, serving: boolean): Event =>
  input(endpoint, { type: 'setServing', serving });

export function workload(callsMax: number): (world: World) => readonly Event[] {
  return (world) => {
    const { names, endpoints } = settingsIn(world);
    const turn = world.history.length;
    const zone = stateOf<Zone>(world, 'ns');
    // Most calls wait until there is something to resolve.
    const known = names.filter((name) => turn === 0 || zone?.active.has(name));
    const asked = turn % 7 === 3 ? [...known, `x.${names[0]}`] : known;
    const free = freeClients(world, callsMax);
    const calls = free.flatMap((client) =>
      asked.flatMap((name) => [connect(client, name), resolve(client, name)]),
    );
    const endpoint = [...endpoints.keys()][turn % endpoints.size] as string;
    const state = stateOf<Endpoint>(world, endpoint);
    const serving = Math.floor(turn / endpoints.size) % 2 === 1;
    const changes = state?.serving === !serving ? [setServing(endpoint, serving)] : [];
    return [...calls, ...changes, ...giveUpAfter(world, 60)];
  };
}

/**
 * Why the zone does not yet have exactly the serving endpoints and few plans. `state` gives
 * undefined for a node that is down.
 */
export function unconverged(
  { names, endpoints, plansKept }: Settings,
  state: <State>(node: string) => State | undefined,
): string | undefined {
  const zone = state<Zone>('ns');
  const planner = state<Planner>('planner');
  if (zone === undefined || planner === undefined) return undefined;
  const serving = [...endpoints].filter(([node]) => state<Endpoint>(node)?.serving);
  const wanted = (serving.length > 0 ? serving : [...endpoints]).map(([, address]) => address);
  for (const name of names) {
    const { generation, addresses } = activePlan(zone, name);
    if (generation !== planner.plan.generation) return `${name} lacks the newest plan`;
    if (addresses.join() !== wanted.join()) return `${name} has [${addresses}], not [${wanted}]`;
  }
  return zone.plans.size > plansKept ? `the zone keeps ${zone.plans.size} plans` : undefined;
}

export function settled(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `a call of ${open.process} has not ended`;
  return unconverged(settingsIn(world), (node) => stateOf(world, node));
}
