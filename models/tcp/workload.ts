/** What users do with their connections, and how a world of connections must come to rest. */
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
import { type Connection, edgeOfRoom, type Received } from '../../impl/tcp/connection.ts';
import { type Host, keyOf } from '../../impl/tcp/host.ts';
import type { Name } from '../../impl/tcp/segment.ts';
import { isWaiting } from '../../impl/tcp/sender.ts';
import type { Operation } from '../../impl/tcp/user.ts';
import { letter, watched } from './mapping.ts';

type Call = Extract<Event, { type: 'call' }> & { readonly operation: Operation };

/** `from` and `to`, and the port that both use. */
export const ask =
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
export const clock = (node: string, now: number): Event => input(node, { type: 'clock', now });

export function hostOf({ nodes }: World, name: string): Host | undefined {
  return nodes.get(name)?.state as Host | undefined;
}

/** One end of a connection. */
export interface Endpoint extends Name {
  readonly host: string;
}

export const idOf = ({ host, peer, port }: Endpoint): string => `${host} ${port} ${peer}`;

/** Both ends of the watched connection, and of these connections of alice. */
export function endpointsOf(reused: readonly Name[]): readonly Endpoint[] {
  return [{ peer: 'bob', port: watched }, ...reused].flatMap(({ peer, port }) => [
    { host: 'alice', peer, port },
    { host: peer, peer: 'alice', port },
  ]);
}

/** The connections that alice opens again and again. A drawn setting has its own. */
export const reusedIn = (third: string | undefined, port = 2): readonly Name[] =>
  third === undefined
    ? [{ peer: 'bob', port }]
    : [
        { peer: 'bob', port },
        { peer: third, port },
      ];

/** The third host of a drawn setting makes calls. Carol, of the fixed scope, does so only in scenarios. */
function reusedOf(world: World): readonly Name[] {
  const third = world.protocol.nodes[2];
  return reusedIn(third === 'carol' ? undefined : third);
}

export const endpointsIn = (world: World): readonly Endpoint[] => endpointsOf(reusedOf(world));

const callsMax = 14;
const giveUpEvents = 40;
const hosts = ['alice', 'bob'] as const;

/** Alice and Bob have a connection that is opened once. The others are opened again and again. */
export function anything(world: World): readonly Event[] {
  const free = freeClients(world, callsMax);
  const calls = endpointsIn(world)
    .filter(({ host }) => free.includes(host))
    .flatMap(({ host: name, peer, port }) => {
      if (port !== watched) return again(world, { name, peer }, port);
      const watchedCalls = once(world, { name, peer });
      return [...watchedCalls, ...watchedCalls];
    });
  const host = hosts[world.time % 2] as string;
  const isTold = world.time % 5 === 0 && world.nodes.get(host)?.up === true;
  return [
    ...calls,
    ...(isTold ? [clock(host, world.clock?.now ?? 100 * world.time)] : []),
    ...giveUpAfter(world, giveUpEvents),
  ];
}

/** Users who mostly do what their peer waits for, so that connections get as far as TIME-WAIT. They also make invalid calls. */
export function cooperating(world: World): readonly Event[] {
  const free = freeClients(world, 2 * callsMax);
  const calls = endpointsIn(world)
    .filter(({ host }) => free.includes(host))
    .flatMap(({ host: name, peer, port }) => {
      const here = connectionAt(world, name, { peer, port });
      const there = connectionAt(world, peer, { peer: name, port });
      if (world.time % 11 === 0)
        return [write(name, peer, '✓', port), connect(name, name, 2), connect(name, 'nobody', 2)];
      if (port === watched) return once(world, { name, peer });
      if (here === undefined || here.state === 'CLOSED')
        return [there === undefined ? listen(name, peer, port) : connect(name, peer, port)];
      if (world.time % 3 === 0) return again(world, { name, peer }, port);
      if (here.buffer !== '') return [read(name, peer, port)];
      return here.state === 'ESTABLISHED' || here.state === 'CLOSE-WAIT'
        ? [close(name, peer, port)]
        : [];
    });
  const host = hosts[world.time % 2] as string;
  const isTold = world.time % 7 === 0 && hostOf(world, host) !== undefined;
  return [
    ...calls,
    ...(isTold ? [clock(host, world.clock?.now ?? 100 * world.time)] : []),
    ...giveUpAfter(world, giveUpEvents / 2),
  ];
}

