/**
 * The records and messages of stub resolvers, the recursive resolver and authoritative servers.
 * Messages are plain data; the wire format is in the listener. The address of a server is its node
 * name.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';

/** The types that a query can ask for. */
export const recordTypes = ['A', 'AAAA', 'TXT'] as const;
export type RecordType = (typeof recordTypes)[number];

/** The type and data of a record, or of a negative answer. */
export type Content =
  /** An A record. */
  | { readonly type: 'address'; readonly value: string }
  | { readonly type: 'AAAA'; readonly value: string }
  | { readonly type: 'TXT'; readonly value: string }
  /** A CNAME record: the name stands for another name, for every type. */
  | { readonly type: 'alias'; readonly value: string }
  /** NXDOMAIN: the name has no record of any type. Publishing it deletes the name. */
  | { readonly type: 'none' }
  /** NODATA: the name has no record of this type. Publishing it deletes that record. */
  | { readonly type: 'nodata'; readonly value: RecordType }
  /** An NS record: the name is a zone, delegated to the server with this host name. */
  | { readonly type: 'NS'; readonly value: string }
  /** A delegation to a server without a host name, by its address. */
  | { readonly type: 'server'; readonly value: NodeId };

export interface DnsRecord {
  readonly name: string;
  readonly content: Content;
  /** The seconds for which it may be cached. With 0 it serves only the request in progress. */
  readonly ttl: number;
  /** The serial of the zone's version that it comes from. */
  readonly serial: number;
}

export interface Question {
  readonly name: string;
  /** Default: A. */
  readonly recordType?: RecordType;
}

/** Stubs resolve names, and the primary server of a zone publishes records. */
export type Operation =
  | ({ readonly type: 'resolve' } & Question)
  | { readonly type: 'publish'; readonly name: string; readonly content: Content };

type Of<Type extends string, Fields> = Envelope & { readonly type: Type } & Readonly<Fields>;

/**
 * The ID and the source port of a query have 16 bits each. An off-path attacker has to guess both.
 */
type Query = Question & { id: string; port: string };

export type Message =
  | Of<'Resolve', Question & { number: number }>
  /** The CNAME chain in order, and then the result for its target. No records means SERVFAIL. */
  | Of<'Resolved', { number: number; records: readonly DnsRecord[] }>
  | Of<'Question', Query>
  /**
   * An answer or a referral; a lame server sends no records. `glue` has the addresses of a
   * referral's servers.
   */
  | Of<'Answer', Query & { records: readonly DnsRecord[]; glue?: readonly DnsRecord[] }>
  | Of<'Notify', { serial: number }>
  /** Asks for the names that changed after `serial`. */
  | Of<'Refresh', { number: number; serial: number }>
  /**
   * All records of each name that changed up to `serial`. `isLast` says that this is the primary's
   * serial.
   */
  | Of<'Transfer', { number: number; serial: number; names: readonly Owner[]; isLast: boolean }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

/** A name with its records and deletions, oldest first. */
export type Owner = readonly [name: string, records: readonly DnsRecord[]];

export interface Published {
  readonly name: string;
  readonly content: Content;
  /** Set by compaction. Otherwise it is one more than that of the previous record. */
  readonly serial?: number;
}

export type DnsEffect = Effect<Message, Published | BlockTaken | 'started', readonly DnsRecord[]>;

/** The root contains every name; `b.example` is within `example`, and `bexample` is not. */
export function isWithin(name: string, zone: string): boolean {
  return zone === '' || name === zone || name.endsWith(`.${zone}`);
}

export function isDelegation({ content }: Pick<DnsRecord, 'content'>): boolean {
  return content.type === 'NS' || content.type === 'server';
}

/** The one query type that this content answers. CNAME and NXDOMAIN answer all, and have none. */
export function typeOf(content: Content): RecordType | undefined {
  if (content.type === 'address') return 'A';
  if (content.type === 'nodata') return content.value;
  return content.type === 'AAAA' || content.type === 'TXT' ? content.type : undefined;
}

/** The question for another name, or for the same one, without other fields. */
export function questionFor(name: string, { recordType }: Question): Question {
  return recordType === undefined ? { name } : { name, recordType };
}

export function keyOfQuestion({ name, recordType = 'A' }: Question): string {
  return `${recordType} ${name}`;
}
