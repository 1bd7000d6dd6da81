/**
 * One server's share of the variables of specs/chain-replication/ChainState.tla, and what follows
 * from them. All of it is volatile but the incarnation: a server that crashed restarts empty, as a
 * new incarnation.
 */

import { type RequestTable, recordRequest } from '../lib/client/request-table.ts';
import { withEntry } from '../lib/collections/sorted-map.ts';
import type { NodeId, Step } from '../protocol.ts';
import {
  type Ack,
  type Attach,
  type ChainEffect,
  type Configuration,
  type HandOver,
  predecessor,
  type RequestMessage,
  type Retire,
  successor,
  type Update,
  type VersionQuery,
  type VersionReply,
} from './message.ts';
import { apply, emptyStore, type Request, type Store } from './store.ts';

/**
 * A server is Joining until it has its predecessor's history; the Tail is the last that has it, and
 * answers.
 */
export type Role = 'Spare' | 'Joining' | 'Member' | 'Tail' | 'Retired';

export interface Server {
  readonly self: NodeId;
  readonly master: NodeId;
  readonly role: Role;
  readonly incarnation: number;
  /** The configuration it acts on; `noView` while it is in no chain. */
  readonly view: Configuration;
  /** Hist_s, by position from 1: a prefix of the predecessor's (UpdatePropagationInv). */
  readonly hist: ReadonlyMap<number, Request>;
  /** How many updates went to the successor; -1 until the successor has attached in this view. */
  readonly forwarded: number;
  /**
   * The number of updates that the tail is known to have processed. Sent_s consists of the later
   * ones (InprocessInv).
   */
  readonly committed: number;
  /** The number of these that were acknowledged to the predecessor. */
  readonly announced: number;
  /** The store after the first `committed` updates. The spec computes it from `hist` each time. */
  readonly store: Store;
  /** The highest request number of each client in `hist`: for deduplication. */
  readonly latest: RequestTable;
}

export type ServerStep = Step<Server, ChainEffect>;

/** The actions of a server, with their inputs, in the order of the spec. */
export interface ServerInputs {
  AcceptUpdate: { readonly message: RequestMessage };
  Forward: undefined;
  ReceiveUpdate: { readonly message: Update };
  Commit: undefined;
  Acknowledge: undefined;
  ReceiveAck: { readonly message: Ack };
  AnswerQuery: { readonly message: RequestMessage };
  AdoptView: { readonly config: Configuration };
  ReceiveAttach: { readonly message: Attach };
  HandOver: undefined;
  ReceiveHandOver: { readonly message: HandOver };
  ReceiveRetire: { readonly message: Retire };
  ReadClean: { readonly message: RequestMessage };
  QueryVersion: { readonly message: RequestMessage };
  ReceiveVersionQuery: { readonly message: VersionQuery };
  ReceiveVersionReply: { readonly message: VersionReply };
}

export const noView: Configuration = { epoch: 0, chain: [], incarnation: {} };

/** The state of a server that is in no chain. */
export function emptyServer(
  identity: Pick<Server, 'self' | 'master' | 'role' | 'incarnation'>,
): Server {
  return {
    ...identity,
    view: noView,
    hist: new Map(),
    forwarded: -1,
    committed: 0,
    announced: 0,
    store: emptyStore,
    latest: new Map(),
  };
}

export function isActive({ role }: Server): boolean {
  return role === 'Joining' || role === 'Member' || role === 'Tail';
}

/** Whether the server has every update that was acknowledged to a client. */
export function isComplete({ role }: Server): boolean {
  return role === 'Member' || role === 'Tail';
}

export function predecessorOf(server: Server): NodeId | undefined {
  return predecessor(server.view, server.self);
}

export function successorOf(server: Server): NodeId | undefined {
  return successor(server.view, server.self);
}

/** Does the message come from the epoch in which the server acts? */
export function isCurrent(server: Server, message: { readonly epoch: number }): boolean {
  return isActive(server) && message.epoch === server.view.epoch;
}

/** The fields that change when one more update is received. */
export function withUpdate(server: Server, request: Request): Pick<Server, 'hist' | 'latest'> {
  return {
    hist: withEntry(server.hist, server.hist.size + 1, request),
    latest: recordRequest(server.latest, request.client, request.number),
  };
}

/**
 * The fields that change when the first `committed` updates are known to be processed; never fewer
 * than before.
 */
export function withCommitted(
  server: Server,
  committed: number,
): Pick<Server, 'committed' | 'store'> {
  let { store } = server;
  for (let position = server.committed + 1; position <= committed; position++) {
    store = apply(store, server.hist.get(position) as Request, position);
  }
  return { committed: Math.max(server.committed, committed), store };
}
