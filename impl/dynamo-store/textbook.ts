/**
 * One key of a Dynamo-style store (DeCandia et al. 2007, sections 4.4, 4.5 and 4.7). Each action of
 * specs/dynamo-store/TextbookDynamo.tla is a function here. It takes a node's state, and returns
 * the next state with a list of effects, or undefined if the action is not enabled.
 *
 * Clients coordinate their own requests, and do not crash. Replicas may.
 */
import { cancelTimer, complete, persist, send, setTimer } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import type { Effect, Envelope, NodeId, Program, Protocol, Step } from '../protocol.ts';

export interface Cluster {
  readonly replicas: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** A get sees every confirmed put only if R + W is more than the number of replicas. */
  readonly R: number;
  readonly W: number;
}

/** A vector clock: how many puts of each client a version includes. */
type Clock = Readonly<Record<NodeId, number>>;

export interface Version {
  readonly value: string;
  readonly clock: Clock;
}

export interface Replica {
  readonly self: NodeId;
  readonly cluster: Cluster;
  /** More than one are siblings. */
  readonly versions: readonly Version[];
}

export interface Client {
  readonly self: NodeId;
  readonly cluster: Cluster;
  readonly phase: 'idle' | 'put' | 'get';
  readonly request: number;
  /** Covers all that this client has read or written. */
  readonly context: Clock;
  readonly heard: ReadonlySet<NodeId>;
  /** The version that it puts, or those that its get has found. */
  readonly found: readonly Version[];
}

export interface Message extends Envelope {
  readonly type: 'Put' | 'Get' | 'Reply' | 'Repair';
  /** Pairs a reply with its request. A repair has none. */
  readonly request?: number;
  readonly versions: readonly Version[];
}

export type Call = { readonly type: 'put'; readonly value: string } | { readonly type: 'get' };

type ClientProgram = Program<Client, Message, never, Call, never, Effect>;
type ReplicaProgram = Program<Replica, Message, readonly Version[], never, never, Effect>;

type Next<Node> = Step<Node> | undefined;

const timeoutTicks = 20;
const antiEntropyTicks = 50;

// Versions (section 4.4)

/** The writer of `a` knew `b`. If neither descends from the other, they are concurrent. */
function descends(a: Version, b: Version): boolean {
  return Object.entries(b.clock).every(([client, puts]) => a.clock[client]! >= puts);
}

/** Adds the new versions, and drops those that are replaced. Concurrent ones all stay. */
function reconcile(known: readonly Version[], received: readonly Version[]): readonly Version[] {
  const news = received.filter((version) => !known.some((other) => descends(other, version)));
  const kept = known.filter((version) => !news.some((other) => descends(other, version)));
  return [...kept, ...news];
}

/** The smallest vector clock that covers all of these. */
function merge(clients: readonly NodeId[], clocks: readonly Clock[]): Clock {
  const highest = (client: NodeId): number => Math.max(0, ...clocks.map((clock) => clock[client]!));
  return Object.fromEntries(clients.map((client) => [client, highest(client)]));
}

// Clients (section 4.5)

/** The new version replaces all that this client has seen, and nothing else.
 *  @spec TextbookDynamo!Put */
export function put(client: Client, value: string): Next<Client> {
  if (client.phase !== 'idle') return undefined;
  const clock = { ...client.context, [client.self]: client.context[client.self]! + 1 };
  return ask({ ...client, phase: 'put', context: clock }, 'Put', [{ value, clock }]);
}

/** @spec TextbookDynamo!Get */
export function get(client: Client): Next<Client> {
  if (client.phase !== 'idle') return undefined;
  return ask({ ...client, phase: 'get' }, 'Get', []);
}

/** All replicas are asked, so the fastest ones make the quorum. */
function ask(client: Client, type: 'Put' | 'Get', versions: readonly Version[]): Step<Client> {
  const { self: source, cluster } = client;
  const request = client.request + 1;
  const requests = cluster.replicas.map((dest) => send({ type, source, dest, request, versions }));
  return {
    state: { ...client, request, heard: new Set(), found: versions },
    effects: [...requests, setTimer('timeout', timeoutTicks)],
  };
}

/** A late reply to an earlier request says nothing about this one.
 *  @spec TextbookDynamo!Collect */
