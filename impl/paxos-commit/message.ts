/**
 * The node names, messages and records of one transaction in Paxos Commit. The vote of each
 * participant is an instance of Paxos of its own (Gray and Lamport 2006, section 4), so that
 * messages of its phases name the participant. Fields are those of
 * specs/paxos-commit/PaxosCommit.tla; the envelope is ours.
 */
import type { Effect, Envelope, NodeId } from '../protocol.ts';

export type Vote = 'prepared' | 'aborted';
export type Decision = 'committed' | 'aborted';

/** A vote that was proposed in a ballot. */
export interface Proposal {
  readonly ballot: number;
  readonly vote: Vote;
}

/** Nothing has been accepted so far. */
export const noProposal = { ballot: -1, vote: 'none' } as const;
export type LastProposal = Proposal | typeof noProposal;

/** The constants RM and Acceptor of the spec, and the other nodes. */
export interface Transaction {
  readonly participants: readonly NodeId[];
  /** The acceptors store the votes. A majority of them must be up. */
  readonly acceptors: readonly NodeId[];
  /** Any of them may collect the votes, at any time; each has ballots of its own. */
  readonly leaders: readonly NodeId[];
  readonly client: NodeId;
  /** The highest ballot, which bounds exhaustive searches. Default: none. */
  readonly ballotMax?: number;
}

type Of<Type extends string, Content = object> = Envelope & {
  readonly type: Type;
} & Readonly<Content>;

/** To a leader: the client asks for the commit. */
export type Request = Of<'Request'>;
/** To a leader: a query for the outcome, from the client or from a participant in doubt. */
export type Inquiry = Of<'Inquiry'>;
/** To a participant: the work is done, vote. */
export type PrepareMessage = Of<'Prepare'>;
export type Phase1a = Of<'Phase1a', { rm: NodeId; ballot: number }>;
export type Phase1b = Of<'Phase1b', { rm: NodeId; ballot: number; last: LastProposal }>;
export type Phase2a = Of<'Phase2a', { rm: NodeId } & Proposal>;
export type Phase2b = Of<'Phase2b', { rm: NodeId } & Proposal>;
/** To a leader: the acceptor has promised this higher ballot. */
export type Nack = Of<'Nack', { rm: NodeId; promised: number }>;
export type DecisionMessage = Of<'Commit' | 'Abort'>;

export type Message =
  | Request
  | Inquiry
  | PrepareMessage
  | Phase1a
  | Phase1b
  | Phase2a
  | Phase2b
  | Nack
  | DecisionMessage;

/**
 * A participant's record: the earliest phase in which it may recover. `refused`: it aborted by
 * itself, and voted so.
 */
export type ParticipantRecord = 'working' | 'prepared' | 'refused' | Decision;

/** An acceptor's record: its promise and its accepted vote. */
export type AcceptorRecord =
  | { readonly type: 'promise'; readonly rm: NodeId; readonly ballot: number }
  | ({ readonly type: 'acceptance'; readonly rm: NodeId } & Proposal);

/** A leader's record: the ballot has been begun, and may have a proposal. */
export interface LeaderRecord {
  readonly rm: NodeId;
  readonly ballot: number;
}

/**
 * The result of an operation: the decision for the client, and the value for a read at a
 * participant.
 */
export type Output = Decision | 'old' | 'new';

export type CommitEffect = Effect<
  Message,
  ParticipantRecord | AcceptorRecord | LeaderRecord | Decision,
  Output
>;

/** The message that carries a decision. */
export function decisionType(decision: Decision): 'Commit' | 'Abort' {
  return decision === 'committed' ? 'Commit' : 'Abort';
}

/** In ticks. They do not affect safety. */
export const ticks = {
  /** Between two sendings of the same message. */
  resend: 10,
  /**
   * How long the first leader waits for a vote before it begins a ballot; the second twice as long,
   * and so on.
   */
  voteTimeout: 30,
  /** The limit of the first leader's backoff. */
  voteTimeoutMax: 1920,
} as const;
