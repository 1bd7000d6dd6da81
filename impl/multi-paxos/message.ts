/** The messages, durable records and configuration of Multi-Paxos. */
import type { Answer } from '../lib/key-value.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { Command, Request, Snapshot } from './store.ts';

export interface Setting {
  /** With n servers, the i-th owns the ballots i, i + n, i + 2n and so on. */
  readonly servers: readonly NodeId[];
  readonly heartbeatTicks: number;
  readonly electionTicks: number;
  /** The number of applied commands that a server keeps for lagging peers. */
  readonly retained: number;
  readonly votesMax: number;
  readonly ballotMax: number;
}

/** An acceptor's last vote in a slot. Slots count from 1. */
export interface Vote {
  readonly slot: number;
  readonly ballot: number;
  readonly command: Command;
}

/**
 * A chosen prefix of the log, up to the slot `through`: its last commands, or the store that it has
 * built.
 */
export type Prefix =
  | { readonly type: 'commands'; readonly through: number; readonly commands: readonly Command[] }
  | { readonly type: 'snapshot'; readonly through: number; readonly store: Snapshot };

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

/** `applied` is always the length of the sender's chosen prefix. */
export type Message =
  | Of<'Request', { request: Request }>
  | Of<'Reply', { number: number; answer: Answer }>
  | Of<'Redirect', { number: number; leader: NodeId }>
  /** Phase 1a, for all slots at once. */
  | Of<'Prepare', { ballot: number; applied: number }>
  /** Phase 1b: the chosen commands that the candidate lacks, and the votes in all later slots. */
  | Of<'Promise', { ballot: number; prefix: Prefix; votes: readonly Vote[] }>
  | Of<'Accept', Vote & { applied: number }>
  | Of<'Accepted', { ballot: number; slot: number }>
  | Of<'Refused', { promised: number }>
  | Of<'Heartbeat', { ballot: number; applied: number }>
  /** `isBehind`: the follower could not apply all that the heartbeat has announced. */
  | Of<'Alive', { ballot: number; applied: number; isBehind: boolean }>
  | Of<'CatchUp', { prefix: Prefix }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

/** A promise with the votes that are cast under it, or more of the chosen prefix. */
export type ServerRecord =
  | { readonly type: 'promise'; readonly ballot: number; readonly votes: readonly Vote[] }
  | Prefix
  /** Written only by compaction. */
  | { readonly type: 'log'; readonly commands: readonly (readonly [slot: number, Command])[] };

export type ServerEffect = Effect<Message, ServerRecord, never>;