interface Pair {
  readonly name: string;
  readonly peer: string;
}

/** Bob opens first, and only Alice's bytes have to be letters in their order. */
function once(world: World, { name, peer }: Pair): readonly Call[] {
  const hasOpened = (who: string) =>
    callsOn(world, who, watched).some(({ operation }) =>
      ['connect', 'listen'].includes((operation as Operation).type),
    );
  if (!hasOpened(name)) {
    if (name === 'bob') return [listen(name, peer), connect(name, peer)];
    return hasOpened(peer) ? [connect(name, peer), connect(name, peer)] : [];
  }
  if (hostOf(world, name)?.connections.get(keyOf({ peer, port: watched })) === undefined) return [];
  const written = callsOn(world, name, watched)
    .filter(({ outcome }) => outcome?.type !== 'fail')
    .map(({ operation }) => operation as Operation)
    .reduce((length, one) => length + (one.type === 'write' ? one.bytes.length : 0), 0);
  const next = (length: number) =>
    Array.from({ length }, (_, index) => letter(written + index + 1)).join('');
  return [
    // Mostly the window is full, and somebody has to find out when it opens.
    ...[1, 3, 3, 3].map((length) => write(name, peer, next(length))),
    read(name, peer),
    close(name, peer),
  ];
}

/** On a port that is used again and again. Each write has a text of its own. */
function again(world: World, { name, peer }: Pair, port: number): readonly Call[] {
  const known = hostOf(world, name)?.connections.get(keyOf({ peer, port }));
  if (known === undefined || known.state === 'CLOSED')
    return [connect(name, peer, port), listen(name, peer, port), read(name, peer, port)];
  return [
    write(name, peer, `${world.history.length.toString(36)}.`, port),
    read(name, peer, port),
    read(name, peer, port),
    close(name, peer, port),
    abort(name, peer, port),
  ];
}

function callsOn({ history }: World, name: string, on: number): readonly RecordedOperation[] {
  return history.filter(
    ({ process, operation }) => process === name && (operation as Operation).port === on,
  );
}

/** When the faults have stopped, nobody waits for what his peer could give him. */
export function settled(world: World, run: FinishedRun): string | undefined {
  for (const { process, operation } of openOperations(world)) {
    const { type, peer, port } = operation as Operation;
    // A host never gives up by itself, so a call may wait for ever for a peer that stays down.
    if (hostOf(world, peer) === undefined) continue;
    const here = connectionAt(world, process, { peer, port });
    const there = connectionAt(world, peer, { peer: process, port });
    const waits = `${process} waits for ${type}`;
    if (here === undefined || type === 'connect') return `${waits}: EventuallyClosedProp`;
    const isHopeful = type === 'read' ? isDue(world, there, here) : isDue(world, here, there);
    if (isHopeful && type !== 'listen') return `${waits}: DeliveredProp`;
  }
  return idleTimer(run);
}

function connectionAt(world: World, name: string, at: Name): Connection | undefined {
  return hostOf(world, name)?.connections.get(keyOf(at));
}

/** There is something to send, and room for it; or nobody to take it, which the sender should have heard. */
function isDue(world: World, from?: Connection, to?: Connection): boolean {
  if (from === undefined || !isWaiting(from)) return false;
  const host = hostOf(world, from.peer);
  return !to || !host || edgeOfRoom(to, host.place.setting) !== to.expected;
}

/**
 * Alice sends so many items to Bob, of which the last may be the end. She need not wait for an answer before she goes on. He
 * may read at any time.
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
