/** The condition of a run: the guarantees to clients, and the correctness of the timestamps. */
import type { Condition } from 'lockstep/model';
import { clocksThatLie } from './happened-before.ts';
import { ticketOutOfOrder, twoInside } from './mutual-exclusion.ts';
import { hybridClockAstray } from './near-real-time.ts';

/** `driftMax`: what processes are configured with. */
export function lockByTickets(driftMax: number): Condition {
  return {
    name: 'mutually exclusive, in timestamp order',
    judge: (run) =>
      twoInside(run) ??
      ticketOutOfOrder(run) ??
      clocksThatLie(run) ??
      hybridClockAstray(run, driftMax) ?? { verdict: 'ok' },
  };
}
