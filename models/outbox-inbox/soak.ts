/** The soak: clients change a few orders, and the database rolls some transactions back. */
import { defineSoak, type SoakView, sameData } from 'lockstep/model';
import type { Broker } from '../../impl/message-broker/broker-state.ts';
import type { Change } from '../../impl/outbox-inbox/message.ts';
import { outboxInbox } from '../../impl/outbox-inbox/outbox-inbox.ts';
import type { Shop } from '../../impl/outbox-inbox/shop-state.ts';
import type { Warehouse } from '../../impl/outbox-inbox/warehouse.ts';
import { queuedAt } from './properties.ts';
import { type Cluster, clients, protocolFor } from './scopes.ts';
import { drawCluster } from './settings.ts';
import { rollBack } from './workload.ts';

const roundTrip = 2;
/**
 * A full queue passes `backlogMax` messages in an interval, and each relay sends its own copy. The
 * load stays below half of that.
 */
const slowdown = ({ delivery, backlogMax }: Cluster): number =>
  delivery === 'pull' ? Math.max(1, 4 / backlogMax) : 1;
const thinkTicks = (cluster: Cluster) => [60 * slowdown(cluster), 70 * slowdown(cluster)] as const;
const phaseTicks = (cluster: Cluster): number => 500 * slowdown(cluster);

/** An attempt finds the order locked by each other client, and one is rolled back. */
const callTicks = ({ ticks }: Cluster): number =>
  clients.length * ticks.retry + ticks.transaction + roundTrip;

/** The number of changes in this state of the shop that the warehouse lacks. */
function lag(shop: Shop | undefined, { state }: SoakView): number {
  const rows = state<Warehouse>('warehouse')?.rows;
  return [...(shop?.rows ?? [])].reduce(
    (sum, [order, { version }]) => sum + Math.max(0, version - (rows?.get(order)?.version ?? 0)),
    0,
  );
}

/**
 * Clients that never pause may commit faster than events are relayed, and the outbox then grows.
 * The changes that are waiting must still arrive, as long as the broker is up.
 */
function convergence({ state }: SoakView): (later: SoakView) => boolean | string {
  const shop = state<Shop>('shop');
  return (later) => {
    const missing = later.faulty.includes('broker') ? 0 : lag(shop, later);
    return missing === 0 || `the warehouse lacks ${missing} of the changes that were waiting`;
  };
}

export const soak = defineSoak<Cluster, Set<string>>({
  // The values whose first transaction was rolled back.
  memory: () => new Set(),
  draw: (fc) => drawCluster(fc).map((cluster) => ({ ...cluster, relays: 2 })),
  cluster: (cluster) => protocolFor(cluster),
  load: ({ random, sequence, setting }): Change => ({
    type: 'change',
    order: random.pick(setting.orders),
    value: `v${sequence}`,
  }),
  thinkTicks: ({ setting }) => thinkTicks(setting),
  operator: ({ state, memory }) =>
    [...(state<Shop>('shop')?.open ?? [])]
      .filter(([, { event }]) => event.value.endsWith('0') && !memory.has(event.value))
      .map(([order, { event }]) => {
        memory.add(event.value);
        return rollBack(order);
      }),
  ticks: phaseTicks,
  // Clients depend on the shop alone.
  survives: [
    { kind: 'node down', name: 'relay down', among: ['relay1', 'relay2'] },
    { kind: 'node down', name: 'broker down', among: ['broker'] },
    { kind: 'node isolated', name: 'warehouse isolated', among: ['warehouse'] },
  ],
  recoversFrom: [{ kind: 'node down', name: 'shop down', among: ['shop'] }, 'all down'],
  runs: 6,
  condition: { waived: 'it reads all records, which the soak compacts' },
  checks: [
    {
      name: 'the warehouse catches up to within a change of each client',
      // A backlog drains at least as fast as it grew.
      withinTicks: (cluster) =>
        phaseTicks(cluster) + cluster.ticks.visibility + 2 * cluster.ticks.again,
      holds(view) {
        // At full load the lag has no limit, so `convergence` takes the place of this check.
        if (view.stress === 'catch-up under load') return true;
        const missing = lag(view.state<Shop>('shop'), view);
        return missing <= clients.length || `it lacks ${missing} changes`;
      },
    },
    {
      name: 'both databases are equal, and no event is left between them',
      at: 'rest',
      holds: ({ state }) =>
        sameData(state<Shop>('shop')?.rows, state<Warehouse>('warehouse')?.rows) &&
        state<Shop>('shop')?.outbox.size === 0 &&
        queuedAt(state<Broker>('broker')).length === 0,
    },
    {
      name: 'the version of an order counts its confirmed changes, and at most the unanswered ones too',
      at: 'rest',
      holds: ({ state, world, setting }) =>
        setting.orders.every((order) => {
          const calls = world.history.filter(
            ({ operation }) => (operation as Change).order === order,
          );
          const confirmed = calls.filter(({ outcome }) => outcome?.type === 'ok').length;
          const version = state<Warehouse>('warehouse')?.rows.get(order)?.version ?? 0;
          return confirmed <= version && version <= calls.length;
        }),
    },
  ],
  stress: { extended: true, build: outboxInbox, convergence },
  growth: {
    clients: { ticks: 1, why: 'the clients lock the same orders' },
    'outage length': { state: 1, why: 'the outbox has no limit' },
  },
  bounds: {
    recoveryTicks: (cluster) => thinkTicks(cluster)[1] + cluster.ticks.retry + callTicks(cluster),
    failoverTicks: callTicks,
    starvationTicks: callTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
