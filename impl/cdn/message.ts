/** The messages and records of the CDN. Requests and responses are those of impl/http-cache. */
import type { Message as HttpMessage, Response } from '../http-cache/message.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';

/** The distance of a target without a route. */
export const unreachable = 65_535;

/** A node's advertisement of its route to `target`. */
export interface Update {
  readonly target: NodeId;
  /** The target's sequence number from which the route derives. */
  readonly seq: number;
  readonly distance: number;
  /** The highest sequence number that any node is known to have requested from the target. */
  readonly requested: number;
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

/** The messages that the overlay network carries. */
export type Payload =
  | HttpMessage
  /**
   * The entries that follow the index `after`. With `truncated`, the edge may have missed earlier
   * ones.
   */
  | Of<'Purge', { after: number; uris: readonly string[]; truncated: boolean }>
  | Of<'PurgeAck', { upTo: number }>;

/** `source` and `dest` are the ends of one hop. A message on a detour also has its own two ends. */
export type Routed = Payload & {
  readonly detour?: { readonly from: NodeId; readonly to: NodeId };
};

export type Message =
  | Routed
  | Of<'Probe', { probe: string; updates: readonly Update[] }>
  | Of<'ProbeReply', { probe: string }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

export type ServerRecord =
  | { readonly type: 'started'; readonly starts: number }
  | {
      readonly type: 'feasible';
      readonly target: NodeId;
      readonly seq: number;
      readonly feasible: number;
    }
  | { readonly type: 'purged'; readonly index: number; readonly uri: string };

export type RecordOf<Type extends ServerRecord['type']> = Extract<
  ServerRecord,
  { readonly type: Type }
>;

export type ServerEffect = Effect<Message, ServerRecord, Response>;

export function recordsOf<Type extends ServerRecord['type']>(
  records: readonly ServerRecord[],
  type: Type,
): readonly RecordOf<Type>[] {
  return records.filter((record): record is RecordOf<Type> => record.type === type);
}
