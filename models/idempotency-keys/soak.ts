/**
 * The soak of idempotency keys: clients charge with new keys, repeat old ones and read balances,
 * while the days pass.
 */
import { defineSoak, input, type SoakClientView } from 'lockstep/model';
import { idempotencyKeys } from '../../impl/idempotency-keys/idempotency-keys.ts';
import type { Operation } from '../../impl/idempotency-keys/message.ts';
import { type Cluster, clients, fixed, protocolFor } from './scopes.ts';
import { drawTicks } from './settings.ts';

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

/** Keys live for up to three days, and all clients may use one account. */
const keysMax = (3 * dayTicks * clients.length) / thinkTicks[0];

export const soak = defineSoak<Cluster>({
  draw: (fc) =>
    fc
      .tuple(fc.constantFrom(2, 3), drawTicks(fc))
      .map(([servers, ticks]) => ({ ...fixed, ...ticks, servers, keysMax })),
  cluster: (cluster) => protocolFor(cluster),
  load,
  thinkTicks,
  // The daily job is retried all day.
  operator: ({ now }) => [
    input('database', { type: 'next day', today: Math.floor(now / dayTicks) }),
  ],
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
  stress: {
    extended: true,
    uncheckedOptions: { creditMax: 'the sequential object has the usual limit' },
    build: idempotencyKeys,
  },
  growth: { clients: { setting: (drawn) => ({ ...drawn, keysMax: 100 * keysMax }) } },
  bounds: {
    // The lease of a lost attempt ends, and the client waits for its next attempt. Its key may have
    // expired by then.
    recoveryTicks: ({ leaseTicks, waitTicksMax }) =>
      leaseTicks + waitTicksMax + thinkTicks[1] + 2 * chargeTicks,
    // The next attempt after the lease may go to the same server.
    failoverTicks: ({ leaseTicks, waitTicksMax }) => leaseTicks + 2 * waitTicksMax + chargeTicks,
    starvationTicks: ({ leaseTicks, waitTicksMax }) => leaseTicks + waitTicksMax + chargeTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
