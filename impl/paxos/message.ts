/** The messages, durable records and configuration of CASPaxos. */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Answer } from '../lib/key-value.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { Ballot } from './ballot.ts';
import type { Register } from './register.ts';

export interface Setting {
  readonly acceptors: readonly NodeId[];
  /** How many acceptors must promise a ballot, and how many must accept its proposal. */
  readonly prepareQuorum: number;
  readonly acceptQuorum: number;
  /** How many requests a register remembers. */
  readonly remembered: number;
  /** How many ballots a request begins before its client gives up. */
  readonly attemptsMax: number;
  /** The interval at which unfinished removals are retransmitted. */
  readonly removalTicks: number;
  /**
   * How many unfinished removals a client tracks, and how many of the oldest it retransmits at a
   * time.
   */
  readonly removalsMax: number;
  readonly removalBatchMax: number;
  readonly skipFactor: number;
  /** How long an empty register is unused before an acceptor collects it. */
  readonly collectTicks: number;
}

/** A state of a register, and the ballot in which it was proposed. */
export interface Proposal {
  readonly ballot: Ballot;
  readonly register: Register;
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & {
  readonly key: string;
  readonly ballot: Ballot;
} & Readonly<Content>;

export type Message =
  | Of<'Prepare', unknown>
  /** `last`: what the acceptor had accepted before. */
  | Of<'Promise', { last: Proposal }>
  | Of<'Accept', { register: Register }>
  | Of<'Accepted', unknown>
  /** The acceptor has promised a higher ballot. */
  | Of<'Refused', { promised: Ballot }>
  /**
   * The acceptor has refused an empty register, but holds nothing for the key and will accept no
   * lower ballot.
   */
  | Of<'Absent', unknown>
  /** The register is empty in this ballot, and no acceptor holds an older state. */
  | Of<'Remove', unknown>
  /** Acknowledges `Remove`, also if the register stays because it is in use again. */
  | Of<'Removed', unknown>
  /**
   * Repeats the `Accept` of a chosen empty register. Unlike a duplicate `Accept`, it is always
   * answered.
   */
  | Of<'Confirm', { register: Register }>
  /** The answer to `Confirm` of an acceptor that holds the register for a higher ballot. */
  | Of<'Superseded', unknown>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

/** An acceptor's durable records. */
export type AcceptorRecord =
  /** The first record of a disk, with the highest ballot of any removed register. */
  | { readonly type: 'formatted'; readonly removed: Ballot }
  /** `removed`: the watermark of a new cell, if it was pinned. */
  | {
      readonly type: 'promise';
      readonly key: string;
      readonly ballot: Ballot;
      readonly removed?: Ballot;
    }
  | { readonly type: 'removal'; readonly key: string; readonly ballot: Ballot }
  | {
      readonly type: 'acceptance';
      readonly key: string;
      readonly ballot: Ballot;
      readonly register: Register;
    };

export type PaxosEffect = Effect<Message, AcceptorRecord | BlockTaken, Answer>;
