/**
 * The client of the textbook stores. A call is one transaction, which has the client's name. The
 * client sends one request at a time and never repeats it, so links must not lose or duplicate.
 */
import type { Effect, Envelope, NodeId, Program, Protocol, Step } from '../../protocol.ts';
import { complete, send } from '../effects.ts';

/** A transaction writes its own name, so the value of a read shows whose write it saw. */
export type Value = NodeId | null;

export interface Access {
  readonly type: 'read' | 'write';
  readonly key: string;
}

/** A call returns the value of each of its accesses, or fails if the store aborts it. */
export interface Transaction {
  readonly accesses: readonly Access[];
}

type Body =
  | { readonly type: 'Begin' | 'Commit' }
  | { readonly type: 'Read' | 'Write'; readonly key: string };

export type Request = Envelope & Body;

export interface Reply extends Envelope {
  readonly type: 'Done' | 'Committed' | 'Aborted';
  readonly value: Value;
}

export interface Client {
  readonly self: NodeId;
  /** The first of these is on its way. */
  readonly requests: readonly Body[];
  readonly values: readonly Value[];
}

const store = 'store';

/** The store's answer to the current request of a transaction. */
export function reply(type: Reply['type'], tx: NodeId, value: Value = null): Effect {
  return send({ type, source: store, dest: tx, value });
}

function sendNext(state: Client): Step<Client> {
  return { state, effects: [send({ ...state.requests[0]!, source: state.self, dest: store })] };
}

function requestOf({ type, key }: Access): Body {
  return { type: type === 'read' ? 'Read' : 'Write', key };
}

const client: Program<Client, Reply, never, Transaction, never, Effect> = {
  start: (self) => ({ state: { self, requests: [], values: [] }, effects: [] }),
  call({ self }, { accesses }) {
    const requests: Body[] = [{ type: 'Begin' }, ...accesses.map(requestOf), { type: 'Commit' }];
    return sendNext({ self, requests, values: [] });
  },
  receive({ self, requests: [current, ...requests], values }, { type, value }) {
    if (current === undefined) return undefined;
    if (type === 'Done')
      return sendNext({ self, requests, values: 'key' in current ? [...values, value] : values });
    const outcome =
      type === 'Committed'
        ? complete({ type: 'ok', output: values })
        : complete({ type: 'fail', reason: 'aborted' });
    return { state: { self, requests: [], values: [] }, effects: [outcome] };
  },
};

/** The node `store` runs `program`, and each transaction has a client. */
export function withClients<Store extends ReturnType<Protocol['program']>>(
  name: string,
  transactions: readonly NodeId[],
  program: Store,
): Protocol<Store | typeof client> {
  return {
    name,
    nodes: [store, ...transactions],
    clients: transactions,
    program: (node) => (node === store ? program : client),
  };
}
