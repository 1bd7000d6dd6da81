/**
 * The program of the coordinator, which maps events to actions. The guards are in coordinator.ts.
 */
import { timerParts } from '../lib/timer-name.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import {
  beginCommit,
  beginTransaction,
  type Coordinator,
  countAck,
  countVote,
  decideAbort,
  decideCommit,
  forget,
  presumeAbort,
  recover,
  requestVote,
  sendDecision,
} from './coordinator.ts';
import type { LogRecord, Message, Transaction, TransactionEffect } from './transaction.ts';

/** An input: the client's session has ended, or the deadline for the votes has passed. */
export interface Withdrawal {
  readonly type: 'withdraw';
}

export type CoordinatorProgram = Program<
  Coordinator,
  Message,
  LogRecord,
  never,
  Withdrawal,
  TransactionEffect
>;

type CoordinatorStep = Step<Coordinator, TransactionEffect> | undefined;

export function coordinatorProgram(transaction: Transaction): CoordinatorProgram {
  return {
    start: (_self, records) =>
      records.length === 0 ? beginTransaction(transaction) : recover(transaction, records),
    receive,
    timeout,
    input: (state) => decideAbort(state),
  };
}

function receive(state: Coordinator, { type, source }: Message): CoordinatorStep {
  switch (type) {
    case 'Request':
      return beginCommit(state) ?? answer(state, source);
    case 'Inquiry':
      return answer(state, source);
    case 'Yes':
    case 'ReadOnly': {
      const vote = { rm: source, vote: type };
      return countVote(state, vote) ?? decideCommit(state, vote);
    }
    case 'No':
      return decideAbort(state);
    case 'Ack':
      return countAck(state, { party: source });
    default:
      return undefined;
  }
}

/** There is no answer before the decision. The party will ask again. */
function answer(state: Coordinator, party: NodeId): CoordinatorStep {
  return sendDecision(state, { party }) ?? presumeAbort(state, { party });
}

function timeout(state: Coordinator, timer: string): CoordinatorStep {
  const [what, node] = timerParts(timer);
  switch (what) {
    case 'prepare':
      return requestVote(state, { rm: node });
    case 'decision':
      return sendDecision(state, { party: node });
    case 'forget':
      return forget(state);
    default:
      return undefined;
  }
}
