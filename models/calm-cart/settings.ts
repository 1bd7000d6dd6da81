/**
 * The clusters of random histories: the number of replicas, all options, and the names of carts and
 * items vary.
 */

import {
  defineSettings,
  nodeNames,
  type Protocol,
  similarNames,
  type World,
  withSetup,
} from 'lockstep/model';
import { calmCart } from '../../impl/calm-cart/calm-cart.ts';
import type { Limits } from './properties.ts';

export const clients = ['alice', 'bob'];
export const defaults = { updatesMax: 200, retryTicks: 10, gossipTicks: 15, gossipMax: 256 };

export function cluster(replicas: readonly string[], limits: Partial<Limits> = {}): Protocol {
  return withSetup(calmCart({ replicas, clients, ...limits }), { ...defaults, ...limits });
}

/** Any one replica is enough. */
export function allButOne(replicas: readonly string[]): readonly (readonly string[])[] {
  return replicas.map((survivor) => replicas.filter((replica) => replica !== survivor));
}

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      replicaCount: fc.integer({ min: 2, max: 5 }),
      carts: similarNames(fc, 2, { separators: ' .' }),
      items: similarNames(fc, 3),
      updatesMax: fc.constantFrom(200, 1, 2, 11),
      retryTicks: fc.constantFrom(6, 13),
      gossipTicks: fc.constantFrom(4, 21),
      gossipMax: fc.constantFrom(1, 2, 256),
    }),
  scope: ({ replicaCount, carts: _, items: __, ...options }) => {
    const replicas = nodeNames('r', replicaCount);
    return {
      protocol: cluster(replicas, options),
      constants: { Replica: new Set(replicas), MaxUpdate: options.updatesMax },
      survives: allButOne(replicas),
    };
  },
});

/** Both clients use the same names for their carts. */
export function namesOf(world: World): { carts: readonly string[]; items: readonly string[] } {
  return settings.of(world) ?? { carts: ['gifts', ''], items: ['book', 'lamp', 'constructor'] };
}
