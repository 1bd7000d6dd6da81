/**
 * Leader election by a lease, with fencing tokens: specs/leader-lease/TextbookLease.tla as code.
 * Clients compete for a lock that expires. The winner sends the lease's token with each write, and
 * the storage rejects the writes of a leader that was replaced. A lease is not renewed or released.
 */
import { protocolOf } from '../lib/define-protocol.ts';
import { cancelTimer, complete, persist, send, setTimer } from '../lib/effects.ts';
import type { Envelope, NodeId, Program, Protocol, Step } from '../protocol.ts';

const store = 'store';
const storage = 'storage';

const leaseTicks = 40;
const retryTicks = 10;

interface Acquire extends Envelope {
  readonly type: 'Acquire';
}

interface Granted extends Envelope {
  readonly type: 'Granted';
  readonly token: number;
}

interface Write extends Envelope {
  readonly type: 'Write';
  readonly token: number;
  readonly value: string;
}

/**
 * The storage's reply repeats the write, so that the client knows which one is meant. So a client
 * must not write the same value twice under one lease.
 */
interface Reply extends Envelope {
  readonly type: 'Accepted' | 'Rejected';
  readonly token: number;
  readonly value: string;
}

/** `acquire` returns a token once the client leads. `write` returns whether it was accepted. */
export type Operation =
  | { readonly type: 'acquire' }
  | { readonly type: 'write'; readonly value: string };

// A client

export interface Client {
  readonly self: NodeId;
  /** The token of the latest lease that this client has received, or 0. Durable. */
  readonly token: number;
  /** Whether it believes that it is the leader. It may be wrong. */
  readonly leads: boolean;
  /** The request that waits for its reply. */
  readonly request: Acquire | Write | null;
}

/** @spec TextbookLease!Acquire */
function acquire(client: Client): Step<Client> | undefined {
  if (client.leads) return undefined;
  return ask(client, { type: 'Acquire', source: client.self, dest: store });
}

/**
 * The client's timer starts later than the store's, so the two disagree on when the lease ends.
 * @spec TextbookLease!Lead
 */
function lead(client: Client, { token }: Granted): Step<Client> | undefined {
  if (client.request?.type !== 'Acquire') return undefined;
  if (token <= client.token) return undefined;
  return {
    state: { ...client, token, leads: true, request: null },
    effects: [
      persist(token),
      cancelTimer('retry'),
      setTimer('lease', leaseTicks),
      complete({ type: 'ok', output: token }),
    ],
  };
}

/**
 * The guard protects nothing: the process may be paused right after it, for longer than the lease.
 * @spec TextbookLease!Write
 */
function write(client: Client, value: string): Step<Client> | undefined {
  if (!client.leads) return undefined;
  const { self, token } = client;
  return ask(client, { type: 'Write', source: self, dest: storage, token, value });
}

/** @spec TextbookLease!StepDown */
function stepDown(client: Client): Step<Client> {
  return { state: { ...client, leads: false }, effects: [] };
}

/** Sends a request, and repeats it until it is answered. */
function ask(client: Client, request: Acquire | Write): Step<Client> {
  return {
    state: { ...client, request },
    effects: [send(request), setTimer('retry', retryTicks)],
  };
}

function finishWrite(client: Client, reply: Reply): Step<Client> | undefined {
  const { request } = client;
  if (request?.type !== 'Write') return undefined;
  if (reply.token !== request.token || reply.value !== request.value) return undefined;
  return {
    state: { ...client, request: null },
    effects: [cancelTimer('retry'), complete({ type: 'ok', output: reply.type === 'Accepted' })],
  };
}

const clientProgram: Program<Client, Envelope, unknown, Operation> = {
  // A client that restarts has lost its timer, so it must assume that its lease is over.
  start: (self, tokens: readonly number[]) => ({
    state: { self, token: tokens.at(-1) ?? 0, leads: false, request: null },
    effects: [],
  }),
  call: (client, operation) =>
    operation.type === 'acquire' ? acquire(client) : write(client, operation.value),
  receive: (client, message: Granted | Reply) =>
    message.type === 'Granted' ? lead(client, message) : finishWrite(client, message),
  timeout(client, timer) {
    if (timer === 'lease') return stepDown(client);
    return client.request === null ? undefined : ask(client, client.request);
  },
};

// The lock store

/** Both fields are durable. A store that forgot `issued` would give the same token twice. */
export interface Store {
  readonly holder: NodeId | null;
  /** The token of the latest lease, or 0. */
  readonly issued: number;
}

/**
 * A compare-and-swap. A client that finds the lock taken gets no reply, and asks again later.
 * @spec TextbookLease!Grant
 */
function grant({ holder, issued }: Store, { source }: Acquire): Step<Store> | undefined {
  if (holder !== null) return undefined;
  const state: Store = { holder: source, issued: issued + 1 };
  const granted: Granted = { type: 'Granted', source: store, dest: source, token: state.issued };
  return { state, effects: [persist(state), setTimer('lease', leaseTicks), send(granted)] };
}

/** @spec TextbookLease!Expire */
function expire({ issued }: Store): Step<Store> {
  const state: Store = { holder: null, issued };
  return { state, effects: [persist(state)] };
}

/** After a restart the store does not know how old the lease is, so its whole time runs again. */
function startStore(_self: NodeId, records: readonly Store[]): Step<Store> {
  const state = records.at(-1) ?? { holder: null, issued: 0 };
  return { state, effects: state.holder === null ? [] : [setTimer('lease', leaseTicks)] };
}

const storeProgram: Program<Store> = { start: startStore, receive: grant, timeout: expire };

// The storage

/** The fence and the data are one record, so that a crash cannot keep one without the other. */
interface Storage {
  /** The token with which the data was written, or 0. */
  readonly fence: number;
  readonly data: string | null;
}

/**
 * An equal token passes, since a leader may write many times.
 * @spec TextbookLease!Accept
 */
function accept({ fence }: Storage, request: Write): Step<Storage> | undefined {
  if (request.token < fence) return undefined;
  const state: Storage = { fence: request.token, data: request.value };
  return { state, effects: [persist(state), send(replyTo(request, 'Accepted'))] };
}

/** @spec TextbookLease!Reject */
function reject(state: Storage, request: Write): Step<Storage> {
  return { state, effects: [send(replyTo(request, 'Rejected'))] };
}

function replyTo({ source, token, value }: Write, type: Reply['type']): Reply {
  return { type, source: storage, dest: source, token, value };
}

type Role = typeof clientProgram | typeof storeProgram | typeof storageProgram;

const storageProgram: Program<Storage> = {
  start: (_self, records: readonly Storage[]) => ({
    state: records.at(-1) ?? { fence: 0, data: null },
    effects: [],
  }),
  receive: (state, request: Write) => accept(state, request) ?? reject(state, request),
};

/** The clients, a lock store named `store`, and a storage named `storage`. */
export function textbookLease(clients: readonly NodeId[]): Protocol<Role> {
  const programs = new Map<NodeId, Role>([
    ...clients.map((client) => [client, clientProgram] as const),
    [store, storeProgram],
    [storage, storageProgram],
  ]);
  return protocolOf('leader-lease/textbook', programs, clients);
}
