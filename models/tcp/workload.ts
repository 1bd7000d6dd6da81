/** The users' calls in generated histories, and what must hold once a history has settled. */
import {
  callsOf,
  type Event,
  type FinishedRun,
  freeClients,
  giveUp,
  giveUpAfter,
  idleTimer,
  input,
  lastOperation,
  openOperations,
  type RecordedOperation,
  type World,
} from 'lockstep/model';
import { type Connection, type Received, receiveEdge } from '../../impl/tcp/connection.ts';
import { type Host, keyOf } from '../../impl/tcp/host.ts';
import type { ControllerName } from '../../impl/tcp/options.ts';
import type { SocketId } from '../../impl/tcp/segment.ts';
import { needsTimer } from '../../impl/tcp/sender.ts';
import type { Operation } from '../../impl/tcp/user.ts';
import { cached } from '../lib/cached.ts';
import { connectionOf, letter, watched } from './mapping.ts';

type Call = Extract<Event, { type: 'call' }> & { readonly operation: Operation };

const ask =
  (type: Exclude<Operation['type'], 'write'>) =>
  (node: string, peer: string, port = watched): Call => ({
    type: 'call',
    node,
    operation: { type, peer, port },
  });
export const connect = ask('connect');
export const listen = ask('listen');
export const read = ask('read');
export const close = ask('close');
export const abort = ask('abort');
export const write = (node: string, peer: string, bytes: string, port = watched): Call => ({
  type: 'call',
  node,
  operation: { type: 'write', peer, port, bytes },
});
/** The `connect` or `listen` with a congestion controller. */
export const controlled = (call: Call, congestionControl: ControllerName = 'newReno'): Call => ({
  ...call,
  operation: { ...call.operation, congestionControl } as Operation,
});
export const clock = (node: string, now: number): Event => input(node, { type: 'clock', now });

export function hostOf({ nodes }: World, name: string): Host | undefined {
  return nodes.get(name)?.state as Host | undefined;
}

/** One end of a connection. */
export interface Endpoint extends SocketId {
  readonly host: string;
}

/** Any third host is called carol, so that all settings have the same constants. */
const roleOf = (host: string): string => (host === 'alice' || host === 'bob' ? host : 'carol');

export const idOf = ({ host, peer, port }: Endpoint): string =>
  `${roleOf(host)} ${port} ${roleOf(peer)}`;

/** Both ends of the watched connection, and of these connections of alice. */
export function endpointsOf(reused: readonly SocketId[]): readonly Endpoint[] {
  return [{ peer: 'bob', port: watched }, ...reused].flatMap(({ peer, port }) => [
    { host: 'alice', peer, port },
    { host: peer, peer: 'alice', port },
  ]);
}

/** The connections that alice opens repeatedly. A drawn setting has its own. */
export const reusedIn = (third: string | undefined, port = 2): readonly SocketId[] =>
  third === undefined
    ? [{ peer: 'bob', port }]
    : [
        { peer: 'bob', port },
        { peer: third, port },
      ];

/** The third host of a drawn setting makes calls. Carol, of the fixed scope, makes none. */
const endpointsOfNodes = cached(([, , third]: readonly string[]) =>
  endpointsOf(reusedIn(third === 'carol' ? undefined : third)),
);

export const endpointsIn = (world: World): readonly Endpoint[] =>
  endpointsOfNodes(world.protocol.nodes);

const callsMax = 14;
const giveUpEvents = 40;
const hosts = ['alice', 'bob'] as const;

/**
 * The calls that `offer` has for each endpoint, with clock inputs and timeouts. A user who has no
 * calls left reads what remains.
 */
