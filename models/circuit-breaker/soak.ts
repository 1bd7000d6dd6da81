/**
 * The soak of the circuit breaker: callers call the shards in turn, while one shard or the whole
 * service fails.
 */
import { defineSoak } from 'lockstep/model';
import type { Operation } from '../../impl/circuit-breaker/message.ts';
import { clusterOf, replayed } from './scopes.ts';
import { shardFault } from './workload.ts';

const { clients } = replayed;
const shards = ['orders', 'orders 2', 'users'];
const timeouts = { slowTicks: 10, coolDownTicks: 30, patienceTicks: 20 };
const { slowTicks, coolDownTicks, patienceTicks } = timeouts;
const thinkTicksMax = 6;
/** Two hops there and back, and the caller's pause. */
const callTicks = 4 + thinkTicksMax;
/** One shard of three, and the calls at the ends of the phase. */
const errorRateWithFault = 1 / shards.length + 0.05;

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      window: fc.constantFrom(2, 10),
      threshold: fc.constantFrom(1, 2),
      probes: fc.constantFrom(1, 3),
      shardsMax: fc.constantFrom(2, 3, 100),
    }),
  cluster: (limits) => clusterOf({ ...timeouts, limits, clients, shards }),
  load: ({ calls, sequence }): Operation => ({
    shard: shards[calls % shards.length] as string,
    body: `${sequence}`,
  }),
  thinkTicks: [0, thinkTicksMax],
  survives: [
    {
      name: 'a shard fails',
      among: ['service'],
      begin: () => [shardFault('fail', 'orders')],
      end: () => [shardFault('recover', 'orders')],
    },
  ],
  recoversFrom: [
    'node down',
    'network outage',
    { kind: 'slow node', among: ['service'], delayTicks: slowTicks },
  ],
  // A recovery lasts a quarter of a phase. In it a last probe may fail, and the next ones close the
  // circuit.
  ticks: 4 * (slowTicks + coolDownTicks + shards.length * callTicks + patienceTicks),
  runs: 7,
  condition: true,
  finalReads: ({ client }) => shards.map((shard) => ({ shard, body: `${client} ${shard}` })),
  stress: { extended: true, build: (options) => clusterOf({ ...options, clients, shards }) },
  bounds: {
    // A last call opens the circuit, and after the cool-down the caller reaches a circuit that
    // admits it.
    recoveryTicks: slowTicks + coolDownTicks + (shards.length + 1) * callTicks,
    // The call after the one to the failed shard succeeds.
    failoverTicks: 2 * callTicks,
    starvationTicks: callTicks,
    errorRate: 0,
    errorRateWithFault,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
