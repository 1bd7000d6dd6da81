/**
 * What clients, agency and companies say to each other. A trip is a list of steps, and each step takes so many of one item
 * from one company: seats, rooms, or money on a card. The last step is the pivot.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';

export interface Wanted {
  readonly company: NodeId;
  /** Any text. What the company does not have is sold out. */
  readonly item: string;
  readonly amount: number;
}

export type Trip = readonly Wanted[];

export type Operation =
  | { readonly type: 'book'; readonly trip: Trip }
  | { readonly type: 'look'; readonly company: NodeId; readonly item: string };

/**
 * How a saga ended, and how many of its steps were asked for. `refused`: the item of the last of them is sold out. `too slow`: that
 * step timed out. `conflict`: the pivot needed what a younger saga holds. After these two, the same trip may succeed later.
 */
export interface Ending {
  readonly result: 'booked' | 'refused' | 'too slow' | 'conflict';
  readonly steps: number;
}

/** A held item may become free or sold: rely on neither. */
export interface Availability {
  readonly free: number;
  readonly held: number;
  readonly sold: number;
}

/** What every node knows. */
export interface Setting {
  readonly agency: NodeId;
  /** Of each company, how many of each item it has. */
  readonly companies: ReadonlyMap<NodeId, ReadonlyMap<string, number>>;
  /** So many sagas may begin before the oldest one has ended: this bounds what companies have to remember. */
  readonly sagasMax: number;
}

/** One step of one saga. Sagas are numbered in the order in which they begin, and steps from 1. */
export interface StepId {
  readonly saga: number;
  readonly step: number;
}

interface Command extends StepId {
  readonly item: string;
  readonly amount: number;
  /** The oldest saga that has not ended. No company is ever asked about an older one, except by a late message. */
  readonly oldest: number;
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

export type Message =
  | Of<'Book', { request: number; trip: Trip }>
  | Of<'Ended', { request: number; ending: Ending }>
  | Of<'Take', Command & { readonly isPivot: boolean }>
  | Of<'Taken', StepId>
  | Of<'Refused', StepId>
  /** The pivot was not done, because waiting for the item could be a deadlock. */
  | Of<'Conflict', StepId>
  /** The compensation. */
  | Of<'GiveBack', Command>
  /** The trip is paid: the company sends the ticket. */
  | Of<'Confirm', Command>
  | Of<'Closed', StepId>
  | Of<'Look', { request: number; item: string }>
  | Of<'Seen', { request: number; seen: Availability }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

/** Who is told how the saga ended. */
export interface Asker {
  readonly client: NodeId;
  readonly request: number;
}

export type AgencyRecord =
  | {
      readonly type: 'begun';
      readonly saga: number;
      readonly asker: Asker;
      readonly trip: Trip;
    }
  /** The next step is asked for. */
  | { readonly type: 'advanced'; readonly saga: number }
  /** The pivot is done. */
  | { readonly type: 'decided'; readonly saga: number }
  | {
      readonly type: 'turned back';
      readonly saga: number;
      readonly result: Exclude<Ending['result'], 'booked'>;
    }
  | { readonly type: 'ended'; readonly saga: number };

/** `held` is the semantic lock. `void`: compensated before it was done. */
export type Mark = 'held' | 'final' | 'refused' | 'conflict' | 'returned' | 'void';

/** A transaction of a company: the step has this mark now, and the item's count is changed with it. */
export interface CompanyRecord extends StepId {
  readonly mark: Mark;
  readonly item: string;
  readonly amount: number;
  /** As the company knew it by then: what it had forgotten stays forgotten after a crash. */
  readonly oldest: number;
}

/** Replaces all records of a company before it. The free count follows from the configured stock. */
export interface CompanySnapshot {
  readonly type: 'snapshot';
  readonly taken: readonly (readonly [item: string, held: number, sold: number])[];
  readonly steps: readonly CompanyRecord[];
  readonly oldest: number;
}

export type SagaEffect = Effect<
  Message,
  AgencyRecord | CompanyRecord | BlockTaken,
  Ending | Availability
>;

/** In ticks. A saga that is not patient gives up more trips; nothing else depends on them. */
export const ticks = { retry: 20, patience: 100 } as const;
