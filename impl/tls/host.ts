/** A node with its connections: records come in, and what they lead to goes out. */

import { type BlockTaken, takeBlock } from '../lib/client/request-numbers.ts';
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { cancelTimer, complete, optionalTimer, send } from '../lib/effects.ts';
import type { Effect, NodeId, Step } from '../protocol.ts';
import { chosen } from './certificates.ts';
import type { CipherSuite } from './cipher-suite.ts';
import { agree, hear as hearServer } from './client.ts';
import {
  type Connection,
  type Credential,
  type EarlyData,
  type Failure,
  inTurn,
  isFailure,
  type KeptTicket,
  type Setting,
  type Ticket,
  type Turn,
} from './connection.ts';
import type { Alert, Content, Message, TlsRecord } from './message.ts';
import { cut, opens, receive as receiveContent, seal } from './record.ts';
import { hear as hearClient, respond } from './server.ts';

export interface Host {
  readonly setting: Setting;
  readonly self: NodeId;
  /** How many handshakes it has begun or answered. */
  readonly count: number;
  /** The time in days, as it was last told. It needs its fraction where certificates end during a day. */
  readonly today: number;
  /** A server has some. */
  readonly credentials: readonly Credential[];
  readonly connections: ReadonlyMap<string, Connection>;
  /** For the client's side, by the name of the server. */
  readonly tickets: ReadonlyMap<string, KeptTicket>;
  /** For the server's side, by identity: those that nobody has used. */
  readonly issued: ReadonlyMap<string, Ticket>;
}

/** What the application is told of a connection. */
export interface Connected {
  readonly connection: string;
  /** Both ends have the same if they talk to each other. */
  readonly session: string;
  readonly early: EarlyData;
}

export type TlsEffect = Effect<Message, BlockTaken>;
export type HostStep = Step<Host, TlsEffect>;

/** A number that no other handshake of this node has, also after a crash. */
export function takeNumber(state: Host) {
  const count = state.count + 1;
  return { state: { ...state, count }, effects: takeBlock(count, state.setting.numbersAtOnce) };
}

export function receive(state: Host, message: Message, suite: CipherSuite): HostStep | undefined {
  const known = state.connections.get(message.connection);
  if (known === undefined) return greet(state, message, suite);
  const turn = takeAll({ connection: known, records: [] }, message, { state, suite });
  if (isFailure(turn)) return fail(state, known, alerted(known, turn, suite));
  const step = follow(withTicket(state, known, turn), turn, isAsked(known) ? 'Finished' : 'Ticket');
  const { connection } = turn;
  return isAsked(known) && connection.handshake === undefined
    ? withAnswer(step, connectedBy(connection))
    : step;
}

/** The application waits for it: a client has one handshake at a time. */
export function isAsked({ handshake }: Connection): boolean {
  return handshake?.role === 'client';
}

export function connectedBy({ id, session, early }: Connection): Connected {
  return { connection: id, session, early };
}

export function withAnswer(step: HostStep, output: Connected): HostStep {
  return {
    ...step,
    effects: [...step.effects, complete({ type: 'ok', output })],
  };
}

/** Somebody wants a connection with this server. */
function greet(state: Host, message: Message, suite: CipherSuite): HostStep | undefined {
  const { setting, self, today, connections, credentials, issued } = state;
  const [hello, ...records] = message.records;
  if (hello?.type !== 'ClientHello') return undefined;
  const credential = chosen(credentials, { name: hello.name, today });
  if (credential === undefined) return undefined;
  if (connections.size >= setting.capacity || state.count === setting.handshakesMax)
    return undefined;
  const numbered = takeNumber(state);
  const [identity = ''] = hello.identities;
  const asked = {
    id: message.connection,
    client: message.source,
    hello,
    groups: setting.groups,
    secretName: `${self} ${numbered.state.count}`,
    ticket: issued.get(identity),
    credential,
  };
  const answer = respond(asked, suite);
  const turn = isFailure(answer)
    ? answer
    : takeAll(answer, { ...message, records }, { state, suite });
  const step = isFailure(turn)
    ? refuse(numbered.state, message, turn)
    : follow({ ...numbered.state, issued: without(issued, identity) }, turn, 'ServerHello');
  return { ...step, effects: [...numbered.effects, ...step.effects] };
}

interface Place {
  readonly state: Host;
  readonly suite: CipherSuite;
}

function takeAll(first: Turn, { records, isLast }: Message, place: Place): Turn | Failure {
  const turn = inTurn(first, records, (connection, record) => take(connection, record, place));
  return isFailure(turn) || !isLast ? turn : (cut(turn.connection) ?? turn);
}

