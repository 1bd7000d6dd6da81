/** Clients send on a few connections and flood with SYNs, while an operator changes the pool. */

import {
  call,
  type Event,
  type FinishedRun,
  fire,
  freeClients,
  input,
  isFree,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Balancer } from '../../impl/l4-load-balancer/balancer.ts';
import type { Client } from '../../impl/l4-load-balancer/client.ts';
import {
  type Controller,
  type SetStatus,
  type Status,
  statusOf,
} from '../../impl/l4-load-balancer/controller.ts';
import type { Router } from '../../impl/l4-load-balancer/router.ts';
import { blockSize } from '../../impl/lib/client/request-numbers.ts';
import { stateOf } from '../lib/world.ts';
import { numbersMax, settingsIn } from './scopes.ts';

export const send = (client: string, connection: string, data: string): Event =>
  call(client, { type: 'send', connection, data });
const close = (client: string, connection: string): Event =>
  call(client, { type: 'close', connection });
export const halfOpen = (client: string): Event => input(client, { type: 'half open' });
export const set = (backend: string, status: Status): Event =>
  input('controller', { type: 'set', backend, status });

const statuses: readonly Status[] = ['active', 'draining', 'removed', 'active', 'draining'];

/**
 * Offers few events of each kind at a time, so that packets get through. `isEndless` lifts the
 * bounds of a history.
 */
export function workload(names: readonly string[], isEndless = false) {
  return (world: World): readonly Event[] => {
    const { backends } = settingsIn(world);
    const { time, history } = world;
    const name = names[time % 3 === 0 ? time % names.length : 0] as string;
    const calls = freeClients(world, isEndless ? Number.POSITIVE_INFINITY : 7).flatMap((client) => {
      const number = stateOf<Client>(world, client)?.number ?? 0;
      if (!isEndless && number % blockSize >= numbersMax) return [];
      const others = [close(client, name), halfOpen(client)];
      return [
        send(client, name, `${client} ${history.length}`),
        ...others.slice(time % 5).slice(0, 1),
      ];
    });
    if (time % 4 === 1 && history.length <= 10)
      calls.push(input('alice', { type: 'too big', connection: name }));
    const generation = stateOf<Controller>(world, 'controller')?.pool.generation;
    if (generation === undefined || time % 2 === 1) return calls;
    if (!isEndless && (generation > 2 + history.length || history.length > 10)) return calls;
    const backend = backends[(time >> 1) % backends.length] as string;
    return [...calls, set(backend, statuses[time % statuses.length] as Status)];
  };
}

export interface Environment {
  readonly changes: readonly Event[];
  readonly generationMax: number;
  readonly flapping?: readonly string[];
  /** Alice's connection: whether it gets past its SYN, and whether it expires and is closed. */
  readonly alice: 'half open' | 'sends' | 'ends';
}

/** For refinement: each client opens one connection, and Bob never completes his. */
export function exhaustive({ changes, generationMax, flapping = [], alice }: Environment) {
  return (world: World): readonly Event[] => {
    const opens = world.protocol.clients
      .filter((client) => stateOf<Client>(world, client)?.number === 0)
      .map((client) =>
        client === 'alice' && alice !== 'half open' ? send(client, 'c', 'x') : halfOpen(client),
      );
    const isOpen = isFree(world, 'alice') && stateOf<Client>(world, 'alice')?.connections.has('c');
    const tracked = [...(stateOf<Balancer>(world, 'l1')?.tracked.keys() ?? [])];
    const ends = [
      ...(isOpen ? [close('alice', 'c')] : []),
      ...tracked.map((flow) => fire('l1', `idle ${flow}`)),
    ];
    const { pool } = stateOf<Controller>(world, 'controller') as Controller;
    const isChange = (event: Event): boolean => {
      const { backend, status } = ('input' in event && event.input) as SetStatus;
      return pool.generation < generationMax && statusOf(pool, backend) !== status;
    };
    return [
      ...opens,
      ...(alice === 'ends' ? ends : []),
      ...changes.filter(isChange),
      ...flapping.map((balancer) => fire('router', `hold ${balancer}`)),
    ];
  };
}

/** The last status that the operator set for each backend, as far as the controller accepted it. */
function intended({ world, steps }: FinishedRun): ReadonlyMap<string, Status> {
  const { backends, active } = settingsIn(world);
  const wanted = new Map<string, Status>(
    backends.map((name) => [name, active.includes(name) ? 'active' : 'removed']),
  );
  for (const { event, node } of steps) {
    if (event.type !== 'input' || node !== 'controller' || event.crashAfter === 0) continue;
    const { backend, status } = event.input as SetStatus;
    wanted.set(backend, status);
  }
  return wanted;
}

/** The control plane has converged on the nodes that are up, and on the operator's commands. */
function unconverged(world: World, wanted: ReadonlyMap<string, Status>): string | undefined {
  const { balancers } = settingsIn(world);
  const isUp = (node: string): boolean => world.nodes.get(node)?.up === true;
  const routes = stateOf<Router>(world, 'router')?.routes;
  const route = balancers.find((name) => isUp(name) !== routes?.includes(name));
  if (route !== undefined) return `the route of ${route} is wrong`;
  const pool = stateOf<Controller>(world, 'controller')?.pool;
  if (pool === undefined) return undefined;
  const behind = balancers.find(
    (name) => isUp(name) && stateOf<Balancer>(world, name)?.pool.generation !== pool.generation,
  );
  if (behind !== undefined) return `${behind} has an old pool: PoolConvergesProp`;
  for (const [backend, status] of wanted) {
    const actual = statusOf(pool, backend);
    const expected = isUp(backend) ? status : 'removed';
    const isLast = pool.active.join() === backend && !isUp(backend);
    // A draining backend that failed its health checks does not return.
    const isDrained = expected === 'draining' && actual === 'removed';
    if (actual !== expected && !isLast && !isDrained)
      return `${backend} is ${actual}, not ${expected}`;
  }
  return undefined;
}

export function settled(world: World, run: FinishedRun): string | undefined {
  if (openOperations(world).length > 0) return 'a call is still open';
  const tracking = settingsIn(world).balancers.find(
    (name) => stateOf<Balancer>(world, name)?.tracked.size,
  );
  return tracking
    ? `${tracking} still tracks an idle connection`
    : unconverged(world, intended(run));
}
