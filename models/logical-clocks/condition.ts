/** The condition of a run: the guarantees to clients, and the correctness of the timestamps. */
import type { Condition } from 'lockstep/model';
import { clockViolation } from './happened-before.ts';
import { ticketOutOfOrder, twoHolders } from './mutual-exclusion.ts';
import { hybridClockViolation } from './near-real-time.ts';

/** `driftMax`: what processes are configured with. */
export function lockByTickets(driftMax: number): Condition {
  return {
    name: 'mutually exclusive, in timestamp order',
    judge: (run) =>
      twoHolders(run) ??
      ticketOutOfOrder(run) ??
      clockViolation(run) ??
      hybridClockViolation(run, driftMax) ?? { verdict: 'ok' },
  };
}
