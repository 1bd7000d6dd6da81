/** The clients' calls, and what must hold when a run has come to rest. */
import {
  call,
  type Event,
  type FinishedRun,
  freeClients,
  idleTimer,
  input,
  type NodeId,
  openOperations,
  setupOf,
  type World,
} from 'lockstep/model';
import type { FrontState } from '../../impl/retry-budget/front.ts';
import type { Call } from '../../impl/retry-budget/message.ts';
import type { Fail } from '../../impl/retry-budget/server.ts';
import { operationOf, type Setup, serverOf } from './scopes.ts';

/** `a1` is idempotent, and `o1` must be executed at most once. */
export const ask = (client: NodeId, body: string, { to = 's1', left = 100 } = {}): Event =>
  call(client, { to, body, again: body.startsWith('a'), left } satisfies Call);

export const fail = (server: NodeId): Event => input(server, { type: 'fail' } satisfies Fail);

/**
 * Free clients make a new call to any server, with one of these deadlines. A busy server may fail
 * its call.
 */
export const everyCall =
  (deadlines: readonly number[]) =>
  (world: World): readonly Event[] => {
    const { calls, servers } = setupOf<Setup>(world);
    const next = ['o', 'a'].flatMap(
      (kind) => calls.find((body) => body.startsWith(kind) && !operationOf(world, body)) ?? [],
    );
    const offered = freeClients(world).flatMap((client) =>
      next.flatMap((body) =>
        servers.flatMap((to) => deadlines.map((left) => ask(client, body, { to, left }))),
      ),
    );
    return [...offered, ...busyIn(world).map(fail)];
  };

/**
 * For random histories: the deadlines take turns, and now and then a call names a server that does
 * not exist.
 */
export const asks =
  (deadlines: readonly number[]) =>
  (world: World): readonly Event[] => {
    const { length } = world.history;
    const events = everyCall([deadlines[world.time % deadlines.length] as number])(world);
    const strays = length % 8 === 7 ? freeClients(world) : [];
    return [...events, ...strays.map((client) => ask(client, `x${length}`, { to: 'constructor' }))];
  };

const busyIn = (world: World): readonly NodeId[] =>
  setupOf<Setup>(world).servers.filter((s) => (serverOf(world, s)?.queue.length ?? 0) > 0);

/** Endless calls with distinct bodies, for a real cluster. */
export function load(world: World): readonly Event[] {
  const { length } = world.history;
  return freeClients(world).flatMap((client) =>
    setupOf<Setup>(world).servers.flatMap((s) =>
      ['o', 'a'].map((kind) => ask(client, `${kind}${length}`, { to: s, left: 200 })),
    ),
  );
}

/** After the faults, every call has ended and no node holds one. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} still waits for an answer: EveryCallEndsProp`;
  for (const { node } of setupOf<Setup>(world).fronts) {
    const state = world.nodes.get(node)?.state as FrontState | undefined;
    if ((state?.calls.size ?? 0) > 0) return `${node} holds a call that has ended`;
  }
  const [busy] = busyIn(world);
  if (busy !== undefined) return `${busy} holds an abandoned call: CancelReleasesDownstreamProp`;
  return idleTimer(run);
}