function take(connection: Connection, record: TlsRecord, place: Place): Turn | Failure {
  const { suite } = place;
  const { handshake, reads } = connection;
  if (record.type === 'sealed') {
    const opened = opens(connection, record.sealed, suite);
    if (opened !== undefined)
      return inTurn({ connection: opened[0], records: [] }, opened[1], (next, content) =>
        takeContent(next, content, place),
      );
    // Early data that this server has no key for.
    const mayIgnore = handshake?.role === 'server' && connection.early === 'ignored';
    return mayIgnore ? { connection, records: [] } : 'bad_record_mac';
  }
  // What is not sealed can be anybody's: it counts only before there are keys.
  if (handshake?.role !== 'client' || reads !== undefined) return 'unexpected_message';
  if (record.type === 'alert') return `peer: ${record.alert}`;
  if (record.type === 'ClientHello') return 'unexpected_message';
  return agree(connection, handshake, record, suite);
}

function takeContent(
  connection: Connection,
  content: Content,
  { state: { setting, today }, suite }: Place,
): Turn | Failure {
  const { handshake } = connection;
  const limits = { ...setting, suite };
  if (handshake === undefined) return receiveContent(connection, content, limits);
  if (content.type === 'alert') return `peer: ${content.alert}`;
  if (handshake.role === 'server') return hearClient(connection, handshake, content, limits);
  if (content.type === 'data') return 'unexpected_message';
  return hearServer(connection, handshake, content, { suite, today });
}

/** The client keeps the ticket for the next time, and the server remembers that it is good. */
function withTicket(
  state: Host,
  { handshake, name }: Connection,
  { ticket, connection: { ticketsUntil: until } }: Turn,
): Host {
  if (ticket === undefined) return state;
  const { capacity } = state.setting;
  return handshake?.role === 'server'
    ? { ...state, issued: withRoom(state.issued, ticket.identity, ticket, capacity) }
    : { ...state, tickets: withRoom(state.tickets, name, { ...ticket, until }, capacity) };
}

/** Where there is no room, any other one has to go. Its client needs a certificate again, and no more. */
function withRoom<T extends Ticket>(
  tickets: ReadonlyMap<string, T>,
  key: string,
  ticket: T,
  capacity: number,
): ReadonlyMap<string, T> {
  const [other = key] = tickets.keys();
  return withEntry(tickets.size < capacity ? tickets : without(tickets, other), key, ticket);
}

/** What has become of a connection, and what is sent. */
export function follow(
  state: Host,
  { connection, records }: Turn,
  type: Message['type'],
): HostStep {
  const { id } = connection;
  const { idleTicks: ticks } = state.setting;
  return {
    state: { ...state, connections: withEntry(state.connections, id, connection) },
    effects: [...sent(state, connection, { type, records }), ...optionalTimer(id, ticks)],
  };
}

/** The transport ends when this side has said that it will write no more. */
function sent(
  { self }: Host,
  { id, peer, handshake, writes }: Connection,
  { type, records }: Pick<Message, 'type' | 'records'>,
): readonly TlsEffect[] {
  const isLast = handshake === undefined && writes === undefined;
  const message = { type, source: self, dest: peer, connection: id, records, isLast };
  return records.length === 0 ? [] : [send(message)];
}

/** There will be no connection. Nobody has a key yet, so this is not sealed. */
function refuse(state: Host, { source, connection }: Message, failure: Failure): HostStep {
  const records = [{ type: 'alert', alert: failure as Alert } as const];
  const message = { source: state.self, dest: source, connection, records, isLast: true };
  return { state, effects: [send({ type: 'Alert', ...message })] };
}

interface Ending {
  readonly reason: string;
  readonly records: readonly TlsRecord[];
}

/** What the peer is told, if it does not know that something is wrong. */
function alerted(connection: Connection, reason: Failure, suite: CipherSuite): Ending {
  if (reason.startsWith('peer: ')) return { reason, records: [] };
  return { reason, ...seal(connection, [{ type: 'alert', alert: reason as Alert }], suite) };
}

/** The connection is gone, with all that was not read. */
export function fail(state: Host, connection: Connection, { reason, records }: Ending): HostStep {
  const step = forget(state, connection);
  const answer: readonly TlsEffect[] = isAsked(connection)
    ? [complete({ type: 'fail', reason })]
    : [];
  const told = sent(state, connection, { type: 'Alert', records });
  return { ...step, effects: [...step.effects, ...told, ...answer] };
}

export function forget(state: Host, { id }: Connection): HostStep {
  return {
    state: { ...state, connections: without(state.connections, id) },
    effects: [cancelTimer(id)],
  };
}
