/** The workloads of COPS, and what must hold when a run has settled. */
import {
  call,
  callsOf,
  type Event,
  type FinishedRun,
  freeClients,
  giveUpAfter,
  idleTimer,
  isFree,
  openOperations,
  sameData,
  type World,
} from 'lockstep/model';
import type { Output } from '../../impl/cops-causal/message.ts';
import type { Shard } from '../../impl/cops-causal/shard.ts';
import { afterCalls } from '../lib/final-calls.ts';
import { causal } from './condition.ts';
import { layoutOf, shardsOf } from './settings.ts';

export const put = (client: string, key: string, value: string): Event =>
  call(client, { type: 'put', key, value });
export const get = (client: string, key: string): Event => call(client, { type: 'get', key });
export const getAll = (client: string, ...keys: readonly string[]): Event =>
  call(client, { type: 'getTransaction', keys });
const move = (client: string, site: string): Event => call(client, { type: 'move', site });

/** The free clients take turns. Every put has a value of its own. */
export function anything(callsMax: number): (world: World) => readonly Event[] {
  return (world) => {
    const free = freeClients(world, callsMax);
    const turn = world.history.length;
    const client = free[turn % Math.max(1, free.length)];
    if (client === undefined) return giveUpAfter(world, 50);
    const { keys, sites } = layoutOf(world);
    const key = (offset: number): string => keys[(turn + offset) % keys.length] as string;
    const value = turn === 2 ? '' : `${client} ${turn}`;
    const site = Object.keys(sites)[turn % Object.keys(sites).length] as string;
    return [
      put(client, key(0), value),
      put(client, key(1), value),
      get(client, key(2)),
      getAll(client, ...keys, key(0)),
      ...(turn % 3 === 2 ? [move(client, site)] : []),
      ...giveUpAfter(world, 50),
    ];
  };
}

/** Each client makes its calls in the given order. */
export function inOrder(...calls: readonly Event[]): (world: World) => readonly Event[] {
  return (world) =>
    world.protocol.clients.flatMap((client) => {
      const own = calls.filter((event) => event.type === 'call' && event.node === client);
      const next = own[callsOf(world, client)];
      return next !== undefined && isFree(world, client) ? [next] : [];
    });
}

/**
 * At rest all data centres have the same single version of each key, and no dependencies are left.
 */
export function converged(shards: readonly Shard[]): string | undefined {
  const contents = new Map<string, readonly string[]>();
  for (const { self, site, store, pending, blocked, unreplicated } of shards) {
    if (pending.size + blocked.size + unreplicated.size + store.recent.size > 0)
      return `${self} still has writes to replicate, to apply or to collect`;
    const writes = [...store.versions.values()].flatMap((ofKey) => [...ofKey.values()]);
    if (writes.length > store.versions.size) return `${self} keeps an old version`;
    if (writes.some(({ context }) => context.past.length + context.nearest.length > 0))
      return `${self} keeps dependencies`;
    const lines = writes.map(({ key, version, value }) => JSON.stringify([key, version, value]));
    contents.set(site, [...(contents.get(site) ?? []), ...lines]);
  }
  const distinct = new Set([...contents.values()].map((lines) => lines.toSorted().join()));
  return distinct.size === 1
    ? undefined
    : `the data centres differ: ${[...distinct].join(' and ')}`;
}

/**
 * Every client reads all keys. They must get the same values, in a history that is still causally
 * consistent.
 */
function readBack(before: World): string | undefined {
  const { clients } = before.protocol;
  const reads = clients.map((client) => getAll(client, ...layoutOf(before).keys));
  const world = afterCalls(before, reads);
  const results = world.history
    .slice(before.history.length)
    .flatMap(({ outcome }) => (outcome?.type === 'ok' ? [(outcome.output as Output).items] : []));
  if (results.length < clients.length) return 'a final read is not answered';
  if (!results.every((items) => sameData(items, results[0]))) return 'the final reads differ';
  const result = causal.judge({ world, steps: [] });
  return result.verdict === 'violation' ? `with the final reads, ${result.words}` : undefined;
}

export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const restless = [...world.nodes].find(([, { timers }]) => timers.size > 0);
  const shards = shardsOf(layoutOf(world)).map((shard) => world.nodes.get(shard)?.state as Shard);
  const unrest = restless ? `${restless[0]} never rests` : idleTimer(run);
  return converged(shards) ?? unrest ?? readBack(world);
}
