/** The messages of Viewstamped Replication, and the effects that nodes ask for. */
import type { Effect, NodeId } from 'lockstep/model';

export type Operation =
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'append'; readonly key: string; readonly value: string };

/** Each client numbers its requests, from 1. */
export interface Request {
  readonly client: NodeId;
  readonly number: number;
  readonly operation: Operation;
}

export type Log = readonly Request[];

/** A replica's log in some view, and the number of its entries that are committed. */
export interface Snapshot {
  readonly view: number;
  readonly log: Log;
  readonly commit: number;
}

/**
 * The content of DoViewChange. `lastNormal` is the latest view in which the sender had the status
 * `normal`.
 */
export interface Vote extends Snapshot {
  readonly lastNormal: number;
}

export type Content = Readonly<
  | { type: 'Request'; request: Request }
  | { type: 'Reply'; view: number; number: number; result: string | null }
  | { type: 'Prepare'; view: number; position: number; request: Request; commit: number }
  | { type: 'PrepareOk'; view: number; position: number }
  | { type: 'Commit'; view: number; commit: number }
  | { type: 'GetState'; view: number; after: number }
  | { type: 'NewState'; view: number; after: number; suffix: Log; commit: number }
  | { type: 'StartViewChange'; view: number }
  | ({ type: 'DoViewChange' } & Vote)
  | ({ type: 'StartView' } & Snapshot)
  | { type: 'Recovery'; nonce: number }
  | ({ type: 'RecoveryResponse'; nonce: number } & Snapshot)
>;

export type Message<Type extends Content['type'] = Content['type']> = Extract<
  Content,
  { type: Type }
> & { readonly source: NodeId; readonly dest: NodeId };

/**
 * All that a replica stores: the number of its restarts, and the latest view that it has joined.
 */
export interface Durable {
  readonly nonce: number;
  readonly view: number;
}

export type Effects = Effect<Message, Durable>;

export function send(source: NodeId, dest: NodeId, content: Content): Effects {
  return { kind: 'send', message: Object.assign({ type: content.type, source, dest }, content) };
}

export function primaryOf(replicas: readonly NodeId[], view: number): NodeId {
  return replicas[view % replicas.length] as NodeId;
}
