/** The soak: clients fill carts and check out, while replicas fail or cannot reach each other. */
import { defineSoak, nodeNames, sameData } from 'lockstep/model';
import { calmCart } from '../../impl/calm-cart/calm-cart.ts';
import type { Replica } from '../../impl/calm-cart/replica.ts';
import { isReplica } from './properties.ts';
import { clients, defaults } from './settings.ts';

const { retryTicks, gossipTicks } = defaults;

/** A pause of 2 ticks and a round trip. */
const operationTicks = 4;

/** A request and its response, and at most one Gossip with its acknowledgement on each link that does not lead back. */
const messagesPerUpdate = (replicas: number): number => 2 + 2 * (replicas - 1) ** 2;

const everyCart = 'every cart is kept, as the record of its order';
const oneFact = { waived: 'a message has one fact, or one cart of at most `updatesMax`' };

export const soak = defineSoak({
  draw: (fc) => fc.record({ replicas: fc.constantFrom(3, 2) }),
  cluster: ({ replicas }) => calmCart({ replicas: nodeNames('r', replicas), clients }),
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
  stress: {
    build: calmCart,
    waived: { 'odd names': 'a client whose name has a space is refused at the start' },
  },
  bounds: {
    starvationTicks: operationTicks,
    // One timeout at the failed replica. A checkout that waits for a fact may move there, and on again.
    failoverTicks: 2 * retryTicks + operationTicks,
    recoveryTicks: 2 * retryTicks + operationTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    // The timer also repeats the facts that are in flight when it fires.
    messagesPerOperation: ({ replicas }) =>
      messagesPerUpdate(replicas) * (1 + operationTicks / gossipTicks),
    // While a peer is unreachable, each fact is retransmitted in every period. The fault lasts one phase.
    messagesPerOperationWithFault: ({ replicas }, phaseTicks) =>
      messagesPerUpdate(replicas) + ((replicas - 1) * phaseTicks) / gossipTicks,
    bytesPerOperation: oneFact,
    bytesPerOperationWithFault: oneFact,
    // The retries of the clients, and on each link the few facts that were in flight.
    messagesPerTickInOutage: ({ replicas }) =>
      clients.length / retryTicks + (2 * clients.length * replicas * (replicas - 1)) / gossipTicks,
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
