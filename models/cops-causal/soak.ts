/**
 * The soak: local operations stay fast while the data centres are partitioned, and metadata is
 * collected under load.
 */
import { defineSoak, type LastingFault, nodeNames, type SoakView } from 'lockstep/model';
import { copsCausal } from '../../impl/cops-causal/cops-causal.ts';
import type { Shard } from '../../impl/cops-causal/shard.ts';
import { defaultTiming, layoutWith } from './settings.ts';
import { converged } from './workload.ts';

const { retryTicks } = defaultTiming;
const keys = nodeNames('k', 6);

/** A pause of 2 ticks, and at most three rounds of two messages. */
const operationTicks = 2 + 3 * 2;

const isRemote = (one: string, other: string): boolean =>
  /\d$/.test(one) && /\d$/.test(other) && one.slice(0, -1) !== other.slice(0, -1);

const wideAreaOutage: LastingFault = {
  name: 'the data centres are partitioned',
  blocks: ({ source, dest }) => isRemote(source, dest),
};

function shardsIn({ protocol, state }: SoakView): readonly Shard[] {
  const names = protocol.nodes.filter((node) => !protocol.clients.includes(node));
  return names.map((name) => state(name) as Shard);
}

export const soak = defineSoak({
  draw: (fc) => fc.record({ shards: fc.constantFrom([2, 2], [1, 3], [1, 2, 1]) }),
  cluster: ({ shards }) => copsCausal(layoutWith(shards, keys)),
  load({ random, calls, sequence }) {
    const key = (): string => random.pick(keys);
    if (calls % 2 === 0) return { type: 'put', key: key(), value: `v${sequence}` };
    if (random.chance(0.3)) return { type: 'get', key: key() };
    return { type: 'getTransaction', keys: [key(), key(), key()] };
  },
  thinkTicks: [1, 2],
  finalReads: () => [{ type: 'getTransaction', keys }],
  survives: [wideAreaOutage],
  recoversFrom: ['node down', 'network outage'],
  runs: 4,
  ticks: 150,
  condition: true,
  // These read whole logs, and replay checks them.
  stepProperties: [],
  stress: {
    extended: true,
    build: copsCausal,
    convergence(view) {
      const newest = Math.max(...shardsIn(view).map(({ store }) => store.clock));
      return (later) => shardsIn(later).every(({ store }) => store.checkpoint >= newest);
    },
  },
  growth: {
    'outage length': {
      state: 1,
      why: 'a shard keeps each write until the other data centres have it',
    },
  },
  bounds: {
    starvationTicks: operationTicks,
    failoverTicks: operationTicks,
    recoveryTicks: retryTicks + operationTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'the data centres converge',
      at: 'rest',
      holds: (view) => converged(shardsIn(view)) ?? true,
    },
  ],
});
