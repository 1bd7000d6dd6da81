/** The settings of generated histories and of the soak. Some of these histories run on a clock. */
import {
  defineSettings,
  type FastCheck,
  minoritiesOf,
  type NodeId,
  nodeNames,
} from 'lockstep/model';
import type { Transaction } from '../../impl/paxos-commit/message.ts';
import { paxosCommit } from '../../impl/paxos-commit/paxos-commit.ts';
import { mappingFor } from './mapping.ts';
import { settledAs, workload } from './workload.ts';

interface Setting {
  readonly participants: number;
  readonly acceptors: number;
  readonly leaders: number;
}

export const drawTransaction = (fc: FastCheck) =>
  fc.record({
    participants: fc.constantFrom(2, 1, 3),
    acceptors: fc.constantFrom(3, 4, 5),
    leaders: fc.constantFrom(2, 3),
  });

export function transactionFor({ participants, acceptors, leaders }: Setting): Transaction {
  return {
    participants: nodeNames('rm', participants),
    acceptors: nodeNames('acc', acceptors),
    leaders: nodeNames('leader', leaders),
    client: 'client',
  };
}

/** A minority of the acceptors, together with all leaders but one. */
export function dispensable({ acceptors, leaders }: Transaction): readonly (readonly NodeId[])[] {
  return minoritiesOf(acceptors).flatMap((minority) =>
    leaders.map((left) => [...minority, ...leaders.filter((leader) => leader !== left)]),
  );
}

export const settings = defineSettings({
  histories: 24,
  draw: drawTransaction,
  scope(setting) {
    const transaction = transactionFor(setting);
    const participants = new Set(transaction.participants);
    return {
      protocol: paxosCommit(transaction),
      mapping: mappingFor([transaction]),
      workload: workload(transaction),
      settled: settledAs(transaction),
      survives: dispensable(transaction),
      clock: { share: 0.6 },
      constants: {
        RM: participants,
        Doubted: participants,
        Acceptor: new Set(transaction.acceptors),
      },
    };
  },
});