function workloadOf(
  { calls, waitEvents }: { readonly calls: number; readonly waitEvents: number },
  offer: (world: World, pair: Pair, port: number) => readonly Call[],
) {
  return (world: World): readonly Event[] => {
    const free = freeClients(world, calls);
    const idle = freeClients(world);
    const offered = endpointsIn(world).flatMap(({ host: name, peer, port }) => {
      if (free.includes(name)) return offer(world, { name, peer }, port);
      const hasBytes = idle.includes(name) && connectionAt(world, name, { peer, port })?.buffer;
      return hasBytes ? [read(name, peer, port)] : [];
    });
    const host = hosts[world.time % 2] as string;
    const getsTime = world.time % 5 === 0 && hostOf(world, host) !== undefined;
    return [
      ...offered,
      ...(getsTime ? [clock(host, world.clock?.now ?? 100 * world.time)] : []),
      ...giveUpAfter(world, waitEvents),
    ];
  };
}

/** Any call at any time. The watched connection is opened once, and the others repeatedly. */
export const anything = workloadOf(
  { calls: callsMax, waitEvents: giveUpEvents },
  (world, pair, port) => (port === watched ? once(world, pair) : repeatedly(world, pair, port)),
);

/**
 * Users mostly do what their peer waits for, so that connections reach TIME-WAIT. They also make
 * invalid calls.
 */
export const cooperating = workloadOf(
  { calls: 2 * callsMax, waitEvents: giveUpEvents / 2 },
  (world, { name, peer }, port) => {
    if (world.time % 11 === 0)
      return [write(name, peer, '✓', port), connect(name, name, 2), connect(name, 'nobody', 2)];
    if (port === watched) return once(world, { name, peer });
    const here = connectionAt(world, name, { peer, port });
    if (here === undefined || here.state === 'CLOSED')
      return [opening(world, { name, peer }, port)];
    if (world.time % 3 === 0) return repeatedly(world, { name, peer }, port);
    if (here.buffer !== '') return [read(name, peer, port)];
    return canWrite(here) ? [close(name, peer, port)] : [];
  },
);

/**
 * Alice sends bob many segments at a time, so that losses cause duplicate ACKs. Port 2 is used once
 * the watched connection is gone.
 */
export const bulk = workloadOf({ calls: 40, waitEvents: 2 * giveUpEvents }, (world, pair, port) => {
  const { name, peer } = pair;
  const isWatchedGone = hosts.some(
    (host) => hasOpened(world, host) && connectionOf(world, host) === undefined,
  );
  if ((port === watched) === isWatchedGone || ![name, peer].includes('bob')) return [];
  const here = connectionAt(world, name, { peer, port });
  if (here === undefined || here.state === 'CLOSED')
    return name === 'bob' || connectionAt(world, peer, { peer: name, port })
      ? [opening(world, pair, port)]
      : [];
  const written = bytesWritten(world, name, port);
  const text = (length: number): Call => write(name, peer, lettersFrom(written, length), port);
  if (name === 'alice') return written < 50 ? [2, 9, 17, 17].map(text) : [close(name, peer, port)];
  if (here.buffer !== '') return [read(name, peer, port)];
  return world.time % 9 === 0 && written < 9 ? [text(2)] : [];
});

const canWrite = ({ state }: Connection): boolean =>
  state === 'ESTABLISHED' || state === 'CLOSE-WAIT';

const opening = (world: World, { name, peer }: Pair, port: number): Call =>
  (connectionAt(world, peer, { peer: name, port })?.state === 'LISTEN' ? connect : listen)(
    name,
    peer,
    port,
  );

interface Pair {
  readonly name: string;
  readonly peer: string;
}

const hasOpened = (world: World, name: string): boolean =>
  callsOn(world, name, watched).some(({ operation }) =>
    ['connect', 'listen'].includes((operation as Operation).type),
  );

function bytesWritten(world: World, name: string, port: number): number {
  return callsOn(world, name, port)
    .filter(({ outcome }) => outcome?.type !== 'fail')
    .map(({ operation }) => operation as Operation)
    .reduce((length, one) => length + (one.type === 'write' ? one.bytes.length : 0), 0);
}

const lettersFrom = (written: number, length: number): string =>
  Array.from({ length }, (_, index) => letter(written + index + 1)).join('');

