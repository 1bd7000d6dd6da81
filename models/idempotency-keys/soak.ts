/** The soak of idempotency keys: clients charge with new keys, repeat old ones and read balances, while the days pass. */
import { defineSoak, nodeNames, type SoakClientView } from 'lockstep/model';
import { idempotencyKeys } from '../../impl/idempotency-keys/idempotency-keys.ts';
import type { Database } from '../../impl/idempotency-keys/ledger.ts';
import { type Operation, ticks } from '../../impl/idempotency-keys/message.ts';
import { business, nextDay } from './workload.ts';

const clients = ['alice', 'bob', 'carol'];
const accounts = ['joint', 'joint1'];
const dayTicks = 60;
/** Call, Begin, Work, Apply and two Answers. */
const chargeTicks = 6;
const thinkTicks = [10, 20] as const;

function load({ random, sequence, last, now }: SoakClientView): Operation {
  const account = random.pick(accounts);
  if (random.chance(0.2)) return { type: 'balance', account };
  const previous = last?.operation as Operation | undefined;
  const today = Math.floor(now / dayTicks);
  const isValid = previous?.type === 'charge' && previous.key.until > today;
  if (isValid && (last?.outcome?.type === 'info' || random.chance(0.2))) return previous;
  const key = { account, name: `k${sequence}`, until: today + 2 };
  return { type: 'charge', key, body: random.pick(['b1', 'b2', 'refund', 'refund']) };
}

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({ servers: fc.constantFrom(2, 3), waitTicksMax: fc.constantFrom(10, 20) }),
  cluster: ({ servers, waitTicksMax }) =>
    idempotencyKeys({
      ...business,
      waitTicksMax,
      // Keys live for up to three days, and all clients may use one account.
      keysMax: (3 * dayTicks * clients.length) / thinkTicks[0],
      clients,
      servers: nodeNames('s', servers),
      database: 'database',
    }),
  load,
  thinkTicks,
  // A database that was down catches up with the calendar.
  operator({ state, now }) {
    const days =
      Math.floor(now / dayTicks) - (state<Database>('database')?.today ?? Number.POSITIVE_INFINITY);
    return Array.from({ length: Math.max(0, days) }, () => nextDay);
  },
  finalReads: () => accounts.map((account) => ({ type: 'balance', account })),
  survives: [
    { kind: 'node down', name: 'server down', among: ['s1', 's2'] },
    { kind: 'inbound partition', among: ['s1', 's2'] },
  ],
  recoversFrom: [
    { kind: 'node down', name: 'database down', among: ['database'] },
    'network outage',
  ],
  runs: 5,
  bounds: {
    // The lease of a lost attempt ends, and the client waits for its next attempt. Its key may have expired by then.
    recoveryTicks: ({ waitTicksMax }) =>
      ticks.lease + waitTicksMax + thinkTicks[1] + 2 * chargeTicks,
    // The next attempt after the lease may go to the same server.
    failoverTicks: ({ waitTicksMax }) => ticks.lease + 2 * waitTicksMax + chargeTicks,
    starvationTicks: ({ waitTicksMax }) => ticks.lease + waitTicksMax + chargeTicks,
    errorRate: 0,
    messagesPerOperation: 7,
    messagesPerTickInOutage: (2 * clients.length) / ticks.retry + 0.1,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
