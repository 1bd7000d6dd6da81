/**
 * Accepts connections from the other nodes, on 127.0.0.1 unless another address and a secret are
 * given. A connection is closed if it does not greet as a node of this cluster, or sends anything
 * but messages. The node itself keeps running.
 */
import type { Server, Socket } from 'node:net';
import type { Envelope, NodeId } from '../protocol.ts';
import { fromBytes, WireError } from './cbor.ts';
import { type Address, handshakeMillis, serve, thisMachine } from './connection.ts';
import { type Datagrams, openDatagrams } from './datagram.ts';
import { FrameReader } from './frame.ts';
import {
  type Credentials,
  type Greeting,
  greetingIn,
  now,
  type Refusal,
  refusal,
  welcome,
} from './greeting.ts';

export interface ListenerOptions {
  readonly cluster: string;
  readonly self: NodeId;
  readonly onMessage: (message: Envelope) => void;
  /** The limit on concurrent connections. */
  readonly connectionsMax: number;
  /** Default: any port of this machine. */
  readonly listen?: Address | undefined;
  /** Needed for every other address: see connection.ts. */
  readonly secret?: string | undefined;
  /** Also accept datagrams. Ignored if there is a secret, because datagrams are not encrypted. */
  readonly hearsDatagrams?: boolean;
  readonly credentials: Credentials;
  /** Why this peer may not connect. Default: all may. */
  readonly refusalOf?: (greeting: Greeting) => Refusal | undefined;
  /** A peer was admitted. Returns what to call when its connection has closed. */
  readonly onAdmitted?: (greeting: Greeting) => (() => void) | undefined;
  /**
   * An admitted peer has announced its number of durable writes. If this throws, the connection
   * closes.
   */
  readonly onProgress?: (greeting: Greeting, writes: number) => void;
  /** For the handshake, and again for the greeting. */
  readonly timeoutMillis?: number;
}

export interface Listener {
  readonly port: number;
  /** When listening began, by `now` of greeting.ts. */
  readonly since: number;
  /** Undefined if datagrams are neither received nor sent. */
  readonly datagrams: Datagrams | undefined;
  /** Starts delivering messages. Until then, connections wait. */
  begin(): void;
  close(): void;
}

/** Rejects with the system's error if the port cannot be bound. */
export async function listen(options: ListenerOptions): Promise<Listener> {
  const { listen: address = { host: thisMachine, port: 0 }, secret, credentials } = options;
  const { timeoutMillis = handshakeMillis } = options;
  const sockets = new Set<Socket>();
  /** Also those whose TLS handshake is not complete. */
  const connections = new Set<Socket>();
  const since = now();
  let datagrams: Datagrams | undefined;
  const answer = (): Buffer => welcome({ since, datagramPort: datagrams?.port, ...credentials });
  let hasBegun = false;
  const server = serve({ host: address.host, secret, timeoutMillis }, (socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
    socket.on('error', () => {});
    if (hasBegun) hear(socket, options, answer);
  });
  server.on('connection', (socket) => {
    connections.add(socket);
    socket.on('close', () => connections.delete(socket));
  });
  server.maxConnections = options.connectionsMax;
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(address, resolve);
  });
  if (options.hearsDatagrams === true && secret === undefined)
    datagrams = await openDatagrams(options.cluster, (frame) => hearOnce(frame, options));
  return {
    port: portOf(server),
    since,
    datagrams,
    begin() {
      hasBegun = true;
      for (const socket of sockets) hear(socket, options, answer);
    },
    close() {
      server.close();
      datagrams?.close();
      for (const socket of [...sockets, ...connections]) socket.destroy();
    },
  };
}

function portOf(server: Server): number {
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('unreachable: no port');
  return address.port;
}

function hear(socket: Socket, options: ListenerOptions, answer: () => Buffer): void {
  const { self, cluster, onMessage, refusalOf, onAdmitted, onProgress, credentials } = options;
  const reader = new FrameReader();
  let isGreeted = false;
  let admitted: Greeting | undefined;
  const timer = setTimeout(() => socket.destroy(), options.timeoutMillis ?? handshakeMillis);
  socket.on('close', () => clearTimeout(timer));
  const greeted = (content: Buffer): Greeting | undefined => {
    isGreeted = true;
    const greeting = greetingIn(content, { cluster, dest: self });
    if (greeting === undefined) throw new WireError('not a node of this cluster');
    const refused = refusalOf?.(greeting);
    if (refused?.cause === 'options') return void socket.end(answer());
    if (refused !== undefined) return void socket.end(refusal(refused, credentials));
    const onClose = onAdmitted?.(greeting);
    if (onClose !== undefined) socket.on('close', onClose);
    clearTimeout(timer);
    socket.write(answer());
    return greeting;
  };
  /** Throws if the bytes are malformed. */
  const messagesIn = (piece: Buffer): readonly Envelope[] => {
    const contents = [...reader.read(piece)];
    const first = isGreeted ? undefined : contents.shift();
    if (first !== undefined) admitted = greeted(first);
    if (admitted === undefined) return [];
    const values = contents.map((content) => fromBytes(content));
    const writes = values.findLast(Number.isSafeInteger);
    if (writes !== undefined) onProgress?.(admitted, writes as number);
    return values.flatMap((value) => (Number.isSafeInteger(value) ? [] : messageTo(self, value)));
  };
  socket.on('data', (piece) => {
    let messages: readonly Envelope[] = [];
    try {
      messages = messagesIn(piece);
    } catch {
      socket.destroy();
    }
    for (const message of messages) onMessage(message);
  });
}

/** Delivers a datagram. A corrupt one is dropped silently. */
function hearOnce(frame: Buffer, { self, onMessage }: ListenerOptions): void {
  let messages: readonly Envelope[] = [];
  try {
    messages = new FrameReader().read(frame).map((content) => messageTo(self, fromBytes(content)));
  } catch {}
  for (const message of messages) onMessage(message);
}

function messageTo(self: NodeId, value: unknown): Envelope {
  const message = value as Partial<Envelope> | null;
  const { type, source, dest } = message ?? {};
  if (typeof type === 'string' && typeof source === 'string' && dest === self)
    return message as Envelope;
  throw new WireError('no message to this node');
}
