/** The operations and messages of a service in cells. */
import type { Answer, Operation as KeyOperation, Value } from '../lib/key-value.ts';
import type { NodeId } from '../protocol.ts';
import type { Change } from './change-feed.ts';
import type { Shard } from './shuffle-shard.ts';

/**
 * Each tenant has a key-value store. `isPoison` injects the fault: it marks a request that hits a
 * fatal bug in a worker.
 */
export type Operation = KeyOperation & { readonly tenant: string; readonly isPoison?: boolean };

export interface Request {
  readonly client: NodeId;
  readonly number: number;
  readonly operation: Operation;
}

/** The epoch counts the placements of the tenant. */
export interface Route {
  readonly cell: NodeId;
  readonly epoch: number;
  readonly shard: Shard;
}

/**
 * A tenant's rows are its keys, and each client's last write with its answer. So duplicates are
 * detected after a migration too.
 */
export type Row = Value | { readonly number: number; readonly answer: Answer };

/** Every message of a placement has the epoch that the tenant is to get. */
export interface Placement {
  readonly tenant: string;
  readonly epoch: number;
}

interface Bodies {
  /**
   * The path of a request: client to router, router to worker, worker to store, and store to
   * client.
   */
  Request: { request: Request; attempt: number };
  Forward: { request: Request };
  Execute: { request: Request };
  Reply: { number: number; answer: Answer };
  /** The controller's changes of the route table, and a router's acknowledgement. */
  Routes: { changes: readonly Change<Route>[] };
  Learned: { version: number };
  /** `from` is null for a new tenant. */
  Import: Placement & { from: NodeId | null };
  Pull: Placement & { cursor: number };
  /** `isLast`: the source is fenced, and has nothing after these changes. */
  Batch: Placement & { cursor: number; changes: readonly Change<Row>[]; isLast: boolean };
  Imported: Placement;
  Drop: Placement;
  Dropped: Placement;
}

export type MessageOf<Type extends keyof Bodies> = Readonly<
  { type: Type; source: NodeId; dest: NodeId } & Bodies[Type]
>;
export type Message = { [Type in keyof Bodies]: MessageOf<Type> }[keyof Bodies];
