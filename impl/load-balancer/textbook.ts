/**
 * One load balancer: specs/load-balancer/TextbookLoadBalancer.tla as code. It routes each request
 * to the better of two random backends, and ejects those that miss their health checks. A backend
 * can break, and then fails every request. Nodes do not crash, and only checks are lost.
 */
import { protocolOf } from '../lib/define-protocol.ts';
import { complete, send, setTimer } from '../lib/effects.ts';
import type { Envelope, NodeId, Program, Protocol, Step } from '../protocol.ts';

/** One missed check may be a lost message, so it takes this many in a row to eject a backend. */
export const missesMax = 2;
const checkTicks = 10;

/** Two random natural numbers. A step is a pure function, so they arrive with the call. */
type Draws = readonly [number, number];

interface Call extends Envelope {
  readonly type: 'Call';
  readonly draws: Draws;
}

interface Request extends Envelope {
  readonly type: 'Request';
  readonly client: NodeId;
}

interface Response extends Envelope {
  readonly type: 'Response';
  readonly client: NodeId;
  readonly isOk: boolean;
}

interface Reply extends Envelope {
  readonly type: 'Reply';
  readonly backend: NodeId;
  readonly isOk: boolean;
}

/** The balancer sends a `Check`, and a working backend answers with `Healthy`. */
interface Health extends Envelope {
  readonly type: 'Check' | 'Healthy';
}

// The balancer

export interface Balancer {
  /** For each backend, the clients whose request is there. */
  readonly open: ReadonlyMap<NodeId, ReadonlySet<NodeId>>;
  /** For each backend, the checks that it has missed since it passed one. */
  readonly misses: ReadonlyMap<NodeId, number>;
  /** The backends that have not answered their latest check. */
  readonly silent: ReadonlySet<NodeId>;
}

export function isEjected({ misses }: Balancer, backend: NodeId): boolean {
  return (misses.get(backend) ?? 0) >= missesMax;
}

/** If all backends seem to have failed, the checks are probably at fault, and are ignored. */
function candidates(balancer: Balancer): readonly NodeId[] {
  const all = [...balancer.open.keys()].sort();
  const pool = all.filter((backend) => !isEjected(balancer, backend));
  return pool.length > 0 ? pool : all;
}

function betterOfTwo(balancer: Balancer, draws: Draws): NodeId {
  const pool = candidates(balancer);
  const first = pool[draws[0] % pool.length] as NodeId;
  const others = pool.filter((backend) => backend !== first);
  const second = others[draws[1] % others.length] ?? first;
  const load = (backend: NodeId) => balancer.open.get(backend)?.size ?? 0;
  return load(second) < load(first) ? second : first;
}

function without(nodes: Iterable<NodeId>, node: NodeId): ReadonlySet<NodeId> {
  return new Set([...nodes].filter((each) => each !== node));
}

/**
 * A second choice is enough to avoid the busiest backend.
 * @spec TextbookLoadBalancer!Route
 */
function route(balancer: Balancer, { source: client, draws }: Call): Step<Balancer> {
  const backend = betterOfTwo(balancer, draws);
  const clients = new Set(balancer.open.get(backend)).add(client);
  const request: Request = { type: 'Request', source: 'balancer', dest: backend, client };
  return {
    state: { ...balancer, open: new Map(balancer.open).set(backend, clients) },
    effects: [send(request)],
  };
}

/** @spec TextbookLoadBalancer!Finish */
function finish(balancer: Balancer, { source: backend, client, isOk }: Response): Step<Balancer> {
  const clients = without(balancer.open.get(backend) ?? [], client);
  const reply: Reply = { type: 'Reply', source: 'balancer', dest: client, backend, isOk };
  return {
    state: { ...balancer, open: new Map(balancer.open).set(backend, clients) },
    effects: [send(reply)],
  };
}

/**
 * A check is missed if it has no answer when the next one is due.
 * @spec TextbookLoadBalancer!MissCheck
 */
function missCheck(balancer: Balancer, backend: NodeId): Balancer | undefined {
  if (!balancer.silent.has(backend)) return undefined;
  if (isEjected(balancer, backend)) return undefined;
  const count = (balancer.misses.get(backend) ?? 0) + 1;
  return { ...balancer, misses: new Map(balancer.misses).set(backend, count) };
}

/**
 * If the backend was ejected, it returns to the pool.
 * @spec TextbookLoadBalancer!PassCheck
 */
function passCheck(balancer: Balancer, backend: NodeId): Step<Balancer> {
  const misses = new Map(balancer.misses).set(backend, 0);
  return { state: { ...balancer, misses, silent: without(balancer.silent, backend) }, effects: [] };
}

/** Each backend has a timer of its name. An ejected backend is checked too, so it can return. */
function sendCheck(balancer: Balancer, backend: NodeId): Step<Balancer> {
  const check: Health = { type: 'Check', source: 'balancer', dest: backend };
  return {
    state: { ...balancer, silent: new Set(balancer.silent).add(backend) },
    effects: [send(check), setTimer(backend, checkTicks)],
  };
}

function balancerProgram(backends: readonly NodeId[]): Program<Balancer> {
  const open = new Map(backends.map((backend) => [backend, new Set<NodeId>()]));
  const misses = new Map(backends.map((backend) => [backend, 0]));
  return {
    start: () => ({
      state: { open, misses, silent: new Set() },
      effects: backends.map((backend) => setTimer(backend, checkTicks)),
    }),
    receive(balancer, message: Call | Response | Health) {
      if (message.type === 'Call') return route(balancer, message);
      if (message.type === 'Response') return finish(balancer, message);
      return passCheck(balancer, message.source);
    },
    timeout: (balancer, backend) => sendCheck(missCheck(balancer, backend) ?? balancer, backend),
  };
}

// A backend. An input breaks or repairs it.

export interface Backend {
  readonly isWorking: boolean;
}

/** A broken backend fails requests at once, so it looks idle. Only its checks give it away. */
function respond(state: Backend, message: Request | Health): Step<Backend> | undefined {
  const ends = { source: message.dest, dest: message.source };
  if (message.type !== 'Request')
    return state.isWorking ? { state, effects: [send({ type: 'Healthy', ...ends })] } : undefined;
  const { client } = message;
  const response: Response = { type: 'Response', ...ends, client, isOk: state.isWorking };
  return { state, effects: [send(response)] };
}

const backendProgram: Program<Backend> = {
  start: () => ({ state: { isWorking: true }, effects: [] }),
  receive: respond,
  input: (_, { isWorking }: Backend) => ({ state: { isWorking }, effects: [] }),
};

// A client

const clientProgram: Program<{ readonly self: NodeId }> = {
  start: (self) => ({ state: { self }, effects: [] }),
  call(state, { draws }: { readonly draws: Draws }) {
    const call: Call = { type: 'Call', source: state.self, dest: 'balancer', draws };
    return { state, effects: [send(call)] };
  },
  receive: (state, { backend, isOk }: Reply) => ({
    state,
    effects: [complete(isOk ? { type: 'ok', output: backend } : { type: 'fail', reason: backend })],
  }),
};

/** A client's call returns the backend that has served it, or fails with that backend's name. */
export function textbookLoadBalancer(
  clients: readonly NodeId[],
  backends: readonly NodeId[],
): Protocol {
  const programs = new Map<NodeId, Program<unknown>>();
  for (const client of clients) programs.set(client, clientProgram);
  programs.set('balancer', balancerProgram(backends));
  for (const backend of backends) programs.set(backend, backendProgram);
  return protocolOf('load-balancer/textbook', programs, clients);
}
