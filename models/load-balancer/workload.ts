/**
 * The workload of the service: requests, backends that fail in one way or another, and backends
 * that leave.
 */
import {
  call,
  type Event,
  freeClients,
  input,
  type NodeId,
  openOperations,
  type World,
} from 'lockstep/model';
import type { BackendInput, Health } from '../../impl/load-balancer/backend.ts';
import { leaves, type Request } from '../../impl/load-balancer/message.ts';
import {
  backendOf,
  backendsIn,
  balancerOf,
  balancersIn,
  changeOf,
  heardBy,
  isGone,
  requestsOf,
} from './scopes.ts';

/** `a1` may be retried, and `o1` may not. */
export const request = (client: NodeId, body: string, via: NodeId = 'l1', sticky?: NodeId): Event =>
  call(client, {
    via,
    body,
    retry: body.startsWith('a'),
    ...(sticky && { sticky }),
  } satisfies Request);

const tell = (backend: NodeId, what: BackendInput) => input(backend, what);
export const leave = (backend: NodeId) => tell(backend, { type: 'leave' });
export const comeBack = (backend: NodeId) => tell(backend, { type: 'return' });
export const deregister = (backend: NodeId, balancer: NodeId) =>
  tell(backend, { type: 'deregister', balancer });
export const fails = (backend: NodeId, what: Health['fails']) =>
  tell(backend, { type: 'health', fails: what });

/** Free clients send the next unused request to any balancer. */
function asks(world: World, sticky?: NodeId): readonly Event[] {
  const asked = world.history.map(({ operation }) => (operation as Request).body);
  const left = requestsOf(world).filter((body) => !asked.includes(body));
  const next = ['o', 'a'].flatMap((kind) => left.find((body) => body.startsWith(kind)) ?? []);
  return freeClients(world).flatMap((client) =>
    next.flatMap((body) => balancersIn(world).map((l) => request(client, body, l, sticky))),
  );
}

/**
 * Requests without end, for a cluster that runs for real: their number makes each body one of its
 * own.
 */
export function load(world: World): readonly Event[] {
  const { length } = world.history;
  return freeClients(world).flatMap((client) =>
    balancersIn(world).flatMap((l) => ['o', 'a'].map((k) => request(client, `${k}${length}`, l))),
  );
}

const changesMax = 6;

export function anything(world: World): readonly Event[] {
  const inputs = backendsIn(world).flatMap((b) => {
    const state = backendOf(world, b);
    if (state === undefined) return [];
    const next =
      state.fails === 'nothing' ? (['requests', 'checks'] as const) : (['nothing'] as const);
    return [...next.map((what) => fails(b, what)), ...moves(world, b, changesMax)];
  });
  const backends = backendsIn(world);
  // Requests are repeated, since there are fewer of them than of inputs.
  const requests = [
    ...asks(world),
    ...asks(world),
    ...asks(world, backends[world.time % backends.length]),
  ];
  return [...requests, ...inputs];
}

/** The operator of the backends takes them out, and puts them back. */
function moves(world: World, b: NodeId, most: number): readonly Event[] {
  if (backendOf(world, b) === undefined || changeOf(world, b) >= most) return [];
  if (isGone(world, b)) return [comeBack(b)];
  return leaves(changeOf(world, b)) ? [] : [leave(b)];
}

/** Requests, and a bounded number of changes of each backend. */
export const asking = (changes: number) => (world: World) => [
  ...asks(world),
  ...backendsIn(world).flatMap((b) => moves(world, b, changes)),
];

/** Requests, and a backend that fails them from some time on. */
export function failing(world: World): readonly Event[] {
  const isWell = backendOf(world, 'b1')?.fails === 'nothing';
  return [...asks(world), ...(isWell ? [fails('b1', 'requests')] : [])];
}

/**
 * After the faults, every call is answered, draining backends are gone, and healthy ones are used.
 */
export function settled(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  for (const backend of backendsIn(world)) {
    const isUp = backendOf(world, backend) !== undefined;
    if (isUp && leaves(changeOf(world, backend)) && !isGone(world, backend))
      return `${backend} is to leave, and is still there: RemovalEndsProp`;
    if (isGone(world, backend) && (world.nodes.get(backend)?.timers.size ?? 0) > 0)
      return `${backend} is gone, and still has a timer: RemovalEndsProp`;
    for (const balancer of balancersIn(world)) {
      const problem = wrongView(world, balancer, backend);
      if (problem !== undefined) return problem;
    }
  }
  return undefined;
}

/** What is wrong with a balancer at rest, and with its view of one backend. */
function wrongView(world: World, balancer: NodeId, backend: NodeId): string | undefined {
  const state = balancerOf(world, balancer);
  if (state !== undefined && state.open.size > 0)
    return `${balancer} remembers what it has answered`;
  const isUp = backendOf(world, backend) !== undefined;
  const heard = heardBy(world, balancer, backend);
  if (isUp && heard !== changeOf(world, backend))
    return `${balancer} has missed a change of ${backend}`;
  const seemsHealthy = (state?.views.get(backend)?.misses ?? 0) <= 1;
  const isHealthy = isUp && backendOf(world, backend)?.fails !== 'checks';
  if (leaves(heard) || isHealthy === seemsHealthy) return undefined;
  return `${backend} ${isHealthy ? 'passes' : 'fails'} its checks, and ${balancer} does not see it: HealthyEventuallyUsedProp`;
}
