/** The workloads of the cart, and what must hold when a run has settled. */
import {
  call,
  callsOf,
  type Event,
  type FinishedRun,
  freeClients,
  giveUp,
  giveUpAfter,
  idleTimer,
  isFree,
  openOperations,
  sameData,
  type World,
} from 'lockstep/model';
import type { Query } from '../../impl/calm-cart/message.ts';
import type { Replica } from '../../impl/calm-cart/replica.ts';
import { afterCalls } from '../lib/final-calls.ts';
import { divergence, linearizableWithout } from './condition.ts';
import { isReplica } from './properties.ts';
import { namesOf } from './settings.ts';

export const add = (item: string): Event =>
  call('alice', { type: 'add', cart: 'gifts', item, quantity: 1 });
export const remove = (item: string): Event =>
  call('alice', { type: 'remove', cart: 'gifts', item });
export const ask = (type: Query): Event => call('alice', { type, cart: 'gifts' });

/** The calls that a client may make next. It checks out only now and then, so that carts fill. */
function callsBy(world: World, client: string, cart: string): readonly Event[] {
  const { items } = namesOf(world);
  const made = callsOf(world, client);
  const item = items[Math.floor(world.history.length / 3) % items.length];
  return [
    { type: 'add', cart, item, quantity: 1 + (made % 3) },
    { type: 'remove', cart, item },
    { type: made % 2 === 0 ? 'added' : 'unsealedCheckout', cart },
    ...(made % 4 === 3 || made > 10 ? [{ type: 'checkout', cart }] : []),
  ].map((operation) => call(client, operation));
}

export function anything(world: World): readonly Event[] {
  const { carts } = namesOf(world);
  const calls = freeClients(world, 14).flatMap((client) => {
    const made = callsOf(world, client);
    return callsBy(world, client, carts[made % 5 === 4 || made > 8 ? 1 : 0] as string);
  });
  return [...calls, ...giveUpAfter(world, 8)];
}

/** For a real cluster: each client begins a new cart after eight calls. */
export function endless(world: World): readonly Event[] {
  return freeClients(world, Infinity).flatMap((client) =>
    callsBy(world, client, `cart ${Math.floor(callsOf(world, client) / 8)}`),
  );
}

/** Up to this many updates of one item, and then the checkout. Alice may abandon any update. */
export function oneCart(updatesMax: number): (world: World) => readonly Event[] {
  return (world) => {
    if (world.history.some(({ operation }) => !('item' in (operation as object)))) return [];
    if (!isFree(world, 'alice')) return [giveUp('alice')];
    const updates = world.history.length < updatesMax ? [add('book'), remove('book')] : [];
    return [...updates, ask('checkout')];
  };
}

/** Every client checks out all its carts. */
function readBack(before: World): string | undefined {
  const checkouts = before.protocol.clients.flatMap((client) =>
    namesOf(before).carts.map((cart) => call(client, { type: 'checkout', cart })),
  );
  const world = afterCalls(before, checkouts);
  if (openOperations(world).length > 0) return 'a final checkout is not answered';
  const result = linearizableWithout('added', 'unsealedCheckout').judge({ world, steps: [] });
  return result.verdict === 'violation' ? `with the final checkouts, ${result.words}` : undefined;
}

export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const replicas = [...world.nodes].filter(([node]) => isReplica(node)).map(([, node]) => node);
  const carts = replicas.filter(({ up }) => up).map(({ state }) => (state as Replica).carts);
  if (!carts.every((each) => sameData(each, carts[0]))) return 'the replicas differ';
  if (replicas.every(({ up }) => up) && replicas.some(({ timers }) => timers.size > 0))
    return 'the gossip never ends';
  return divergence(world, 'checkout') ?? idleTimer(run) ?? readBack(world);
}
