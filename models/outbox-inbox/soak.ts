/** The soak of outbox and inbox: clients change a few orders, and the database rolls some transactions back. */
import { defineSoak, nodeNames, type SoakView, sameData } from 'lockstep/model';
import type { Broker } from '../../impl/outbox-inbox/broker.ts';
import { type Change, ticks } from '../../impl/outbox-inbox/message.ts';
import { outboxInbox } from '../../impl/outbox-inbox/outbox-inbox.ts';
import { type Shop, unread } from '../../impl/outbox-inbox/shop.ts';
import type { Warehouse } from '../../impl/outbox-inbox/warehouse.ts';
import { rollBack } from './workload.ts';

const clients = ['alice', 'bob', 'carol'];
const orders = ['o', 'o1', 'o10'];
const roundTrip = 2;
/** A relay carries at least one event in two round trips. The load is less than half of that, so a backlog drains. */
const thinkTicks = [20, 30] as const;
const phaseTicks = 200;

/** An attempt finds the order locked by each other client, and one is rolled back. */
const callTicks = clients.length * ticks.retry + ticks.transaction + roundTrip;

/** The number of committed changes that the warehouse lacks. */
function lag({ state }: SoakView): number {
  const rows = state<Warehouse>('warehouse')?.rows;
  return [...(state<Shop>('shop')?.rows ?? [])].reduce(
    (sum, [order, { version }]) => sum + version - (rows?.get(order)?.version ?? 0),
    0,
  );
}

export const soak = defineSoak({
  draw: (fc) => fc.record({ batch: fc.constantFrom(1, 2, 16), relays: fc.constantFrom(2, 3) }),
  cluster: ({ batch, relays }) =>
    outboxInbox({
      shop: 'shop',
      broker: 'broker',
      warehouse: 'warehouse',
      batch,
      relays: nodeNames('relay', relays),
      clients,
    }),
  load: ({ random, sequence }): Change => ({
    type: 'change',
    order: random.pick(orders),
    value: `v${sequence}`,
  }),
  thinkTicks,
  operator: ({ state }) =>
    [...(state<Shop>('shop')?.open ?? [])]
      .filter(([, { event }]) => event.number % 10 === 0)
      .map(([order]) => rollBack(order)),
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
      withinTicks: phaseTicks + 2 * ticks.again,
      holds: (view) => lag(view) <= clients.length || `it lacks ${lag(view)} changes`,
    },
    {
      name: 'both databases are equal, and no event is left between them',
      at: 'rest',
      holds({ state }) {
        const shop = state<Shop>('shop') as Shop;
        return (
          sameData(shop.rows, state<Warehouse>('warehouse')?.rows) &&
          unread(shop).length === 0 &&
          state<Broker>('broker')?.kept.length === 0
        );
      },
    },
    {
      name: 'the version of an order counts its confirmed changes, and at most the unanswered ones too',
      at: 'rest',
      holds: ({ state, world }) =>
        orders.every((order) => {
          const calls = world.history.filter(
            ({ operation }) => (operation as Change).order === order,
          );
          const confirmed = calls.filter(({ outcome }) => outcome?.type === 'ok').length;
          const version = state<Warehouse>('warehouse')?.rows.get(order)?.version ?? 0;
          return confirmed <= version && version <= calls.length;
        }),
    },
  ],
  bounds: {
    recoveryTicks: thinkTicks[1] + ticks.retry + callTicks,
    failoverTicks: callTicks,
    starvationTicks: callTicks,
    errorRate: 0,
    // Two for the call; for each relay four to publish, two to deliver, and its idle polls; and a redelivery.
    messagesPerOperation: ({ relays }) => 2 + relays * (4 + 2 + 1) + 2,
    messagesPerTickInOutage: ({ relays, batch }) =>
      (relays + batch) / ticks.again + clients.length / ticks.retry,
    messagesPerTickAtRest: ({ relays }) => (1.1 * relays) / ticks.again,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
