/**
 * The replicated state machine: a key-value store, with each client's last answer so that a retry
 * is applied only once.
 */
import { isNewRequest, type RequestTable, recordRequest } from '../lib/client/request-table.ts';
import { sortedMap, withEntry, without } from '../lib/collections/sorted-map.ts';
import type { Answer, Operation, Value } from '../lib/key-value.ts';
import type { NodeId } from '../protocol.ts';

export interface Request {
  readonly client: NodeId;
  readonly number: number;
  readonly operation: Operation;
}

/** `null` is the no-op, with which a new leader fills a gap in the log. */
export type Command = Request | null;

interface Session {
  readonly number: number;
  readonly answer: Answer;
}

export interface Store {
  readonly values: ReadonlyMap<string, Value>;
  readonly sessions: RequestTable<Session>;
}

/** A store as plain data, for messages and records. */
export interface Snapshot {
  readonly values: readonly (readonly [key: string, Value])[];
  readonly sessions: readonly (readonly [client: NodeId, Session])[];
}

export function snapshotOf({ values, sessions }: Store): Snapshot {
  return { values: [...values], sessions: [...sessions] };
}

export function restore({ values, sessions }: Snapshot): Store {
  return { values: sortedMap(values), sessions: sortedMap(sessions) };
}

export const emptyStore: Store = { values: new Map(), sessions: new Map() };

/** Two leaders may have put one request into two slots. Only the first counts. */
export function execute(store: Store, command: Command): Store {
  if (command === null) return store;
  const { client, number, operation } = command;
  if (!isNewRequest(store.sessions, client, number)) return store;
  const { key } = operation;
  const current = store.values.get(key) ?? null;
  const [value, answer] = resultOf(operation, current);
  return {
    values: value === null ? without(store.values, key) : withEntry(store.values, key, value),
    sessions: recordRequest(store.sessions, client, { number, answer }),
  };
}

function resultOf(operation: Operation, current: Value): readonly [Value, Answer] {
  if (operation.type === 'put') return [operation.value, null];
  if (operation.type === 'cas')
    return current === operation.from ? [operation.to, true] : [current, false];
  return [current, current];
}
