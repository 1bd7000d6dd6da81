/**
 * Accepts connections from the other nodes, on 127.0.0.1 unless another address and a secret are given. A connection is
 * closed if it does not greet as a node of this cluster, or sends anything but messages. The node itself keeps running.
 */
import type { Server, Socket } from 'node:net';
import type { Envelope, NodeId } from '../protocol.ts';
import { fromBytes, WireError } from './cbor.ts';
import { type Address, handshakeMillis, serve, thisMachine } from './connection.ts';
import { type Datagrams, openDatagrams } from './datagram.ts';
import type { FixedOptions } from './fixed-options.ts';
import { FrameReader } from './frame.ts';
import { greetingIn, now, refusal, welcome } from './greeting.ts';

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
  /** The disk ID of this node. */
  readonly disk?: string;
  readonly options?: FixedOptions;
  /** Whether this peer may connect with these options. Default: yes. */
  readonly agrees?: (peer: NodeId, options: FixedOptions | undefined) => boolean;
  /** Whether this peer may connect with this disk. Default: yes. */
  readonly admits?: (peer: NodeId, disk: string | undefined) => boolean;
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
  const { listen: address = { host: thisMachine, port: 0 }, secret, disk } = options;
  const { timeoutMillis = handshakeMillis } = options;
  const sockets = new Set<Socket>();
  /** Also those whose TLS handshake is not complete. */
  const connections = new Set<Socket>();
  const since = now();
  let datagrams: Datagrams | undefined;
  const answer = (): Buffer =>
    welcome({ since, datagramPort: datagrams?.port, disk, options: options.options });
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
  const { self, cluster, onMessage, agrees = () => true, admits = () => true } = options;
  const reader = new FrameReader();
  let stage: 'greeting' | 'admitted' | 'refused' = 'greeting';
  const timer = setTimeout(() => socket.destroy(), options.timeoutMillis ?? handshakeMillis);
  socket.on('close', () => clearTimeout(timer));
  const greeted = (content: Buffer): typeof stage => {
    const greeting = greetingIn(content, { cluster, dest: self });
    if (greeting === undefined) throw new WireError('not a node of this cluster');
    // This comes before the disk is recorded, so a misconfigured new node can start again with an empty folder.
    if (!agrees(greeting.source, greeting.options)) {
      socket.end(answer());
      return 'refused';
    }
    if (!admits(greeting.source, greeting.disk)) {
      socket.end(refusal());
      return 'refused';
    }
    clearTimeout(timer);
    socket.write(answer());
    return 'admitted';
  };
  /** Throws if the bytes are malformed. */
  const messagesIn = (piece: Buffer): readonly Envelope[] => {
    const contents = [...reader.read(piece)];
    const first = stage === 'greeting' ? contents.shift() : undefined;
    if (first !== undefined) stage = greeted(first);
    return stage === 'admitted' ? contents.map((content) => messageTo(self, content)) : [];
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
    messages = new FrameReader().read(frame).map((content) => messageTo(self, content));
  } catch {}
  for (const message of messages) onMessage(message);
}

function messageTo(self: NodeId, content: Uint8Array): Envelope {
  const message = fromBytes(content) as Partial<Envelope> | null;
  const { type, source, dest } = message ?? {};
  if (typeof type === 'string' && typeof source === 'string' && dest === self)
    return message as Envelope;
  throw new WireError('no message to this node');
}
