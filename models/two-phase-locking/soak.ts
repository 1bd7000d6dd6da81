/** The soak of two-phase locking: transactions that deadlock, and clients that fail while they hold locks. */
import { defineSoak, usualFaults } from 'lockstep/model';
import type { Store } from '../../impl/two-phase-locking/store.ts';
import { twoPhaseLocking } from '../../impl/two-phase-locking/two-phase-locking.ts';
import { lateCopies, type Memory, restarts } from '../lib/transactions/incarnations.ts';
import {
  bounds,
  clients,
  finalReads,
  load,
  retryTicks,
  type Setting,
} from '../lib/transactions/soak.ts';

const expireTicks = 100;

export const soak = defineSoak<Setting, Memory>({
  draw: (fc) =>
    fc.record({
      kind: fc.constantFrom('list-append', 'rw-register'),
      attemptsMax: fc.constantFrom(1, 3),
    }),
  memory: () => ({ restartsStore: false }),
  cluster: ({ attemptsMax }) => twoPhaseLocking({ clients, attemptsMax }),
  options: { link: () => ({ order: 'any', lossy: true, duplicating: true }) },
  load,
  operator: restarts,
  finalReads,
  faults: { kinds: usualFaults },
  survives: [
    { kind: 'node down', among: clients },
    { kind: 'node isolated', among: clients },
  ],
  recoversFrom: [lateCopies, 'all down', 'network outage'],
  runs: 6,
  bounds: {
    ...bounds,
    // The locks of a silent client expire. A request may be lost, and a `Begin` that ends an older transaction is repeated.
    recoveryTicks: expireTicks + 2 * retryTicks,
    failoverTicks: expireTicks + retryTicks,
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