export function collect(client: Client, reply: Message): Next<Client> {
  if (client.phase === 'idle') return undefined;
  if (reply.request !== client.request) return undefined;
  const heard = new Set([...client.heard, reply.source]);
  const found = reconcile(client.found, reply.versions);
  return { state: { ...client, heard, found }, effects: [] };
}

/** @spec TextbookDynamo!EndPut */
export function endPut(client: Client): Next<Client> {
  if (client.phase !== 'put') return undefined;
  if (client.heard.size < client.cluster.W) return undefined;
  return {
    state: { ...client, phase: 'idle' },
    effects: [cancelTimer('timeout'), complete({ type: 'ok', output: null })],
  };
}

/** Returns all siblings. The client's next put replaces them, so it should be their merge.
 *  @spec TextbookDynamo!EndGet */
export function endGet(client: Client): Next<Client> {
  const { self, cluster, heard, found } = client;
  if (client.phase !== 'get') return undefined;
  if (heard.size < cluster.R) return undefined;
  const context = merge(cluster.clients, [client.context, ...found.map(({ clock }) => clock)]);
  const output = found.map(({ value }) => value).sort();
  return {
    state: { ...client, phase: 'idle', context },
    effects: [
      ...repairs(self, [...heard], found),
      cancelTimer('timeout'),
      complete({ type: 'ok', output }),
    ],
  };
}

/** The outcome is unknown: a put is not undone, and may still be read.
 *  @spec TextbookDynamo!GiveUp */
export function giveUp(client: Client): Next<Client> {
  if (client.phase === 'idle') return undefined;
  return {
    state: { ...client, phase: 'idle' },
    effects: [complete({ type: 'info', reason: 'too few replicas have answered' })],
  };
}

// Replicas

/** The versions are on disk before the reply leaves, because the client counts on this copy.
 *  @spec TextbookDynamo!Store */
export function store(replica: Replica, message: Message): Next<Replica> {
  if (message.type !== 'Put' && message.type !== 'Repair') return undefined;
  const versions = reconcile(replica.versions, message.versions);
  const replies = message.type === 'Put' ? [reply(message, [])] : [];
  return { state: { ...replica, versions }, effects: [persist(versions), ...replies] };
}

/** @spec TextbookDynamo!Answer */
export function answer(replica: Replica, message: Message): Next<Replica> {
  if (message.type !== 'Get') return undefined;
  return { state: replica, effects: [reply(message, replica.versions)] };
}

/** Anti-entropy (section 4.7) repairs the key even if no client reads it.
 *  @spec TextbookDynamo!Synchronize */
export function synchronize(replica: Replica): Next<Replica> {
  const { self, cluster, versions } = replica;
  if (versions.length === 0) return undefined;
  const others = cluster.replicas.filter((other) => other !== self);
  return { state: replica, effects: repairs(self, others, versions) };
}

function reply({ source, dest, request }: Message, versions: readonly Version[]): Effect {
  return send({ type: 'Reply', source: dest, dest: source, request, versions });
}

function repairs(source: NodeId, to: readonly NodeId[], versions: readonly Version[]): Effect[] {
  return to.map((dest) => send({ type: 'Repair', source, dest, versions }));
}

// When each action is taken. `andThen(step, action)` continues a step with a further action, if
// that is enabled; without a first step it is undefined.

export function textbookDynamo(cluster: Cluster): Protocol<ClientProgram | ReplicaProgram> {
  const { replicas, clients } = cluster;
  const context = merge(clients, []);
  const client: ClientProgram = {
    start: (self) => ({
      state: { self, cluster, phase: 'idle', request: 0, context, heard: new Set(), found: [] },
      effects: [],
    }),
    call: (state, call) => (call.type === 'put' ? put(state, call.value) : get(state)),
    receive: (state, message) =>
      andThen(collect(state, message), (next) => endPut(next) ?? endGet(next)),
    timeout: giveUp,
  };
  const timer = setTimer('anti-entropy', antiEntropyTicks);
  const replica: ReplicaProgram = {
    start: (self, records) => ({
      state: { self, cluster, versions: records.at(-1) ?? [] },
      effects: [timer],
    }),
    receive: (state, message) => store(state, message) ?? answer(state, message),
    timeout: (state) => andThen({ state, effects: [timer] }, synchronize),
  };
  return {
    name: 'textbook-dynamo',
    nodes: [...replicas, ...clients],
    clients,
    program: (node) => (clients.includes(node) ? client : replica),
  };
}