/** On the watched port, bob opens first, and the bytes are consecutive letters. */
function once(world: World, { name, peer }: Pair): readonly Call[] {
  if (!hasOpened(world, name)) {
    if (name === 'bob') return [listen(name, peer), connect(name, peer)];
    return hasOpened(world, peer) ? [connect(name, peer), controlled(connect(name, peer))] : [];
  }
  if (connectionAt(world, name, { peer, port: watched }) === undefined) return [];
  const written = bytesWritten(world, name, watched);
  return [
    // More writes than reads, so that windows close.
    ...[1, 3, 3, 5].map((length) => write(name, peer, lettersFrom(written, length))),
    read(name, peer),
    close(name, peer),
  ];
}

/** On a port that is opened repeatedly. Each write has a text of its own. */
function repeatedly(world: World, { name, peer }: Pair, port: number): readonly Call[] {
  const known = connectionAt(world, name, { peer, port });
  if (known === undefined || known.state === 'CLOSED')
    return [
      connect(name, peer, port),
      controlled(listen(name, peer, port), 'cubic'),
      read(name, peer, port),
    ];
  const text = world.time % 8 === 0 ? '' : `${world.history.length.toString(36)}\xff`;
  return [
    write(name, peer, text, port),
    read(name, peer, port),
    read(name, peer, port),
    close(name, peer, port),
    abort(name, peer, port),
    ...(world.time % 4 === 0 ? [listen(name, peer, port)] : []),
  ];
}

function callsOn({ history }: World, name: string, on: number): readonly RecordedOperation[] {
  return history.filter(
    ({ process, operation }) => process === name && (operation as Operation).port === on,
  );
}

/** Once the faults have stopped, no call waits for something that its peer could provide. */
export function settled(world: World, run: FinishedRun): string | undefined {
  for (const { process, operation } of openOperations(world)) {
    const { type, peer, port } = operation as Operation;
    // A host never gives up by itself, so a call may wait for ever for a peer that stays down.
    if (hostOf(world, peer) === undefined) continue;
    const here = connectionAt(world, process, { peer, port });
    const there = connectionAt(world, peer, { peer: process, port });
    const waits = `${process} waits for ${type}`;
    if (here === undefined || type === 'connect') return `${waits}: EventuallyClosedProp`;
    const canProgress = type === 'read' ? isDue(world, there, here) : isDue(world, here, there);
    if (canProgress && type !== 'listen') return `${waits}: DeliveredProp`;
  }
  return idleTimer(run);
}

function connectionAt(world: World, name: string, at: SocketId): Connection | undefined {
  return hostOf(world, name)?.connections.get(keyOf(at));
}

/**
 * The sender has data, and either the window is open or the receiver is gone and should have sent a
 * reset.
 */
function isDue(world: World, from?: Connection, to?: Connection): boolean {
  if (from === undefined || !needsTimer(from)) return false;
  const host = hostOf(world, from.peer);
  return !to || !host || receiveEdge(to, host.context.setting) !== to.expected;
}

/**
 * For `refine`: alice sends bob this many items, of which the last may be the FIN. She need not
 * wait for acknowledgements, and he may read at any time.
 */
export function oneStream(items: number) {
  return (world: World): readonly Event[] => {
    const free = freeClients(world);
    const [made = 0, heard = 0] = hosts.map((name) => callsOf(world, name));
    if (heard === 0) return [listen('bob', 'alice')];
    if (made === 0) return [connect('alice', 'bob')];
    const last = lastOperation(world.history, 'alice')?.operation as Operation;
    const mayGoOn = made <= items && last.type !== 'close';
    const hasEnded = world.history.some(
      ({ outcome }) => outcome?.type === 'ok' && (outcome.output as Received | null)?.hasEnded,
    );
    return [
      ...(mayGoOn && free.includes('alice')
        ? [write('alice', 'bob', letter(made)), close('alice', 'bob')]
        : []),
      ...(mayGoOn && !free.includes('alice') && last.type === 'write' ? [giveUp('alice')] : []),
      ...(free.includes('bob') && !hasEnded ? [read('bob', 'alice')] : []),
    ];
  };
}
