/** The soak: clients fill carts and check out, while replicas fail or cannot reach each other. */

import { defineSoak, nodeNames, sameData } from 'lockstep/model';
import { calmCart } from '../../impl/calm-cart/calm-cart.ts';
import type { Replica } from '../../impl/calm-cart/replica.ts';
import { isReplica } from './properties.ts';
import { cluster, defaults } from './settings.ts';

const { retryTicks } = defaults;

/** A pause of 2 ticks and a round trip. */
const operationTicks = 4;

const everyCart = 'every cart is kept, as the record of its order';

export const soak = defineSoak({
  draw: (fc) => fc.record({ replicas: fc.constantFrom(3, 2) }),
  cluster: ({ replicas }) => cluster(nodeNames('r', replicas)),
  load({ random, calls }) {
    // The positions of a cart go from one digit to two.
    const cart = `cart ${Math.floor(calls / 14)}`;
    const item = random.pick(['book', 'lamp', 'tea']);
    if (calls % 14 === 13) return { type: 'checkout', cart };
    if (calls % 14 === 6) return { type: 'added', cart };
    return random.chance(0.7)
      ? { type: 'add', cart, item, quantity: 2 }
      : { type: 'remove', cart, item };
  },
  finalReads: () => [
    { type: 'checkout', cart: 'cart 0' },
    { type: 'checkout', cart: 'cart 1' },
  ],
  survives: [
    'node down',
    'node isolated',
    {
      name: 'no replica reaches another',
      blocks: ({ source, dest }) => isReplica(source) && isReplica(dest),
    },
  ],
  recoversFrom: ['all down', 'network outage'],
  runs: 6,
  ticks: 120,
  condition: true,
  stress: { extended: true, build: calmCart },
  growth: { servers: { steps: 2, bytes: 2, why: 'every replica relays each fact to all others' } },
  bounds: {
    starvationTicks: operationTicks,
    // One timeout at the failed replica. A checkout that waits for a fact may move there, and on
    // again.
    failoverTicks: 2 * retryTicks + operationTicks,
    recoveryTicks: 2 * retryTicks + operationTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: { waived: everyCart },
    diskGrowth: { waived: everyCart },
  },
  checks: [
    {
      name: 'the replicas converge, and keep nothing but carts',
      at: 'rest',
      holds: ({ protocol, state }) =>
        protocol.nodes.filter(isReplica).every((node) => {
          const { carts, unacknowledged, waiting } = state(node) as Replica;
          return (
            unacknowledged.size + waiting.size === 0 &&
            sameData(carts, (state('r1') as Replica).carts)
          );
        }),
    },
  ],
});
