/**
 * The soak of two-phase locking: transactions that deadlock, and clients that fail while they hold
 * locks.
 */
import { defineSoak, usualFaults, withSetup } from 'lockstep/model';
import type { DeadlockHandling, Store } from '../../impl/two-phase-locking/store.ts';
import { twoPhaseLocking } from '../../impl/two-phase-locking/two-phase-locking.ts';
import { defaultIdleTicks, retryTicks } from '../lib/idle-timeout.ts';
import {
  bounds,
  clients,
  finalReads,
  lateCopies,
  load,
  type Memory,
  restarts,
  type Setting,
} from '../lib/transactions/soak.ts';
import { replayedSetting } from './scopes.ts';

/** Five round trips, and the client's pause between calls. */
const attemptTicks = 12;

/**
 * Under wound-wait a client waits at most for one transaction of each other client. The oldest
 * transaction is never wounded, and commits in the attempt after its current one.
 */
const turnTicks = 2 * attemptTicks * clients.length;

export const soak = defineSoak<Setting & { readonly deadlocks: DeadlockHandling }, Memory>({
  draw: (fc) =>
    fc.record({
      kind: fc.constantFrom('list-append', 'rw-register'),
      attemptsMax: fc.constantFrom(1, 3),
      deadlocks: fc.constantFrom('detection', 'wound-wait'),
    }),
  memory: () => ({ restartsStore: false }),
  cluster: ({ attemptsMax, deadlocks }) =>
    withSetup(twoPhaseLocking({ clients, attemptsMax, deadlocks }), replayedSetting),
  options: { link: () => ({ order: 'any', lossy: true, duplicating: true }) },
  load,
  operator: restarts,
  finalReads,
  faults: { kinds: usualFaults },
  survives: [
    { kind: 'node down', among: clients },
    { kind: 'node isolated', among: clients },
    { kind: 'inbound partition', among: clients },
  ],
  recoversFrom: [lateCopies, 'all down', 'network outage'],
  runs: 7,
  stress: {
    extended: true,
    build: (options) => withSetup(twoPhaseLocking(options), replayedSetting),
  },
  bounds: {
    ...bounds,
    starvationTicks: ({ deadlocks }) =>
      deadlocks === 'wound-wait' ? turnTicks : bounds.starvationTicks,
    // The locks of a silent client expire. A request may be lost, and a `Begin` that ends an older
    // transaction is repeated. Under wound-wait both bounds hold for each client, which must also
    // wait for its turn.
    recoveryTicks: ({ deadlocks }) =>
      defaultIdleTicks + 2 * retryTicks + (deadlocks === 'wound-wait' ? turnTicks : 0),
    failoverTicks: ({ deadlocks }) =>
      defaultIdleTicks + retryTicks + (deadlocks === 'wound-wait' ? turnTicks : 0),
  },
  condition: true,
  checks: [
    {
      name: 'no lock is left',
      at: 'rest',
      holds: ({ state }) => state<Store>('store')?.locks.held.size === 0,
    },
  ],
});
