/** The soak: local operations stay fast while the data centres are partitioned, and metadata is collected under load. */
import { defineSoak, type LastingFault, nodeNames, type SoakView } from 'lockstep/model';
import { copsCausal } from '../../impl/cops-causal/cops-causal.ts';
import type { Shard } from '../../impl/cops-causal/shard.ts';
import { defaultTiming, layoutWith, shardsOf } from './settings.ts';
import { converged } from './workload.ts';

const { retryTicks, resendTicks, pollTicks } = defaultTiming;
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

/** Each shard polls every other, and is answered. A client takes at most 4 ticks for an operation of one round. */
function pollsPerTick(shards: readonly number[]): number {
  const count = shardsOf(layoutWith(shards, keys)).length;
  return (2 * count * (count - 1)) / pollTicks;
}

/** A put costs two messages, and in each other data centre two more, and two for each key that it may have read. */
const messagesPerPut = (shards: readonly number[]): number =>
  2 + (shards.length - 1) * (2 + 2 * (1 + 3));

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
  stress: { build: copsCausal },
  bounds: {
    starvationTicks: operationTicks,
    failoverTicks: operationTicks,
    recoveryTicks: retryTicks + operationTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    // Half of the operations are puts. A read takes at most two rounds of three keys.
    messagesPerOperation: ({ shards }) =>
      (messagesPerPut(shards) + 12) / 2 + (4 / 3) * pollsPerTick(shards),
    // A partition of 150 ticks retransmits each write in every period.
    messagesPerOperationWithFault: ({ shards }) =>
      messagesPerPut(shards) + 6 + ((shards.length - 1) * 150) / resendTicks,
    bytesPerOperation: {
      waived: 'a context has at most one entry for each key and each recent read',
    },
    bytesPerOperationWithFault: { waived: 'contexts grow while the checkpoint stands still' },
    messagesPerTickInOutage: {
      waived: 'the reachable shards go on serving; retransmission has timed properties',
    },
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
