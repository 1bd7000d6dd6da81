/** The soak: strong and weak operations on a few keys. Slow clients leave pauses in which tombstones are collected. */
import { defineSoak, nodeNames, type SoakClientView, type SoakView } from 'lockstep/model';
import { dynamoStore } from '../../impl/dynamo-store/dynamo-store.ts';
import { isDeleted } from '../../impl/dynamo-store/entry.ts';
import { rootHash } from '../../impl/dynamo-store/merkle.ts';
import { type Found, type Operation, ticks } from '../../impl/dynamo-store/message.ts';
import type { Replica } from '../../impl/dynamo-store/replica.ts';
import { valueAt } from '../../impl/lib/collections/large-map.ts';
import { neighbour } from './workload.ts';

interface Setting {
  readonly replicas: number;
  readonly keys: number;
  /** A client's longest pause. */
  readonly thinkTicks: number;
}

const keys = ['x', neighbour, 'x.y'];
/** Long enough for a floor to rise and spread. */
const slowTicks = 10 * ticks.compare;
/** A put takes three round trips, and a message at most one tick. */
const callTicks = 6;
/** A put whose author has failed is never answered. */
const giveUpTicks = 2 * ticks.retry;

function load({ setting, random, sequence, last, faulty }: SoakClientView<Setting>): Operation {
  // A blind write after a delete meets replicas that have collected the tombstone, and others that have not.
  if (setting.thinkTicks === slowTicks && random.chance(0.8))
    return random.chance(0.5)
      ? { type: 'put', key: 'x', value: null, strong: true }
      : { type: 'put', key: 'x', value: `v${sequence}` };
  const value = random.chance(0.3) ? null : `v${sequence}`;
  const read = last?.outcome?.type === 'ok' ? (last.outcome.output as Found | null) : null;
  if (last !== undefined && read !== null && random.chance(0.5))
    return { type: 'put', key: (last.operation as Operation).key, value, context: read.context };
  const key = random.pick(keys.slice(0, setting.keys));
  // Weak puts leave hints during a fault. Otherwise they only add siblings.
  const strong = random.chance(faulty.length > 0 ? 0.2 : 0.7);
  return random.chance(0.5) ? { type: 'get', key, strong } : { type: 'put', key, value, strong };
}

function replicasIn({ setting, state }: SoakView<Setting>): readonly Replica[] {
  return nodeNames('n', setting.replicas).flatMap((name) => state<Replica>(name) ?? []);
}

export const soak = defineSoak({
  draw: (fc) =>
    fc.constantFrom<Setting>(
      { replicas: 3, keys: 1, thinkTicks: 6 },
      { replicas: 5, keys: 3, thinkTicks: 6 },
      { replicas: 3, keys: 1, thinkTicks: slowTicks },
    ),
  cluster: ({ replicas }) =>
    dynamoStore({
      replicas: nodeNames('n', replicas),
      spares: ['spare'],
      clients: ['alice', 'bob'],
    }),
  servers: ({ replicas }) => nodeNames('n', replicas),
  load,
  thinkTicks: ({ setting }) => [0, setting.thinkTicks],
  giveUpTicks,
  finalReads: () => keys.map((key) => ({ type: 'get', key, strong: true })),
  faults: { crashable: ({ replicas }) => [...nodeNames('n', replicas), 'spare'] },
  survives: ['minority down', 'outbound partition', 'partial partition'],
  recoversFrom: [
    'all down',
    // Weak puts still succeed with hints, which cannot be handed off.
    { name: 'replicas store no copies', blocks: ({ type }) => type === 'Store' },
  ],
  condition: true,
  runs: 7,
  ticks: ({ thinkTicks }) => Math.max(120, 8 * thinkTicks),
  // A replica compares with one other in each period. Entries, then floors, must each spread and be confirmed.
  settleTicks: ({ replicas }) => 4 * replicas * ticks.compare,
  bounds: {
    recoveryTicks: ({ thinkTicks }) => giveUpTicks + thinkTicks + callTicks,
    failoverTicks: ({ thinkTicks }) => 2 * (thinkTicks + callTicks) + giveUpTicks,
    starvationTicks: ({ thinkTicks }) => thinkTicks + callTicks + 1,
    errorRate: 0,
    // Two rounds to all replicas and one to the author. Meanwhile each replica compares roots once in a period.
    messagesPerOperation: ({ replicas, thinkTicks }) =>
      4 * replicas + 2 + (2 * replicas * thinkTicks) / ticks.compare,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    // Each replica keeps a few siblings of each key.
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'all replicas have the same entries',
      at: 'rest',
      holds: (view) => new Set(replicasIn(view).map(({ tree }) => rootHash(tree))).size === 1,
    },
    {
      name: 'deleted keys take no space',
      at: 'rest',
      holds: (view) =>
        replicasIn(view).every(({ tree }) =>
          keys.every((key) => {
            const entry = valueAt(tree.entries, key);
            return entry === undefined || !isDeleted(entry);
          }),
        ),
    },
  ],
});
