/**
 * The core of TCP (RFC 9293), for bytes that flow from one client to one server. Each action of
 * specs/tcp/TextbookTcp.tla is a function here. It takes a host's state, and returns the next state
 * with a list of effects, or undefined if the action is not enabled.
 *
 * The client's application calls `connect` and `write`, and the server's calls `read`. A call whose
 * action is not enabled is not accepted, and the application must make it again later. Closing,
 * with its phase FIN-WAIT, is in textbook-closing.ts, which you can skip.
 */
import { complete, send, setTimer } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import type { Effect, Envelope, Program, Step } from '../protocol.ts';

export interface Client {
  readonly clientPhase: 'CLOSED' | 'SYN-SENT' | 'ESTABLISHED' | 'FIN-WAIT';
  /** Only the properties read this record of all that was written. */
  readonly written: readonly string[];
  /**
   * The send buffer. Its first byte has the number `sndUna`, and those before `sndNxt` are sent.
   */
  readonly queue: readonly string[];
  readonly sndUna: number;
  readonly sndNxt: number;
  /** The first number for which the server may have no room. */
  readonly sndLimit: number;
  readonly peerIsn: number;
}

export interface Server {
  readonly serverPhase: 'LISTEN' | 'SYN-RECEIVED' | 'ESTABLISHED';
  readonly isn: number;
  readonly rcvNxt: number;
  /** The receive buffer. */
  readonly buffer: readonly string[];
  /** Only the properties read this record of all that was read. */
  readonly delivered: readonly string[];
}

// The client's segments

export interface Control extends Envelope {
  readonly type: 'Syn' | 'Fin' | 'Probe';
  readonly seq: number;
}

interface Data extends Envelope {
  readonly type: 'Data';
  readonly seq: number;
  readonly byte: string;
}

interface Answer extends Envelope {
  readonly type: 'HandshakeAck' | 'Reset';
  readonly ack: number;
}

// The server's segments

interface SynAck extends Envelope {
  readonly type: 'SynAck';
  readonly seq: number;
  readonly ack: number;
  readonly window: number;
}

export interface Ack extends Envelope {
  readonly type: 'Ack';
  readonly ack: number;
  readonly window: number;
}

export type Call =
  | { readonly type: 'connect' | 'close' | 'read' }
  | { readonly type: 'write'; readonly byte: string };

export type Next<Host> = Step<Host> | undefined;

export const bufferSize = 2;
const toServer = { source: 'client', dest: 'server' };
const toClient = { source: 'server', dest: 'client' };
/** Each host has one timer. A call starts it, and it restarts itself until all is acknowledged. */
export const startTimer = setTimer('timeout', 10);
export const done = complete({ type: 'ok', output: null });

// The three-way handshake (section 3.5)

/** The SYN takes the next unused number, so no segment of an earlier connection fits into this one.
 *  @spec TextbookTcp!Connect */
export function connect(client: Client): Next<Client> {
  if (client.clientPhase !== 'CLOSED') return undefined;
  return {
    state: { ...client, clientPhase: 'SYN-SENT', sndNxt: client.sndNxt + 1 },
    effects: [control('Syn', client.sndNxt), startTimer],
  };
}

/** The SYN may be an old duplicate, so the server is not established yet.
 *  @spec TextbookTcp!ReceiveSyn */
export function receiveSyn(server: Server, { seq }: Control): Next<Server> {
  if (server.serverPhase !== 'LISTEN') return undefined;
  const isn = server.isn + 1;
  const state: Server = { ...server, serverPhase: 'SYN-RECEIVED', isn, rcvNxt: seq + 1 };
  return { state, effects: [synAck(state), startTimer] };
}

function confirmsClientIsn(client: Client, { ack }: SynAck): boolean {
  return client.clientPhase === 'SYN-SENT' && ack === client.sndNxt;
}

/** The client's new ISN has come back, so the answer is fresh, and `connect` returns.
 *  @spec TextbookTcp!ReceiveSynAck */
