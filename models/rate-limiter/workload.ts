/** The requests to the limiters, and what must hold when a run has come to rest. */
import {
  call,
  type Event,
  type FinishedRun,
  freeClients,
  idleTimer,
  openOperations,
  setupOf,
  type World,
} from 'lockstep/model';
import type { Take } from '../../impl/rate-limiter/message.ts';
import { type Setup, tableOf } from './scopes.ts';

export function take(limiter: string, tokens = 1, key = 'alice'): Event {
  return call(limiter, { type: 'take', key, tokens } satisfies Take);
}

/**
 * Indexes of keys, and amounts. The first key is the most frequent, and some amounts are invalid.
 * The lengths are coprime.
 */
const keyOrder = [0, 0, 1, 0, 2, 0, 1];
const amounts = [1, 2, 1, 1, 3, 1, -1, 2, 1, 0, 1, 4, 1, 1.5, 2, 1, 5];

/** One request is offered at a time, so that reports get their turn. */
export function workload(world: World): readonly Event[] {
  const { time, history } = world;
  const key = setupOf<Setup>(world).keys[keyOrder[time % keyOrder.length] ?? 0];
  const clients = freeClients(world);
  // A client gets several requests in a row, so that it reaches its limit.
  const client = clients[Math.floor(history.length / 4) % clients.length];
  return client === undefined ? [] : [take(client, amounts[time % amounts.length], key)];
}

/** Each limiter gets this many requests for one token. */
export const singleTokens =
  (callsMax: number) =>
  (world: World): readonly Event[] =>
    freeClients(world, callsMax).map((limiter) => take(limiter));

/** Without load, every share and bucket refills, and is then forgotten. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} has not answered`;
  for (const [node, { state, timers }] of world.nodes) {
    const [key] = tableOf(state).keys();
    if (key !== undefined) return `${node} never forgets what ${key} has taken: UnblockedProp`;
    if (timers.size > 0) return `a timer of ${node} is still running`;
  }
  return idleTimer(run);
}
