/** The settings of generated histories and of the soak. Some of these histories run on a clock. */
import { defineSettings, type FastCheck, nodeNames } from 'lockstep/model';
import type { Transaction } from '../../impl/two-phase-commit/transaction.ts';
import { twoPhaseCommit } from '../../impl/two-phase-commit/two-phase-commit.ts';
import { mappingFor } from './mapping.ts';
import { timed } from './timed.ts';
import { replayedBounds, settledAs, workload } from './workload.ts';

interface Setting {
  readonly writers: number;
  readonly readers: number;
  readonly cooperative: boolean;
}

export const drawTransaction = (fc: FastCheck) =>
  fc.record({
    writers: fc.constantFrom(2, 1, 3),
    readers: fc.constantFrom(0, 1, 2),
    cooperative: fc.boolean(),
  });

export function transactionFor({ writers, readers, cooperative }: Setting): Transaction {
  const participants = nodeNames('rm', writers + readers);
  return {
    participants,
    readers: participants.slice(writers),
    coordinator: 'tm',
    client: 'client',
    cooperative,
  };
}

export const settings = defineSettings({
  keptOptions: ['cooperative'],
  histories: 150,
  draw: drawTransaction,
  scope(setting) {
    const transaction = transactionFor(setting);
    const protocol = twoPhaseCommit(transaction);
    return {
      protocol,
      mapping: mappingFor(transaction),
      workload: workload(transaction, replayedBounds),
      settled: settledAs(transaction),
      // Short histories end while participants are still in doubt.
      eventsMax: 80,
      clock: { share: 0.6 },
      timed,
      // No transaction commits without these nodes. `settled` states which participants may stay in
      // doubt.
      survives: [[transaction.client], [transaction.coordinator]],
      constants: {
        RM: new Set(transaction.participants),
        Reader: new Set(transaction.readers),
        Cooperative: transaction.cooperative,
        Fallible: new Set(protocol.nodes),
      },
    };
  },
});
