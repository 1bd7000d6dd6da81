/**
 * The replicated object: a map from keys to values with get, read, put and compare-and-set, and a
 * deduplication table with each client's last request. The protocol looks at an operation to tell
 * queries from updates, and CRAQ looks at its key; the rest is here.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';
import type { Answer, Operation as KeyValueOperation, Value } from '../lib/key-value.ts';
import type { NodeId } from '../protocol.ts';

/** `get` is for the tail. */
export type Operation =
  | KeyValueOperation
  /** For any server, see craq.ts. It may lack the newest `bound` versions of the key. */
  | { readonly type: 'read'; readonly key: string; readonly bound: number };

/** A client's request. Clients number their requests from 1 and make one after another. */
export interface Request {
  readonly client: NodeId;
  readonly number: number;
  readonly operation: Operation;
}

/** A client's last processed update, with the reply that a retry gets. */
export interface Session {
  readonly number: number;
  /** The position in the history, from 1. */
  readonly position: number;
  readonly answer: Answer;
}

/** A version of a key is the position of an update of it; position 0: it was never updated. */
export interface Version {
  readonly position: number;
  readonly value: Value;
}

/** The state after the first `committed` updates of a history: the newest version of each key. */
export interface Store {
  readonly versions: ReadonlyMap<string, Version>;
  readonly sessions: ReadonlyMap<NodeId, Session>;
}

export const emptyStore: Store = { versions: new Map(), sessions: new Map() };

const never: Version = { position: 0, value: null };

export function versionOf(store: Store, key: string): Version {
  return store.versions.get(key) ?? never;
}

/** A compare-and-set is an update even where it changes nothing: only the tail knows that. */
export function isQuery(operation: Operation): boolean {
  return operation.type === 'get' || operation.type === 'read';
}

/** The result of an operation in this state of the store. */
export function answer(store: Store, operation: Operation): Answer {
  const current = versionOf(store, operation.key).value;
  switch (operation.type) {
    case 'get':
    case 'read':
      return current;
    case 'put':
      return null;
    case 'cas':
      return current === operation.from;
  }
}

/** The store after this update, which is the one at `position` of the history. */
export function apply(store: Store, request: Request, position: number): Store {
  const { client, number, operation } = request;
  const given = answer(store, operation);
  const session = { number, position, answer: given };
  const version = { position, value: valueAfter(store, operation) };
  return {
    versions: withEntry(store.versions, operation.key, version),
    sessions: withEntry(store.sessions, client, session),
  };
}

/** A compare-and-set that finds another value makes a version too, of the same value. */
function valueAfter(store: Store, operation: Operation): Value {
  const { value } = versionOf(store, operation.key);
  switch (operation.type) {
    case 'get':
    case 'read':
      return value;
    case 'put':
      return operation.value;
    case 'cas':
      return value === operation.from ? operation.to : value;
  }
}
