/**
 * A participant. It votes once, by proposing its vote in ballot 0 of its own instance: no first
 * phase, since no other node proposes there, and no detour over a leader. From then on it waits,
 * but not for any one node: any leader that has the replies of a majority of the acceptors can send
 * it the outcome. The data are one value that is `old` until the commit; while in doubt it is
 * locked.
 */
import { cancelTimer, complete, persist, send, setTimer } from '../lib/effects.ts';
import type { Actions, NodeId, Program, Step } from '../protocol.ts';
import {
  type CommitEffect,
  type Decision,
  type Message,
  type Output,
  type ParticipantRecord,
  type Transaction,
  ticks,
  type Vote,
} from './message.ts';

export interface Participant {
  readonly transaction: Transaction;
  readonly self: NodeId;
  readonly phase: 'working' | 'prepared' | Decision;
  /** The leader that is asked next. */
  readonly leaderIndex: number;
}

type ParticipantStep = Step<Participant, CommitEffect>;

/**
 * First boot: the record makes the transaction known, so that work lost in a crash cannot be
 * mistaken for no work.
 */
function join(transaction: Transaction, self: NodeId): ParticipantStep {
  return {
    state: { transaction, self, phase: 'working', leaderIndex: 0 },
    effects: [persist('working')],
  };
}

/**
 * The vote is durable before it is sent: the acceptors remember the vote, but only its own disk has
 * the work (VoteValidityInv).
 * @spec PaxosCommit!Prepare
 */
export function prepare(state: Participant): ParticipantStep | undefined {
  if (state.phase !== 'working') return undefined;
  return {
    state: { ...state, phase: 'prepared' },
    effects: [
      persist('prepared'),
      ...castVote(state, 'prepared'),
      setTimer('resend', ticks.resend),
    ],
  };
}

/**
 * A unilateral abort, after a failure, a timeout or a crash. The vote is not retransmitted: a
 * leader times out instead.
 *  @spec PaxosCommit!Refuse
 */
export function refuse(state: Participant): ParticipantStep | undefined {
  if (state.phase !== 'working') return undefined;
  return {
    state: { ...state, phase: 'aborted' },
    effects: [persist('refused'), ...castVote(state, 'aborted')],
  };
}

/** @spec PaxosCommit!Commit */
export function commit(state: Participant): ParticipantStep | undefined {
  if (state.phase !== 'prepared') return undefined;
  return {
    state: { ...state, phase: 'committed' },
    effects: [persist('committed'), cancelTimer('resend')],
  };
}

/** A leader may have found that there is no vote, and chosen one.
 *  @spec PaxosCommit!Abort */
export function abort(state: Participant): ParticipantStep | undefined {
  if (state.phase !== 'working' && state.phase !== 'prepared') return undefined;
  return {
    state: { ...state, phase: 'aborted' },
    effects: [persist('aborted'), cancelTimer('resend')],
  };
}

/** The proposal of ballot 0, to every acceptor. A retransmission has the same vote. */
function castVote({ transaction, self }: Participant, vote: Vote): readonly CommitEffect[] {
  return transaction.acceptors.map((dest) =>
    send({ type: 'Phase2a', source: self, dest, rm: self, ballot: 0, vote }),
  );
}

/**
 * In doubt: the vote may be lost, or the decision. One leader after another is asked, since any may
 * be down.
 */
function inquire(state: Participant): ParticipantStep | undefined {
  if (state.phase !== 'prepared') return undefined;
  const { self, leaderIndex, transaction } = state;
  const dest = transaction.leaders[leaderIndex] as NodeId;
  return {
    state: { ...state, leaderIndex: (leaderIndex + 1) % transaction.leaders.length },
    effects: [
      ...castVote(state, 'prepared'),
      send({ type: 'Inquiry', source: self, dest }),
      setTimer('resend', ticks.resend),
    ],
  };
}

/**
 * Recovers from the log. Unprepared work is lost, so it refuses; a prepared participant stays
 * prepared after any crash.
 */
function recover(
  transaction: Transaction,
  self: NodeId,
  records: readonly ParticipantRecord[],
): ParticipantStep {
  const last = records.at(-1);
  const state = { transaction, self, leaderIndex: 0 } as const;
  switch (last) {
    case 'prepared':
      return { state: { ...state, phase: last }, effects: [setTimer('resend', ticks.resend)] };
    case 'committed':
      return { state: { ...state, phase: last }, effects: [] };
    case 'aborted':
    case 'refused':
      return { state: { ...state, phase: 'aborted' }, effects: [] };
    default:
      return refuse({ ...state, phase: 'working' }) as ParticipantStep;
  }
}

/** Reads the value; fails while it is locked, since the decision is not known yet. */
export interface Read {
  readonly type: 'read';
}

function read(state: Participant): ParticipantStep {
  if (state.phase === 'prepared') {
    return { state, effects: [complete({ type: 'fail', reason: 'locked' })] };
  }
  const output: Output = state.phase === 'committed' ? 'new' : 'old';
  return { state, effects: [complete({ type: 'ok', output })] };
}

/** An input: the work is done, or it has failed. */
export interface WorkResult {
  readonly type: 'prepare' | 'refuse';
}

export type ParticipantProgram = Program<
  Participant,
  Message,
  ParticipantRecord,
  Read,
  WorkResult,
  CommitEffect
>;

export function participantProgram(transaction: Transaction): ParticipantProgram {
  return {
    start: (self, records) =>
      records.length === 0 ? join(transaction, self) : recover(transaction, self, records),
    receive(state, { type }) {
      switch (type) {
        case 'Prepare':
          return prepare(state);
        case 'Commit':
          return commit(state);
        case 'Abort':
          return abort(state);
        default:
          return undefined;
      }
    },
    timeout: (state) => inquire(state),
    call: (state) => read(state),
    input: (state, { type }) => (type === 'prepare' ? prepare(state) : refuse(state)),
  };
}

/** The actions of a participant, in the order of the spec. */
export interface ParticipantInputs {
  Prepare: undefined;
  Refuse: undefined;
  Commit: undefined;
  Abort: undefined;
}

export const participantActions = { prepare, refuse, commit, abort } satisfies Actions<
  ParticipantInputs,
  Participant,
  CommitEffect
>;