export function receiveSynAck(client: Client, segment: SynAck): Next<Client> {
  if (!confirmsClientIsn(client, segment)) return undefined;
  const { seq, ack, window } = segment;
  const numbers = { sndUna: client.sndNxt, sndLimit: ack + window, peerIsn: seq };
  return {
    state: { ...client, clientPhase: 'ESTABLISHED', ...numbers },
    effects: [send({ type: 'HandshakeAck', ...toServer, ack: seq + 1 }), done],
  };
}

/** The server has missed the third segment, or has taken an old SYN, or this is a late copy.
 *  @spec TextbookTcp!ReceiveOtherSynAck */
export function receiveOtherSynAck(client: Client, segment: SynAck): Next<Client> {
  if (confirmsClientIsn(client, segment)) return undefined;
  const type = segment.seq === client.peerIsn ? 'HandshakeAck' : 'Reset';
  return { state: client, effects: [send({ type, ...toServer, ack: segment.seq + 1 })] };
}

/** Only an answer with the server's new ISN is about this SYN.
 *  @spec TextbookTcp!EndHandshake */
export function endHandshake(server: Server, { type, ack }: Answer): Next<Server> {
  const confirmsServerIsn = server.serverPhase === 'SYN-RECEIVED' && ack === server.isn + 1;
  if (!confirmsServerIsn) return undefined;
  const serverPhase = type === 'Reset' ? 'LISTEN' : 'ESTABLISHED';
  return { state: { ...server, serverPhase }, effects: [] };
}

// Sending and receiving (sections 3.4 and 3.8)

/** As with a socket, the call returns at once: the byte is buffered, and has not arrived yet.
 *  @spec TextbookTcp!Write */
export function write(client: Client, byte: string): Next<Client> {
  if (client.clientPhase !== 'ESTABLISHED') return undefined;
  const state = { ...client, written: [...client.written, byte], queue: [...client.queue, byte] };
  return { state, effects: [done, startTimer] };
}

/** Sends the next byte, if there is one and the server has room for it.
 *  @spec TextbookTcp!SendData */
export function sendData(client: Client): Next<Client> {
  const { clientPhase, queue, sndUna, sndNxt, sndLimit } = client;
  if (clientPhase !== 'ESTABLISHED') return undefined;
  if (sndNxt >= sndUna + queue.length) return undefined;
  const isInWindow = sndNxt < sndLimit;
  if (!isInWindow) return undefined;
  return { state: { ...client, sndNxt: sndNxt + 1 }, effects: [data(client, sndNxt)] };
}

/** A byte after a gap is dropped, and comes again by retransmission. A duplicate is acknowledged
 *  again, because the first ACK may have been lost.
 *  @spec TextbookTcp!ReceiveData */
export function receiveData(server: Server, { seq, byte }: Data): Next<Server> {
  if (server.serverPhase !== 'ESTABLISHED') return undefined;
  const isExpected = seq === server.rcvNxt;
  if (!isExpected) return { state: server, effects: [acknowledge(server)] };
  const state = { ...server, buffer: [...server.buffer, byte], rcvNxt: server.rcvNxt + 1 };
  return { state, effects: [acknowledge(state)] };
}

/** The window slides: acknowledged bytes leave the queue, and further ones may be sent.
 *  @spec TextbookTcp!ReceiveAck */
export function receiveAck(client: Client, { ack, window }: Ack): Next<Client> {
  if (client.clientPhase !== 'ESTABLISHED') return undefined;
  if (ack < client.sndUna) return undefined;
  const queue = client.queue.slice(ack - client.sndUna);
  const sndLimit = Math.max(client.sndLimit, ack + window);
  return { state: { ...client, queue, sndUna: ack, sndLimit }, effects: [] };
}

/** Returns all buffered bytes, and tells the client that there is room again.
 *  @spec TextbookTcp!Read */
export function read(server: Server): Next<Server> {
  if (server.buffer.length === 0) return undefined;
  const state = { ...server, delivered: [...server.delivered, ...server.buffer], buffer: [] };
  const update = server.serverPhase === 'ESTABLISHED' ? [acknowledge(state)] : [];
  return { state, effects: [...update, complete({ type: 'ok', output: server.buffer.join('') })] };
}

// Timers (section 3.8)

/** The client cannot tell whether the segment or its ACK was lost, or whether either is only late.
 *  @spec TextbookTcp!Retransmit */
