/** The messages and durable records of single-decree Paxos. */
import type { Effect, Envelope } from '../../protocol.ts';

/** Ballots are numbers from 1. With n proposers, the i-th owns i, i + n, i + 2n and so on. */
export interface Proposal {
  readonly ballot: number;
  readonly value: string;
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

export type Message =
  | Of<'Prepare', { ballot: number }>
  /** `last` is the proposal that the acceptor has accepted last. */
  | Of<'Promise', { ballot: number; last: Proposal | null }>
  | Of<'Accept', { proposal: Proposal }>
  | Of<'Accepted', { proposal: Proposal }>
  /**
   * The acceptor has promised a higher ballot. Safety does not need this message: it saves hopeless
   * ballots.
   */
  | Of<'Refused', { promised: number }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

/** An acceptor's whole durable state. The last record counts. */
export interface AcceptorRecord {
  readonly promised: number;
  readonly accepted: Proposal | null;
}

/** The last ballot that a proposer has begun. It must never begin one twice. */
export interface ProposerRecord {
  readonly ballot: number;
}

export type DecreeEffect = Effect<Message, AcceptorRecord | ProposerRecord, string>;
