/**
 * The soak: strong and weak operations on a few keys. Slow clients leave pauses in which tombstones
 * are collected.
 */
import { defineSoak, nodeNames, type SoakClientView, type SoakView } from 'lockstep/model';
import { dynamoStore } from '../../impl/dynamo-store/dynamo-store.ts';
import { type Found, hasAll } from '../../impl/dynamo-store/entry.ts';
import { type Listing, type Operation, ticks } from '../../impl/dynamo-store/message.ts';
import { knownAt } from '../../impl/dynamo-store/replica.ts';
import { entriesIn, type NodeState, rangesIn, settingOf } from './layout.ts';
import { unconverged } from './siblings.ts';
import { neighbour } from './workload.ts';

interface Setting {
  readonly replicas: number;
  /** If given, the nodes form a ring with this replication factor, and the items have sort keys. */
  readonly factor?: number;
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
  // A blind write after a delete meets replicas that have collected the tombstone, and others that
  // have not.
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

const partitions = ['x', 'x1', neighbour];
const sorts = ['', '1', '10', '9'];
const pageMax = 3;

/** Most operations are on one partition, so that its items are often stale at a replica. */
function tableLoad({ random, sequence, last, faulty }: SoakClientView<Setting>): Operation {
  const key = random.chance(0.7) ? 'x' : random.pick(partitions);
  const strong = random.chance(faulty.length > 0 ? 0.5 : 0.8);
  const sort = random.pick(sorts);
  const listing = (last?.outcome?.type === 'ok' ? last.outcome.output : null) as Listing | null;
  if (last !== undefined && listing?.next)
    return { type: 'query', key: (last.operation as Operation).key, from: listing.next, strong };
  if (random.chance(0.6))
    return { type: 'put', key, sort, value: random.chance(0.4) ? null : `v${sequence}`, strong };
  const range = random.pick([{}, { from: sort }, { to: sort }]);
  return { type: 'query', key, ...range, limit: 1 + random.below(4), strong };
}

function finalReads({ setting }: SoakClientView<Setting>): readonly Operation[] {
  if (setting.factor === undefined) return keys.map((key) => ({ type: 'get', key, strong: true }));
  return partitions.flatMap((key) =>
    ['', '9'].map((from) => ({ type: 'query', key, from, strong: true }) as const),
  );
}

/** Each replica of a range gets every write that one of them has now. */
function convergence({ protocol, state }: SoakView): (later: SoakView) => boolean {
  const { replicas } = settingOf(protocol);
  const had = replicas.flatMap((node) => [...rangesIn(state(node))]);
  return (later) =>
    had.every(([range, before]) =>
      replicas
        .flatMap((node) => rangesIn(later.state(node)).get(range) ?? [])
        .every((one) => entriesIn(before).every(([key, old]) => hasAll(knownAt(one, key), old))),
    );
}

const clients = ['alice', 'bob'];

export const soak = defineSoak({
  draw: (fc) =>
    fc.constantFrom<Setting>(
      { replicas: 3, keys: 1, thinkTicks: 6 },
      { replicas: 5, keys: 3, thinkTicks: 6 },
      { replicas: 3, keys: 1, thinkTicks: slowTicks },
      { replicas: 4, factor: 3, keys: 3, thinkTicks: 6 },
    ),
  cluster: ({ replicas, factor = replicas, keys: count }) =>
    dynamoStore({
      replicas: nodeNames('n', replicas),
      replicationFactor: factor,
      spares: ['spare'],
      clients,
      pageMax,
      // Two of the keys share a leaf, which then changes between small and large.
      smallLeafMax: count > 1 ? 1 : 0,
    }),
  servers: ({ replicas }) => nodeNames('n', replicas),
  load: (view) => (view.setting.factor === undefined ? load(view) : tableLoad(view)),
  thinkTicks: ({ setting }) => [0, setting.thinkTicks],
  giveUpTicks,
  finalReads,
  faults: { crashable: ({ replicas }) => [...nodeNames('n', replicas), 'spare'] },
  survives: ['minority down', 'outbound partition', 'partial partition'],
  recoversFrom: [
    'all down',
    // Weak puts still succeed with hints, which cannot be handed off.
    { name: 'replicas store no copies', blocks: ({ type }) => type === 'Store' },
  ],
  condition: true,
  runs: 10,
  // A table takes longer until all of its items have been written.
  ticks: ({ thinkTicks, factor }) => Math.max(factor === undefined ? 120 : 240, 8 * thinkTicks),
  // A replica compares with at least one other in each period. Entries, then floors, must each
  // spread and be confirmed.
  settleTicks: ({ replicas }) => 4 * replicas * ticks.compare,
  stress: { build: dynamoStore, extended: true, convergence },
  bounds: {
    recoveryTicks: ({ thinkTicks }) => giveUpTicks + thinkTicks + callTicks,
    failoverTicks: ({ thinkTicks }) => 2 * (thinkTicks + callTicks) + giveUpTicks,
    starvationTicks: ({ thinkTicks }) => thinkTicks + callTicks + 1,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    // Each replica keeps a few siblings of each key.
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'the replicas of each key have the same versions, and no hints or deleted keys are left',
      at: 'rest',
      holds: ({ protocol, state }) => unconverged(settingOf(protocol), state<NodeState>) ?? true,
    },
  ],
});
