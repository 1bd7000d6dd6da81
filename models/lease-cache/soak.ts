/**
 * The soak: reads and writes of more keys than most caches hold, while clients crash and keys are
 * evicted.
 */
import { defineSoak, nodeNames, type SoakView } from 'lockstep/model';
import type { Cache } from '../../impl/lease-cache/cache.ts';
import type { Database } from '../../impl/lease-cache/database.ts';
import { leaseCache } from '../../impl/lease-cache/lease-cache.ts';
import { build, cache, clients, database, documented } from './nodes.ts';
import { eviction, staleEntry } from './workload.ts';

const { retryTicks, leaseTicks } = documented;

/**
 * The longest operation is a miss: Get, Lease, Load and Row, each at most a tick, after a pause of
 * at most 2.
 */
const operationTicks = 6;

/**
 * Waiting readers are not queued, so a reader can meet a new lease at each retry. With 4 clients
 * and at least 4 keys that happens less than one time in five, and eight times in a row less than
 * once in 390,000 reads.
 */
const waitTicks = 8 * retryTicks + operationTicks;

function isFresh({ state }: SoakView): boolean | string {
  return staleEntry(state(cache) as Cache, state(database) as Database) ?? true;
}

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      capacity: fc.constantFrom(1, 2, 4, 64),
      keys: fc.constantFrom(4, 12),
      writePercent: fc.constantFrom(30, 10, 60),
    }),
  cluster: ({ capacity }) => build({ cache, database, clients, capacity }),
  load({ setting, random, sequence }) {
    const key = `k${1 + random.below(setting.keys)}`;
    const isWrite = sequence < 4 * setting.keys || random.below(100) < setting.writePercent;
    return isWrite ? { type: 'put', key, value: `v${sequence}` } : { type: 'get', key };
  },
  giveUpTicks: 2 * waitTicks,
  operator: ({ isLoaded, random, state }) =>
    isLoaded && state<Cache>(cache)?.queue.size && random.chance(0.1) ? [eviction] : [],
  finalReads: ({ setting }) => nodeNames('k', setting.keys).map((key) => ({ type: 'get', key })),
  survives: [{ kind: 'node down', among: clients }],
  recoversFrom: ['node down', 'one link cut', 'network outage', 'packet loss'],
  runs: 6,
  condition: true,
  stress: { extended: true, build: leaseCache },
  bounds: {
    starvationTicks: waitTicks,
    // A lease whose holder or whose messages are lost must expire first.
    recoveryTicks: leaseTicks + waitTicks,
    failoverTicks: leaseTicks + waitTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    // A write takes four messages and two of the daemon. A miss takes five, and a reader that waits
    // one more.
    messagesPerOperation: 6,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [{ name: 'no stale value stays in the cache', at: 'rest', holds: isFresh }],
});
