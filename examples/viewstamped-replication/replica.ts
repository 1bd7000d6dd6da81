/**
 * The state of a replica, and the parts of steps that normal operation, view changes and recovery
 * share.
 */
import type { NodeId, Step } from 'lockstep/model';
import {
  type Content,
  type Effects,
  type Log,
  type Message,
  primaryOf,
  type Request,
  type Snapshot,
  send,
  type Vote,
} from './messages.ts';

/** The published bugs of the paper. README.md describes them. */
export type Bug = 'state transfer' | 'recovery';

export interface Replica {
  readonly self: NodeId;
  readonly replicas: readonly NodeId[];
  readonly bug: Bug | undefined;
  readonly status: 'normal' | 'transferring' | 'changing' | 'recovering';
  readonly view: number;
  readonly lastNormal: number;
  readonly nonce: number;
  readonly log: Log;
  /** The first `commit` entries of the log have been applied to `store`. */
  readonly commit: number;
  readonly store: ReadonlyMap<string, string>;
  /** The client table: each client's last request in the log, and its last executed one. */
  readonly logged: ReadonlyMap<NodeId, number>;
  readonly executed: ReadonlyMap<NodeId, Pick<Message<'Reply'>, 'number' | 'result'>>;
  /** On the primary: the length of each backup's log in this view. */
  readonly acknowledged: ReadonlyMap<NodeId, number>;
  /** In a view change: the senders of StartViewChange, and the content of each DoViewChange. */
  readonly joined: ReadonlySet<NodeId>;
  readonly votes: ReadonlyMap<NodeId, Vote>;
  /** In recovery: the response of each other replica. */
  readonly responses: ReadonlyMap<NodeId, Snapshot>;
}

export type Next = Step<Replica, Effects>;

/** The number of failures that the group tolerates. */
export const faultsOf = ({ replicas }: Replica): number => (replicas.length - 1) >> 1;

export function isPrimary({ self, replicas, status, view }: Replica): boolean {
  return status === 'normal' && primaryOf(replicas, view) === self;
}

export function broadcast({ self, replicas }: Replica, content: Content): Effects[] {
  return replicas.filter((node) => node !== self).map((node) => send(self, node, content));
}

/** The primary's heartbeat, or the timeout after which another replica starts a view change. */
export function resetTimer(replica: Replica): Effects {
  const ticks = isPrimary(replica) ? 4 : 12 + 2 * replica.replicas.indexOf(replica.self);
  return { kind: 'setTimer', timer: 'timeout', ticks };
}

/**
 * The paper stores nothing, and so a replica that crashes forgets which view changes it has
 * supported.
 */
export function persistView({ bug, nonce, view: old }: Replica, view: number): Effects[] {
  if (bug === 'recovery' || view === old) return [];
  return [{ kind: 'persist', record: { nonce, view } }];
}

export function acknowledge({ self, replicas, view, log }: Replica): Effects {
  return send(self, primaryOf(replicas, view), { type: 'PrepareOk', view, position: log.length });
}

export function withRequest(replica: Replica, request: Request): Replica {
  const logged = new Map(replica.logged).set(request.client, request.number);
  return { ...replica, log: [...replica.log, request], logged };
}

/** The client table is rebuilt, because the new log may lack requests that the old one had. */
export function inView(replica: Replica, view: number, log: Log): Replica {
  return {
    ...replica,
    status: 'normal',
    view,
    lastNormal: view,
    log,
    logged: new Map(log.map(({ client, number }) => [client, number])),
    acknowledged: new Map(),
    joined: new Set(),
    votes: new Map(),
    responses: new Map(),
  };
}

/** Becomes a backup in the view of the snapshot. */
export function adopt(replica: Replica, { view, log, commit }: Snapshot): Next {
  const { state } = execute(inView(replica, view, log), commit);
  return { state, effects: [...persistView(replica, view), acknowledge(state), resetTimer(state)] };
}

/** Applies the log up to `commit`. Only the primary replies to clients. */
export function execute(replica: Replica, commit: number): Next {
  const due = replica.log.slice(replica.commit, commit);
  if (due.length === 0) return { state: replica, effects: [] };
  const { self, view } = replica;
  const store = new Map(replica.store);
  const executed = new Map(replica.executed);
  const replies = due.map(({ client, number, operation }) => {
    const value = store.get(operation.key);
    if (operation.type === 'append') store.set(operation.key, (value ?? '') + operation.value);
    const result = operation.type === 'get' ? (value ?? null) : null;
    executed.set(client, { number, result });
    return send(self, client, { type: 'Reply', view, number, result });
  });
  const state = { ...replica, commit: replica.commit + due.length, store, executed };
  return { state, effects: isPrimary(replica) ? replies : [] };
}
