/**
 * What stubs, the resolver and the servers of zones say to each other. Messages carry questions and records as data; the wire
 * format is not here.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';

/** What a name stands for. */
export type Content =
  | { readonly type: 'address'; readonly value: string }
  /** Another name, which has the answer (CNAME). */
  | { readonly type: 'alias'; readonly value: string }
  /** There is no such name: a denial is cached, too. */
  | { readonly type: 'none' }
  /** The name is a zone, and this is its server (NS, and the address that goes with it). */
  | { readonly type: 'server'; readonly value: NodeId };

export interface DnsRecord {
  readonly name: string;
  readonly content: Content;
  /** For so many seconds it may be kept. 0: for this answer only. */
  readonly ttl: number;
  /** The edition of the zone that it is from. */
  readonly serial: number;
}

/** Stubs resolve names, and the server of a zone publishes them. */
export type Operation =
  | { readonly type: 'resolve'; readonly name: string }
  | { readonly type: 'publish'; readonly name: string; readonly content: Content };

export interface Setting {
  readonly resolver: NodeId;
  readonly stubs: readonly NodeId[];
  /** Each zone with its server. The root is the zone with the empty name. */
  readonly zones: ReadonlyMap<string, NodeId>;
  /** In seconds, as all that follows: for how long a record may be kept, and a denial. */
  readonly ttl: number;
  readonly negativeTtl: number;
  /** For so much longer a record is better than nothing. */
  readonly staleMax: number;
  /** A question that has waited for so long is asked again, up to `triesMax` times. */
  readonly patience: number;
  readonly triesMax: number;
  /** So many records the resolver holds at most, and so many questions are open. */
  readonly capacity: number;
  /** Nobody else may know it: the identifiers and ports of questions are made of it. */
  readonly secret: string;
  readonly secondTicks: number;
  /** So many numbers a stub takes with one record, see request-numbers.ts. */
  readonly numbersAtOnce: number;
  /** A bound for worlds that are looked at exhaustively: questions between two starts of the resolver. */
  readonly questionsMax: number;
}

type Of<Type extends string, Fields> = Envelope & { readonly type: Type } & Readonly<Fields>;

export type Message =
  | Of<'Resolve', { number: number; name: string }>
  /** Aliases first, then what the last of them stands for; empty: nobody who knows has answered. */
  | Of<'Resolved', { number: number; records: readonly DnsRecord[] }>
  /** The answer must name identifier and port, 16 bits each: whoever has not seen the question has to guess them. */
  | Of<'Question', { id: string; port: string; name: string }>
  | Of<'Answer', { id: string; port: string; name: string; records: readonly DnsRecord[] }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

export interface Published {
  readonly name: string;
  readonly content: Content;
  /** Set by compaction. Otherwise it is one more than that of the record before. */
  readonly serial?: number;
}

export type DnsEffect = Effect<Message, Published | BlockTaken | 'started', readonly DnsRecord[]>;

/** Chains of aliases have an end, and so have answers. */
export const aliasesMax = 8;

/** The root has every name; `b.example` lies in `example`, and `bexample` does not. */
export function isWithin(name: string, zone: string): boolean {
  return zone === '' || name === zone || name.endsWith(`.${zone}`);
}
