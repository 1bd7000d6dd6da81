/**
 * The operations of clients, the commands of operators, and what must hold when a history has
 * settled.
 */
import {
  call as callAny,
  type Event,
  type FinishedRun,
  freeClients,
  giveUpAfter,
  idleTimer,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Value } from '../../impl/lib/key-value.ts';
import type { Command, MapService } from '../../impl/range-partitioning/map-service.ts';
import type { Operation } from '../../impl/range-partitioning/message.ts';
import { isHolder, rangeAt, type ShardMap } from '../../impl/range-partitioning/shard-map.ts';
import { readBack } from '../lib/read-back.ts';
import { violationIn } from './condition.ts';
import { mapsOf, serverOf, serversOf, service, x } from './projection.ts';
import { keysOf } from './settings.ts';

const call = (node: string, operation: Operation): Event => callAny(node, operation);
export const get = (node: string, key = x) => call(node, { type: 'get', key });
export const put = (node: string, value: Value, key = x) => call(node, { type: 'put', key, value });
const cas = (node: string, from: Value, to: Value, key = x) =>
  call(node, { type: 'cas', key, from, to });
export const scan = (node: string, from = '', to: string | null = null, limit = 100) =>
  call(node, { type: 'scan', from, to, limit });

const command = (given: Command) => ({ type: 'input', node: service, input: given }) as const;
export const move = (to: string, key = x) => command({ type: 'move', key, to });
export const split = (at: string) => command({ type: 'split', at });
export const merge = (at: string) => command({ type: 'merge', at });

/** One of the items, by a number that changes from event to event. */
const pick = <T>(items: readonly T[], turn: number): T => items[turn % items.length] as T;

/** The value that the last call meant to give the key, so that a compare-and-set often succeeds. */
function lastValue({ history }: World, key: string): Value {
  const values = history.flatMap(({ operation }) => {
    const write = operation as Operation;
    if (write.type === 'scan' || write.type === 'get' || write.key !== key) return [];
    return [write.type === 'put' ? write.value : write.to];
  });
  return values.at(-1) ?? null;
}

/** Some writes delete their key, and some write a value that JavaScript takes for false. */
function nextValue(calls: number): Value {
  if (calls % 5 === 4) return null;
  return calls === 1 ? 0 : calls === 2 ? '' : `v${calls + 1}`;
}

export function anything(world: World): readonly Event[] {
  const { history, time } = world;
  const givingUp = giveUpAfter(world, 40);
  if (history.length >= 40) return givingUp;
  const keys = keysOf(world);
  const key = pick(keys, time);
  const value = nextValue(history.length);
  const either = pick([x, key], time >> 1);
  const end = pick([null, pick(keys, time >> 2), null], time);
  const calls = freeClients(world).flatMap((client) => [
    get(client, either),
    put(client, value),
    put(client, value, key),
    cas(client, time % 3 === 0 ? null : lastValue(world, either), value, either),
    scan(client, pick(['', key], time >> 3), end, pick([100, 1, 2, 100, 3], time)),
  ]);
  return [...calls, ...commands(world, key), ...givingUp];
}

/** Some of them are invalid, and must be refused. */
function commands(world: World, key: string): readonly Event[] {
  const state = world.nodes.get(service)?.state as MapService | undefined;
  if (state === undefined || state.map.version > Math.min(40, 4 + 3 * world.history.length))
    return [];
  const to = pick(serversOf(world), world.time >> 1);
  return [move(to), move(to, key), split(key), merge(pick(state.map.ranges, world.time).from)];
}

/**
 * Every call is answered, no range moves, no timer runs, no server has orphans, and a last scan
 * agrees with the history.
 */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const map = mapsOf(world).at(-1) as ShardMap;
  const moving = map.ranges.find(({ to }) => to !== null);
  if (moving !== undefined) return `a range moves to ${moving.to} for ever: MoveCompletesProp`;
  const busy = [...world.nodes].find(([, { timers }]) => timers.size > 0);
  if (busy !== undefined) return `${busy[0]} does not come to rest`;
  for (const name of serversOf(world)) {
    const keys = [...serverOf(world, name).index.keys()];
    const orphan = keys.find((key) => !isHolder(rangeAt(map, key), name));
    if (orphan !== undefined) return `${name} still has "${orphan}", which has moved`;
  }
  const everything: Operation = { type: 'scan', from: '', to: null, limit: 100 };
  return idleTimer(run) ?? readBack(world, [everything], violationIn);
}
