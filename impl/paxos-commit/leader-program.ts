/** The program of a leader, which maps events to actions. The guards are in leader.ts. */
import { timerParts } from '../lib/timer-name.ts';
import type { Program } from '../protocol.ts';
import {
  activate,
  beginBallot,
  countAcceptance,
  countPromise,
  type Leader,
  type LeaderStep,
  noteRejection,
  recover,
  repeatDecision,
  requestVotes,
} from './leader.ts';
import type { CommitEffect, LeaderRecord, Message, Transaction } from './message.ts';

/** An input: the transaction is overdue, and this leader should take over. */
export interface TakeOver {
  readonly type: 'take over';
}

export type LeaderProgram = Program<Leader, Message, LeaderRecord, never, TakeOver, CommitEffect>;

export function leaderProgram(transaction: Transaction): LeaderProgram {
  return {
    start: (self, records) => recover(transaction, self, records),
    // Without a majority, a leader begins ballots forever. Only the last one for each participant
    // matters.
    compacted: (_, records) => [...new Map(records.map((record) => [record.rm, record])).values()],
    receive(state, message) {
      switch (message.type) {
        case 'Request':
          return repeatDecision(state, message.source) ?? whenActive(state, requestVotes);
        case 'Inquiry':
          return repeatDecision(state, message.source) ?? activate(state);
        case 'Phase1b':
          return countPromise(state, message);
        case 'Nack':
          return noteRejection(state, message);
        case 'Phase2b':
          // The transaction's leader may have failed, and this one may be the only survivor.
          return whenActive(state, (activated) => countAcceptance(activated, message));
        default:
          return undefined;
      }
    },
    timeout: (state, timer) => beginBallot(state, { rm: timerParts(timer)[1] }),
    input: (state) => activate(state),
  };
}

/**
 * Activates the leader if it was inactive, and then takes the step. An inactive leader has no state
 * of the transaction.
 */
function whenActive(
  state: Leader,
  take: (state: Leader) => LeaderStep | undefined,
): LeaderStep | undefined {
  const activated = activate(state);
  const step = take(activated?.state ?? state);
  if (activated === undefined || step === undefined) return step;
  return { state: step.state, effects: [...activated.effects, ...step.effects] };
}