export function retransmit(client: Client): Next<Client> {
  const { clientPhase, sndUna, sndNxt } = client;
  const again = (segment: Effect): Next<Client> => ({
    state: client,
    effects: [segment, startTimer],
  });
  if (clientPhase === 'SYN-SENT') return again(control('Syn', sndNxt - 1));
  if (clientPhase === 'FIN-WAIT') return again(control('Fin', sndNxt - 1));
  if (clientPhase === 'ESTABLISHED' && sndUna < sndNxt) return again(data(client, sndUna));
  return undefined;
}

/** @spec TextbookTcp!RetransmitSynAck */
export function retransmitSynAck(server: Server): Next<Server> {
  if (server.serverPhase !== 'SYN-RECEIVED') return undefined;
  return { state: server, effects: [synAck(server), startTimer] };
}

/** The zero-window probe. Without it, one lost ACK would leave both hosts waiting for ever.
 *  @spec TextbookTcp!Probe */
export function probe(client: Client): Next<Client> {
  const { clientPhase, queue, sndUna, sndNxt, sndLimit } = client;
  if (clientPhase !== 'ESTABLISHED' || queue.length === 0) return undefined;
  if (sndUna < sndLimit) return undefined;
  return { state: client, effects: [control('Probe', sndNxt), startTimer] };
}

/** @spec TextbookTcp!ReceiveProbe */
export function receiveProbe(server: Server): Next<Server> {
  if (server.serverPhase !== 'ESTABLISHED') return undefined;
  return { state: server, effects: [acknowledge(server)] };
}

// When each action is taken. `andThen(step, action)` continues a step with a further action, if
// that is enabled; without a first step it is undefined.

/** A host's handlers. It has no disk, and no input but segments, calls and its timer. */
type Handlers<Host, Segment extends Envelope> = Program<Host, Segment, never, Call, never, Effect>;

export const clientProgram: Handlers<Client, SynAck | Ack> = {
  start: () => ({
    state: {
      clientPhase: 'CLOSED',
      written: [],
      queue: [],
      sndUna: 0,
      sndNxt: 100,
      sndLimit: 0,
      peerIsn: 0,
    },
    effects: [],
  }),
  call(client, call) {
    if (call.type === 'connect') return connect(client);
    return call.type === 'write' ? andThen(write(client, call.byte), sendAll) : undefined;
  },
  receive(client, segment) {
    if (segment.type === 'SynAck')
      return receiveSynAck(client, segment) ?? receiveOtherSynAck(client, segment);
    return andThen(receiveAck(client, segment), sendAll);
  },
  timeout: (client) => retransmit(client) ?? probe(client),
};

export const serverProgram: Handlers<Server, Control | Data | Answer> = {
  start: () => ({
    state: { serverPhase: 'LISTEN', isn: 300, rcvNxt: 0, buffer: [], delivered: [] },
    effects: [],
  }),
  call: (server, call) => (call.type === 'read' ? read(server) : undefined),
  receive(server, segment) {
    switch (segment.type) {
      case 'Syn':
        return receiveSyn(server, segment);
      case 'HandshakeAck':
      case 'Reset':
        return endHandshake(server, segment);
      case 'Data':
        return receiveData(server, segment);
      case 'Probe':
        return receiveProbe(server);
      default:
        return undefined;
    }
  },
  timeout: retransmitSynAck,
};

/** Repeats `sendData` until it is no longer enabled. */
function sendAll(client: Client): Next<Client> {
  return andThen(sendData(client), sendAll);
}

// Segments

export function control(type: Control['type'], seq: number): Effect {
  return send({ type, ...toServer, seq });
}

function data({ queue, sndUna }: Client, seq: number): Effect {
  return send({ type: 'Data', ...toServer, seq, byte: queue[seq - sndUna] });
}

function synAck({ isn, rcvNxt, buffer }: Server): Effect {
  const window = bufferSize - buffer.length;
  return send({ type: 'SynAck', ...toClient, seq: isn, ack: rcvNxt, window });
}

/** Every ACK advertises the receive window: the room that is left in the buffer. */
export function acknowledge({ rcvNxt, buffer }: Server, ack = rcvNxt): Effect {
  return send({ type: 'Ack', ...toClient, ack, window: bufferSize - buffer.length });
}
