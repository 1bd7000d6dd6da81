/** The workload of the resources, and what it may see of them. */
import {
  type Event,
  type FinishedRun,
  freeClients,
  giveUpAfter,
  idleTimer,
  openOperations,
  type SequentialObject,
  type World,
} from 'lockstep/model';
import type { Request, Response } from '../../impl/http/message.ts';
import { server, serverIn } from './mapping.ts';

export const get = (node: string, path = 'a'): Event => ({
  type: 'call',
  node,
  operation: { method: 'GET', path },
});
export const head = (node: string, path = 'a'): Event => ({
  type: 'call',
  node,
  operation: { method: 'HEAD', path },
});
export const post = (node: string, body: string, path = 'a'): Event => ({
  type: 'call',
  node,
  operation: { method: 'POST', path, body },
});
export const put = (node: string, ifMatch: string, body: string, path = 'a'): Event => ({
  type: 'call',
  node,
  operation: { method: 'PUT', path, ifMatch, body },
});
export const sendAway = (client: string): Event => ({
  type: 'input',
  node: server,
  input: { type: 'send away', client },
});

/** Callers read, add and replace. They name the current ETag, a weak one as a cache may give it, a list, or any. */
export function anything(world: World): readonly Event[] {
  const state = serverIn(world);
  const body = `text ${world.history.length}`;
  const calls = freeClients(world).flatMap((client) =>
    ['a', 'b'].flatMap((path) => {
      const { version = 0, texts = [] } = state?.resources.get(path) ?? {};
      return [
        get(client, path),
        post(client, body, path),
        put(client, `"${version}"`, body, path),
        put(client, `W/"${texts.length}"`, body, path),
        [
          head(client, path),
          put(client, '*', body, path),
          put(client, `W/"${version + 1}", "${version}"`, body, path),
        ][world.history.length % 3] as Event,
      ];
    }),
  );
  // Now and then: a client that is always sent away is never answered.
  return [...calls, ...(world.time % 16 === 0 ? mayLeave(world) : []), ...giveUpAfter(world, 25)];
}

/** So many posts of Alice. She may stop waiting, and the server may send her away. */
export function posts(callsMax: number, { isImpatient = false, isSentAway = false }) {
  return (world: World): readonly Event[] => {
    const count = world.history.length;
    const free = count < callsMax ? freeClients(world) : [];
    return [
      ...free.map((client) => post(client, `text ${count}`)),
      ...(isSentAway ? mayLeave(world) : []),
      ...(isImpatient ? giveUpAfter(world, 0) : []),
    ];
  };
}

function mayLeave(world: World): readonly Event[] {
  return [...(serverIn(world)?.connections ?? [])]
    .filter(([, { isLeaving }]) => !isLeaving)
    .map(([client]) => sendAway(client));
}

interface Register {
  readonly version: number;
  readonly texts: readonly string[];
}

/** One register for each path, with compare-and-set. Whatever happens to connections, this is all that callers can see. */
export const resources: SequentialObject<Register, Request, Response> = {
  name: 'resources with compare-and-set',
  initial: { version: 0, texts: [] },
  partition: ({ path }) => path,
  apply(state, request) {
    const etag = `"${state.version}"`;
    if (request.method === 'GET')
      return [{ state, output: { status: 200, etag, body: state.texts } }];
    if (request.method === 'HEAD') return [{ state, output: { status: 200, etag } }];
    const status = refusalOf(request, etag);
    if (status !== undefined) return [{ state, output: { status } }];
    const version = state.version + 1;
    const before = request.method === 'POST' ? state.texts : [];
    return [
      {
        state: { version, texts: [...before, request.body] },
        output: { status: 200, etag: `"${version}"` },
      },
    ];
  },
  key: (state) => JSON.stringify(state),
  isRead: ({ method }) => method === 'GET' || method === 'HEAD',
  describe: (request, output, outcome) =>
    `${showRequest(request)} -> ${output === undefined ? outcome : showResponse(output)}`,
};

function refusalOf(request: Request, etag: string): number | undefined {
  if (request.method === 'POST') return undefined;
  if (request.method !== 'PUT') return 405;
  if (request.ifMatch === undefined) return 428;
  return request.ifMatch === '*' || request.ifMatch.split(/ *, */).includes(etag) ? undefined : 412;
}

function showRequest(request: Request): string {
  const { method, path } = request;
  if (method === 'GET' || method === 'HEAD') return `${method} ${path}`;
  const match = method === 'PUT' ? ` if ${request.ifMatch}` : '';
  return `${method} ${path} ${request.body}${match}`;
}

/** `200 "2" milk, eggs` */
export function showResponse(response: Response): string {
  const { status, etag, body } = response;
  return [status, etag, body?.join(', ')].filter((part) => part !== undefined).join(' ');
}

/** When the faults have stopped: every request has ended, and the server keeps nothing of its clients. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer: EveryRequestTerminatesProp`;
  const state = serverIn(world);
  if (state?.connections.size !== 0 || state.work.length > 0)
    return 'the server remembers connections: BoundedMemory';
  return idleTimer(run);
}
