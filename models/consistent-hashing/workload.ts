/** What clients ask for, and what operators do to the ring meanwhile. */
import {
  call as callAny,
  callsOf,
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
import { serverOf, serversOf, service, serviceOf, x } from './projection.ts';
import { settings } from './settings.ts';
import { sourcesOf } from './streaming-mapping.ts';

const call = (node: string, operation: Operation): Event => callAny(node, operation);
export const get = (node: string, key = x) => call(node, { type: 'get', key });
export const put = (node: string, value: Value, key = x) => call(node, { type: 'put', key, value });

const command = (given: Command): Event => input(service, given);
export const join = (node: string) => command({ type: 'join', node });
export const leave = (node: string) => command({ type: 'leave', node });

/** It meets three places of s2 before one of s3 and s4. When s5 joins, this key moves too, in the first piece of all copies. */
export const other = 'tua';
/** As x, but in the last piece. */
export const last = 'age';

/** In the same piece of a server's map as x. */
const besideX = 'ld';

export function anything(world: World): readonly Event[] {
  const enough = giveUpAfter(world, 40);
  const all = world.history.length;
  if (all >= 40) return enough;
  const others = settings.of(world)?.otherKeys ?? [other, last];
  const second = [...others, besideX][world.time % 3];
  const value = all % 3 === 2 ? null : `v${all + 1}`;
  const calls = freeClients(world).flatMap((client) =>
    [x, second].flatMap((key) => [get(client, key), put(client, value, key)]),
  );
  return [...calls, ...commands(world), ...enough];
}

/** Each time another node joins or leaves. Most changes wait for some data. */
function commands(world: World): readonly Event[] {
  if (world.nodes.get(service)?.up !== true) return [];
  const { setting, view } = serviceOf(world);
  if (view.version > 5 || view.version > world.history.length + 1) return [];
  const anyOf = (nodes: readonly string[]) => nodes.slice(world.time % nodes.length).slice(0, 1);
  const outside = serversOf(world).filter((node) => !view.new.includes(node));
  return [
    ...anyOf(outside).map(join),
    ...(view.new.length > setting.copies ? anyOf(view.new).map(leave) : []),
  ];
}

export const oneJoin =
  (node: string) =>
  (world: World): readonly Event[] =>
    serviceOf(world).view.version > 1 ? [] : [join(node)];

export const onePut =
  (client: string) =>
  (world: World): readonly Event[] =>
    callsOf(world, client) > 0 ? [] : [put(client, client)];

/** When the faults have stopped: everybody has an answer, the ring does not change, and each key is with its owners alone. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer`;
  const { view } = serviceOf(world);
  const down = [...world.nodes].filter(([, { up }]) => !up).map(([name]) => name);
  // A change waits for every node that may gain keys. The service goes on sending its view to a node that is down.
  if (down.some((name) => serversOf(world).includes(name)))
    return !isChanging(view) || down.some((name) => sourcesOf(name, view).size > 0)
      ? undefined
      : 'the ring changes for ever, although only an old owner is down: ChangeEndsProp';
  if (isChanging(view)) return 'the ring changes for ever: ChangeEndsProp';
  const late = serversOf(world).find((name) => serverOf(world, name).view.version < view.version);
  if (late !== undefined) return `${late} never hears of the last change`;
  const [busy] = [...world.nodes].find(([, { timers }]) => timers.size > 0) ?? [];
  if (busy !== undefined) return `${busy} never comes to rest`;
  return orphan(world) ?? idleTimer(run);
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
