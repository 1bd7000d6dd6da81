/**
 * Consistent hashing for a web cache: specs/consistent-hashing/TextbookRing.tla as code. Servers
 * and keys are hashed onto one ring, and a client asks the first server clockwise from the key.
 * There are no virtual nodes and no replicas, and no data is handed over: a key that moves misses.
 */
import { protocolOf } from '../lib/define-protocol.ts';
import { cancelTimer, complete, send, setTimer } from '../lib/effects.ts';
import { murmur3 } from '../lib/hash/murmur3.ts';
import type { Envelope, NodeId, Program, Protocol, Step } from '../protocol.ts';

const retryTicks = 10;

// The ring

/** Positions are degrees, so that a ring is easy to draw. Real ones have 2^32 positions or more. */
export const ringSize = 360;

/** Every client must use the same function, on any machine and after any restart. */
export function hash(name: string): number {
  return murmur3(name) % ringSize;
}

/**
 * How far it is from the key to the server, clockwise. After the last position comes the first.
 * This does not depend on which other servers there are, which is why so few keys move.
 */
function distance(key: string, server: NodeId): number {
  return (hash(server) + ringSize - hash(key)) % ringSize;
}

/** The first server clockwise from the key. With many servers, sort them once and bisect. */
export function owner(key: string, servers: ReadonlySet<NodeId>): NodeId {
  return [...servers].reduce((nearest, server) =>
    distance(key, server) < distance(key, nearest) ? server : nearest,
  );
}

// Messages and operations

interface Get extends Envelope {
  readonly type: 'Get';
  readonly key: string;
}

/** The content of a page never changes, so it is left out. */
interface Page extends Envelope {
  readonly type: 'Page';
  readonly key: string;
  readonly isHit: boolean;
}

/** `join` and `leave` tell one client of a change. `get` returns a `Served`. */
export type Operation =
  | { readonly type: 'join' | 'leave'; readonly server: NodeId }
  | { readonly type: 'get'; readonly key: string };

export interface Served {
  readonly server: NodeId;
  readonly isHit: boolean;
}

// A client

export interface Client {
  readonly self: NodeId;
  /** The servers on the ring, as far as this client knows. Other clients may know others. */
  readonly view: ReadonlySet<NodeId>;
  /** The request that waits for its page. */
  readonly request: Get | null;
}

/**
 * The new server takes over the arc before its position. No other node is told.
 * @spec TextbookRing!Join
 */
function join(client: Client, server: NodeId): Step<Client> | undefined {
  if (client.view.has(server)) return undefined;
  return withView(client, [...client.view, server]);
}

/**
 * The server's arc falls to the next server clockwise.
 * @spec TextbookRing!Leave
 */
function leave(client: Client, server: NodeId): Step<Client> | undefined {
  if (!client.view.has(server)) return undefined;
  if (client.view.size === 1) return undefined;
  const others = [...client.view].filter((other) => other !== server);
  return withView(client, others);
}

function withView(client: Client, servers: readonly NodeId[]): Step<Client> {
  return {
    state: { ...client, view: new Set(servers) },
    effects: [complete({ type: 'ok', output: null })],
  };
}

/**
 * The client computes the owner by itself, so a lookup needs no directory and takes one hop.
 * @spec TextbookRing!Get
 */
function get(client: Client, key: string): Step<Client> {
  const request: Get = { type: 'Get', source: client.self, dest: owner(key, client.view), key };
  return {
    state: { ...client, request },
    effects: [send(request), setTimer('retry', retryTicks)],
  };
}

function finishGet(client: Client, page: Page): Step<Client> | undefined {
  if (page.key !== client.request?.key || page.source !== client.request.dest) return undefined;
  const output: Served = { server: page.source, isHit: page.isHit };
  return {
    state: { ...client, request: null },
    effects: [cancelTimer('retry'), complete({ type: 'ok', output })],
  };
}

function clientProgram(first: readonly NodeId[]): Program<Client, Envelope, unknown, Operation> {
  return {
    start: (self) => ({ state: { self, view: new Set(first), request: null }, effects: [] }),
    call(client, operation: Operation) {
      if (operation.type === 'get') return get(client, operation.key);
      if (operation.type === 'join') return join(client, operation.server);
      return leave(client, operation.server);
    },
    receive: finishGet,
    timeout: (client) => (client.request === null ? undefined : get(client, client.request.key)),
  };
}

// A server. It knows nothing of the ring, and serves any key.

interface Server {
  /** The keys whose pages it has. */
  readonly cached: ReadonlySet<string>;
}

/** @spec TextbookRing!Hit */
function hit(server: Server, request: Get): Step<Server> | undefined {
  if (!server.cached.has(request.key)) return undefined;
  return { state: server, effects: [send(pageFor(request, true))] };
}

/**
 * Here the server would fetch the page from the web site: the cost that the ring keeps low.
 * @spec TextbookRing!Miss
 */
function miss(server: Server, request: Get): Step<Server> {
  const cached = new Set([...server.cached, request.key]);
  return { state: { cached }, effects: [send(pageFor(request, false))] };
}

function pageFor({ source, dest, key }: Get, isHit: boolean): Page {
  return { type: 'Page', source: dest, dest: source, key, isHit };
}

type Role = ReturnType<typeof clientProgram> | typeof serverProgram;

const serverProgram: Program<Server> = {
  start: () => ({ state: { cached: new Set() }, effects: [] }),
  receive: (server, request: Get) => hit(server, request) ?? miss(server, request),
};

interface Nodes {
  readonly clients: readonly NodeId[];
  readonly servers: readonly NodeId[];
  /** The servers that every client knows at first. */
  readonly first: readonly NodeId[];
}

/** Throws if two servers have the same position, because clients could then disagree on a tie. */
export function textbookRing({ clients, servers, first }: Nodes): Protocol<Role> {
  if (new Set(servers.map(hash)).size < servers.length) {
    throw new RangeError('two servers have the same position on the ring: rename one of them');
  }
  const programs = new Map<NodeId, Role>([
    ...clients.map((client) => [client, clientProgram(first)] as const),
    ...servers.map((server) => [server, serverProgram] as const),
  ]);
  return protocolOf('consistent-hashing/textbook', programs, clients);
}
