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
  input,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Operation } from '../../impl/consistent-hashing/client.ts';
import type { Command } from '../../impl/consistent-hashing/ring-service.ts';
import { isChanging, ownersOf } from '../../impl/consistent-hashing/view.ts';
import type { Value } from '../../impl/lib/key-value.ts';
import { readBack } from '../lib/read-back.ts';
import { serverOf, serversOf, service, serviceOf, x } from './projection.ts';
import { settings } from './settings.ts';
import { sourcesOf } from './streaming-mapping.ts';

const call = (node: string, operation: Operation): Event => callAny(node, operation);
export const get = (node: string, key = x) => call(node, { type: 'get', key });
export const put = (node: string, value: Value, key = x) => call(node, { type: 'put', key, value });

const command = (given: Command): Event => input(service, given);
export const join = (node: string) => command({ type: 'join', node });
export const leave = (node: string) => command({ type: 'leave', node });

/**
 * This key meets three virtual nodes of s2 first. It moves when s5 joins, and is in the first piece
 * of a server's map.
 */
export const other = 'tua';
/** This key has the owners of x, and is in the last piece. */
const last = 'age';

/** `ld` is in the same piece as x. `s2` hashes to the very point of a virtual node. */
function otherKeys(world: World): readonly string[] {
  return [...(settings.of(world)?.otherKeys ?? [other, last]), 'ld', 's2'];
}

export function anything(world: World): readonly Event[] {
  const givingUp = giveUpAfter(world, 40);
  const all = world.history.length;
  if (all >= 40) return givingUp;
  const second = otherKeys(world)[world.time % 4];
  const value = all % 3 === 2 ? null : all === 1 ? 0 : `v${all + 1}`;
  const calls = freeClients(world).flatMap((client) =>
    [x, second].flatMap((key) => [get(client, key), put(client, value, key)]),
  );
  return [...calls, ...commands(world), ...givingUp];
}

/** Most changes wait for some data. Some commands are invalid, and must be refused. */
function commands(world: World): readonly Event[] {
  if (world.nodes.get(service)?.up !== true) return [];
  const { view } = serviceOf(world);
  if (view.version > 5 || view.version > world.history.length + 1) return [];
  const anyOf = (nodes: readonly string[]) => nodes.slice(world.time % nodes.length).slice(0, 1);
  const absent = serversOf(world).filter((node) => !view.new.includes(node));
  const invalid = [...anyOf(view.new).map(join), ...anyOf(absent).map(leave)];
  return [
    ...anyOf(absent).map(join),
    ...anyOf(view.new).map(leave),
    ...(world.time % 4 === 0 ? invalid : []),
  ];
}

/**
 * Every call is answered, the ring does not change, each key is only on its owners, and final reads
 * agree with the history.
 */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const { view } = serviceOf(world);
  const down = [...world.nodes].filter(([, { up }]) => !up).map(([name]) => name);
  // A change waits for every node that may gain keys. The service goes on sending its view to a
  // node that is down.
  if (down.some((name) => serversOf(world).includes(name)))
    return !isChanging(view) || down.some((name) => sourcesOf(name, view).size > 0)
      ? undefined
      : 'the ring changes for ever, although only an old owner is down: ChangeEndsProp';
  if (isChanging(view)) return 'the ring changes for ever: ChangeEndsProp';
  const late = serversOf(world).find((name) => serverOf(world, name).view.version < view.version);
  if (late !== undefined) return `${late} never receives the last view`;
  const [busy] = [...world.nodes].find(([, { timers }]) => timers.size > 0) ?? [];
  if (busy !== undefined) return `${busy} never comes to rest`;
  const used = new Set(world.history.map(({ operation }) => (operation as Operation).key));
  const reads = down.length > 0 ? [] : [...used].map((key) => ({ type: 'get', key }));
  return orphan(world) ?? idleTimer(run) ?? readBack(world, reads);
}

function orphan(world: World): string | undefined {
  const { setting, view } = serviceOf(world);
  for (const name of serversOf(world)) {
    const keys = [...serverOf(world, name).entries.values()].flatMap((piece) => [...piece.keys()]);
    const left = keys.find((key) => !ownersOf(setting, view, key).new.includes(name));
    if (left !== undefined) return `${name} still has "${left}", which is not its own`;
  }
  return undefined;
}
