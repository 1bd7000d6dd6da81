/** The workloads of TLS: the calls of applications, and the attacks of Mallory. */
import {
  call,
  callsOf,
  type Event,
  type FinishedRun,
  freeClients,
  giveUp,
  giveUpAfter,
  idleTimer,
  input,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Credential } from '../../impl/tls/connection.ts';
import type { Host } from '../../impl/tls/host.ts';
import type { Message } from '../../impl/tls/message.ts';
import type { Operation } from '../../impl/tls/tls.ts';
import { pickerOf } from '../lib/picker.ts';
import { downgraded, genuineIn, isGenuine, say, sentIn } from './attacker.ts';
import { finishedBy, transplanted, withoutProofs } from './downgrade-attack.ts';
import { agreedIn } from './handshakes.ts';

const ask = (node: string, operation: Operation): Event => call(node, operation);

/** The name `shop` has two servers, `shop` and `shop2`. */
export const connect = (node: string, server = 'shop', early = '', name = 'shop'): Event =>
  ask(node, { type: 'connect', server, name, early });
export const write = (node: string, connection: string, bytes: string): Event =>
  ask(node, { type: 'write', connection, bytes });
export const read = (node: string, connection: string): Event =>
  ask(node, { type: 'read', connection });
export const close = (node: string, connection: string): Event =>
  ask(node, { type: 'close', connection });
export const today = (node: string, day: number): Event => input(node, { type: 'today', day });

export const install = (node: string, credential: Credential): Event =>
  input(node, { type: 'install', credential });

function hostOf({ nodes }: World, node: string): Host | undefined {
  return nodes.get(node)?.state as Host | undefined;
}

const isServer = (node: string) => node.startsWith('shop');

/** Every text is distinct: Alice's third call writes `alice3.`. */
function calls(world: World, callsMax: number, reuses: boolean): readonly Event[] {
  return freeClients(world, callsMax).flatMap((node) => {
    const text = `${node}${callsOf(world, node) + 1}.`;
    const connections = [...(hostOf(world, node)?.connections.keys() ?? [])];
    const uses = connections.flatMap((connection) => [
      write(node, connection, text),
      write(node, connection, text),
      read(node, connection),
      read(node, connection),
      close(node, connection),
    ]);
    // With `reuses`, a client with an open connection mostly uses it.
    if (isServer(node) || (reuses && connections.length > 0 && world.time % 3 > 0)) return uses;
    return [connect(node), connect(node, 'shop', text), connect(node, 'shop2', text), ...uses];
  });
}

/** Only one message is attacked at a time, so that attacks do not crowd out the other events. */
function attacks(world: World): readonly Event[] {
  const inFlight = (world.network.inFlight as readonly Message[]).filter(isGenuine);
  const all = inFlight.length > 0 && world.time % 3 > 0 ? inFlight : genuineIn(world);
  const message = all[world.time % all.length];
  return message ? attacksWith(world, message).map(say) : [];
}

function attacksWith(world: World, message: Message): readonly Message[] {
  const { source, dest, type, connection } = message;
  const [hello] = message.records;
  if (hello?.type === 'ClientHello') {
    const others = ['thief', 'fake', 'copy', 'shop', 'shop2'].filter((server) => server !== dest);
    return [
      downgraded(message),
      withoutProofs(message) ?? message,
      ...others.map((server) => ({ ...message, dest: server })),
    ];
  }
  if (type === 'ServerHello') {
    const said = genuineIn(world).find((one) => one.connection === connection);
    const [first] = said?.records ?? [];
    const forged = first?.type === 'ClientHello' && transplanted(message, first);
    return forged ? [forged] : [{ ...message, records: [], isLast: true }];
  }
  // A reflection, a replay and a truncation.
  return [
    { ...message, dest: source, source: dest },
    message,
    { ...message, records: [], isLast: true },
  ];
}

/**
 * A client's date changes to one at which a ticket or the certificate is just valid, or just
 * invalid.
 */
function otherDays(world: World): readonly Event[] {
  // On day 9, the stolen key of `thief` would still be valid.
  const day = pickerOf(world)([9.875, 10, 17, 17, 18, 20, 20, 20.125]);
  return ['alice', 'bob'].filter((node) => hostOf(world, node)).map((node) => today(node, day));
}

/** Mallory may attack once in `attackEvents` events. */
export function anything(
  callsMax: number,
  { attackEvents = 4, hasDates = false, reuses = false } = {},
) {
  return (world: World): readonly Event[] => [
    ...calls(world, callsMax, reuses),
    ...(world.time % attackEvents === 0 ? attacks(world) : []),
    ...(hasDates && world.time % 9 === 0 ? otherDays(world) : []),
    ...giveUpAfter(world, 40),
  ];
}

/** After the faults, every call is answered and every connection is freed. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} still waits: HandshakeEndsProp`;
  const kept = [...world.nodes.keys()].find((node) => hostOf(world, node)?.connections?.size);
  return kept === undefined ? idleTimer(run) : `${kept} keeps an idle connection`;
}

/** Alice connects up to `callsMax` times, and may give up each attempt. */
function attempts(world: World, callsMax: number, early = ''): readonly Event[] {
  if (openOperations(world).length > 0) return [giveUp('alice')];
  return callsOf(world, 'alice') < callsMax ? [connect('alice', 'shop', early)] : [];
}

const wasSent = (world: World, type: Message['type'], connection: string) =>
  sentIn(world).some((one) => one.type === type && one.connection === connection);

/** Mallory leaves out the strong group, and ends the handshake with the server herself. */
export function downgrade(world: World): readonly Event[] {
  const all = sentIn(world);
  const hellos = all.filter(({ type }) => type === 'ClientHello');
  const ends = all.flatMap((message) => {
    const [hello] = message.type === 'ServerHello' ? (agreedIn(world, message) ?? []) : [];
    return hello === undefined ? [] : [finishedBy(message, hello)];
  });
  return [
    ...attempts(world, 1),
    ...(hellos.length === 1 ? hellos.map(downgraded) : []).map(say),
    ...(wasSent(world, 'Finished', 'alice 1') ? [] : ends)
      .filter((message) => message !== undefined)
      .map(say),
  ];
}

/** Mallory opens a connection of her own, and relays the handshake. */
export function inTheMiddle(world: World): readonly Event[] {
  const passOn = (type: Message['type'], from: string, to: string) =>
    sentIn(world)
      .filter((one) => one.type === type && one.connection === from)
      .filter(() => !wasSent(world, type, to))
      .map((message) => say({ ...message, connection: to }));
  return [
    ...attempts(world, 1),
    ...passOn('ClientHello', 'alice 1', 'mallory 1'),
    ...passOn('ServerHello', 'mallory 1', 'alice 1'),
    ...passOn('Finished', 'alice 1', 'mallory 1'),
  ];
}

/** Alice connects twice, so the second handshake can resume. */
export const twice = (world: World): readonly Event[] => attempts(world, 2, 'early');
