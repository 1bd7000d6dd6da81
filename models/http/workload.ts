/** The workloads of HTTP, and what must hold at rest. */
import {
  call,
  callsOf,
  type Event,
  freeClients,
  giveUpAfter,
  input,
  openOperations,
  sameData,
  type World,
} from 'lockstep/model';
import type { Request, Resource } from '../../impl/http/message.ts';
import { type Picker, pickerOf } from '../lib/picker.ts';
import { server, serverIn } from './scope.ts';
import { pathsOf, settings } from './settings.ts';

export const get = (node: string, path = 'a'): Event => call(node, { method: 'GET', path });
export const post = (node: string, body: string, path = 'a'): Event =>
  call(node, { method: 'POST', path, body });
export const put = (node: string, ifMatch: string, body: string, path = 'a'): Event =>
  call(node, { method: 'PUT', path, ifMatch, body });
export const sendAway = (client: string): Event => input(server, { type: 'send away', client });

type Preconditions = Omit<Request, 'method' | 'path' | 'body'>;

/**
 * Preconditions that hold or fail narrowly, alone and in the pairs for which RFC 9110 defines a
 * precedence.
 */
export function preconditionsFor(resource: Resource | undefined, pick: Picker): Preconditions {
  const { version = 0, modified = 0 } = resource ?? {};
  const [old, current, next] = [-1, 0, 1].map((offset) => `"${Math.max(0, version + offset)}"`);
  const tags = () =>
    pick([
      `${current}`,
      `${current}`,
      `${old}`,
      `W/${current}`,
      '*',
      `W/${next}, ${current}`,
      `${old}, ${current},${next}`,
    ]);
  const dates = [-1, 0, 1].map((offset) => Math.max(0, modified + offset) * 1000);
  const date = () => pick([...dates.map((time) => new Date(time).toUTCString()), 'yesterday']);
  return pick<() => Preconditions>([
    () => ({}),
    () => ({ ifMatch: tags() }),
    () => ({ ifMatch: tags() }),
    () => ({ ifNoneMatch: tags() }),
    () => ({ ifNoneMatch: '*' }),
    () => ({ ifModifiedSince: date() }),
    () => ({ ifUnmodifiedSince: date() }),
    () => ({ ifMatch: tags(), ifUnmodifiedSince: date() }),
    () => ({ ifMatch: tags(), ifNoneMatch: tags() }),
    () => ({ ifNoneMatch: tags(), ifModifiedSince: date() }),
    () => ({ ifNoneMatch: tags(), ifUnmodifiedSince: date() }),
  ])();
}

function requestsFor(world: World): readonly Request[] {
  const pick = pickerOf(world);
  const [first = '', second = ''] = pathsOf(world);
  const path = pick([first, first, second]);
  const resource = serverIn(world)?.resources.get(path);
  const body = `text ${world.history.length}`;
  const ifMatch = `"${resource?.version ?? 0}"`;
  // The mapping tells a DELETE by its ETag, so each is sent once. The soak has the other
  // preconditions.
  const deletion = { method: 'DELETE', path, ifMatch };
  const isNew = !world.history.some(({ operation }) => sameData(operation, deletion));
  const mayDelete =
    isNew && (settings.of(world) !== undefined || serverIn(world)?.settings.hasLifecycle);
  return [
    { method: 'GET', path },
    { method: pick(['GET', 'HEAD']), path, ...preconditionsFor(resource, pick) },
    { method: 'POST', path, body },
    { method: 'PUT', path, body, ifMatch },
    { method: 'PUT', path, body, ...preconditionsFor(resource, pick) },
    pick<Request>([
      mayDelete ? deletion : { method: 'HEAD', path },
      mayDelete ? deletion : { method: 'PATCH', path, body },
      { method: pick(['POST', 'POST', 'PATCH']), path, body, ...preconditionsFor(resource, pick) },
    ]),
  ];
}

/**
 * Clients make requests of every kind. With a setting, each makes six, and then reads each path.
 */
export function anything(world: World): readonly Event[] {
  const paths = pathsOf(world);
  const isFixed = settings.of(world) === undefined;
  const callsMax = isFixed ? Number.POSITIVE_INFINITY : 6;
  // With four slots only Alice calls, and may give up at once, so her requests form a queue.
  const pipelines = settings.of(world)?.options.workMax === 4;
  const free = freeClients(world, callsMax + paths.length).filter(
    (client) => !pipelines || client === 'alice',
  );
  const requests = free.length === 0 ? [] : requestsFor(world);
  const calls = free.flatMap((client) => {
    const last = paths[callsOf(world, client) - callsMax];
    return last === undefined ? requests.map((one) => call(client, one)) : [get(client, last)];
  });
  // GOAWAY is rare: a client that always gets one is never served.
  const goAways = world.time % 16 === 0 && (isFixed || calls.length > 0) ? goAwaysIn(world) : [];
  const waitEvents = world.time % 8 === 0 ? 2 : 25;
  return [...calls, ...goAways, ...giveUpAfter(world, pipelines ? 0 : waitEvents)];
}

/** Alice posts `callsMax` times. She may stop waiting, and the server may send GOAWAY. */
export function posts(callsMax: number, { mayGiveUp = false, mayGoAway = false }) {
  return (world: World): readonly Event[] => {
    const count = world.history.length;
    const free = count < callsMax ? freeClients(world) : [];
    return [
      ...free.map((client) => post(client, `text ${count}`)),
      ...(mayGoAway ? goAwaysIn(world) : []),
      ...(mayGiveUp ? giveUpAfter(world, 0) : []),
    ];
  };
}

/** These requests in order, each by any client. */
export function inOrder(...requests: readonly Request[]) {
  return (world: World): readonly Event[] => {
    const request = requests[world.history.length];
    return request === undefined ? [] : freeClients(world).map((client) => call(client, request));
  };
}

function goAwaysIn(world: World): readonly Event[] {
  return [...(serverIn(world)?.connections ?? [])]
    .filter(([, { isLeaving }]) => !isLeaving)
    .map(([client]) => sendAway(client));
}

/** At rest every request has ended, and the server keeps nothing of its clients. */
export function settled(world: World): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for a response: EveryRequestTerminatesProp`;
  const state = serverIn(world);
  if (state !== undefined && state.connections.size + state.work.length > 0)
    return 'the server still has connections or handlers: SlotsFreedProp';
  return undefined;
}
