/** The settings that random histories draw, and the small scopes of refinement. */

import {
  defineSettings,
  type Event,
  freeClients,
  input,
  type Protocol,
  type World,
} from 'lockstep/model';
import { noPlan, type Plan } from '../../impl/dns-load-balancing/message.ts';
import type { Settings } from '../../impl/dns-load-balancing/options.ts';
import { makePlan, type Planner, publish } from '../../impl/dns-load-balancing/planner.ts';
import { andThen } from '../../impl/lib/steps.ts';
import { stateOf } from '../lib/world.ts';
import { build, clusterOf, drawSetting, replayed, settingsFor } from './cluster.ts';
import { resolve } from './workload.ts';

/** All enactors but one, and an endpoint. */
export function dispensable({ enactors }: Settings): readonly (readonly string[])[] {
  return [[...enactors.slice(1), 'web1']];
}

export const settings = defineSettings({
  keptOptions: ['plansKept'],
  draw: drawSetting,
  scope(drawn) {
    const own = settingsFor(drawn);
    return {
      protocol: build(own),
      survives: dispensable(own),
      constants: {
        Enactor: new Set(own.enactors),
        Name: new Set(own.names),
        Endpoint: new Set(own.endpoints.values()),
        Kept: own.plansKept,
      },
    };
  },
});

/**
 * The planner takes the results of its health checks as inputs, since the specification leaves them
 * open.
 */
function withGivenHealth(own: Settings): Protocol {
  const protocol = build(own);
  const planner: ReturnType<Protocol['program']> = {
    start: (_self, records: readonly Plan[]) => ({
      state: { plan: records.at(-1) ?? noPlan, misses: new Map() },
      effects: [],
    }),
    receive: () => undefined,
    input: (state: Planner, { healthy }) =>
      andThen(makePlan(own, state, healthy), (next) => publish(own, next)),
  };
  return {
    ...protocol,
    program: (node) => (node === own.planner ? planner : protocol.program(node)),
    validateInput: (given, node) =>
      node === own.planner ? undefined : protocol.validateInput?.(given, node),
  };
}

/** The health results of `Alternating` in the specification, and two calls of each client. */
function exhaustive(plansMax: number): (world: World) => readonly Event[] {
  const results = [[], ['192.0.2.1'], []].slice(0, plansMax);
  return (world) => {
    const healthy = results[stateOf<Planner>(world, 'planner')?.plan.generation ?? plansMax];
    const plans = healthy === undefined ? [] : [input('planner', { type: 'health', healthy })];
    return [...plans, ...freeClients(world, 2).map((client) => resolve(client))];
  };
}

export function refineScope(config: string, changes: Partial<Settings>, plansMax = 2) {
  const own = { ...replayed, ...clusterOf(1, 2), names: ['db.example'], clients: [], ...changes };
  return {
    config,
    protocol: withGivenHealth(own),
    options: { network: 'set' },
    workload: exhaustive(plansMax),
    faults: [],
    crashesMax: 0,
    worldsMax: 100_000,
  } as const;
}
