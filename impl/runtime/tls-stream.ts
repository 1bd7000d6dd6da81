/**
 * TLS 1.3 over a socket, using the state machines of impl/tls. It interoperates with node:tls. It
 * is for study, not for production: it has not been tested against timing or memory side channels.
 */
import { createPrivateKey, randomBytes, X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import type { Bytes } from '../protocol.ts';
import type { Credential } from '../tls/connection.ts';
import { type Encoding, type Transport, WireConnection } from '../tls/wire/connection.ts';
import { hostWith } from '../tls/wire/host.ts';
import { recordBytesMax } from '../tls/wire/records.ts';
import { signingScheme, tlsCrypto } from './tls-crypto.ts';

/** All in PEM, as for node:tls. */
export interface TlsOptions {
  /** A server's own certificate, followed by the intermediate ones. */
  readonly cert?: string;
  readonly key?: string;
  /** The authorities that a client trusts. Default: none. */
  readonly ca?: readonly string[];
}

export interface TlsNode {
  /** Connects to the server with this name. Writes wait until it has presented its certificate. */
  connect(socket: Socket, name: string): Duplex;
  accept(socket: Socket): Duplex;
}

/** The time limit for a handshake, and for the peer to close its end. */
const timeoutMillis = 10_000;

const toBytes = (data: Uint8Array): Bytes => Buffer.from(data).toString('latin1');
const fromBytes = (bytes: Bytes): Buffer => Buffer.from(bytes, 'latin1');
const secret = (size: number) => toBytes(randomBytes(size));
/** Certificates count whole seconds, and include their last one. */
const today = () => Math.floor(Date.now() / 1_000) / 86_400;

/**
 * Connections of one node share their tickets. Throws RangeError for an unsupported key, or
 * certificates that do not fit into a record.
 */
export function tlsNode({ cert, key, ca = [] }: TlsOptions): TlsNode {
  const suiteOf = suiteWith({ authorities: ca.map((one) => new X509Certificate(one)) });
  const credentials = cert === undefined || key === undefined ? [] : [credentialOf(cert, key)];
  const node = { host: hostWith({ credentials, today: today() }) };
  const streamOver = (socket: Socket, name?: string) => {
    node.host = { ...node.host, today: today() };
    return new TlsStream(socket, (transport) => {
      const wireFields = {
        random: secret(32),
        ageAdd: secret(4),
        sessionId: '',
        changesCipher: false,
      };
      const connection = new WireConnection({ node, wireFields, suiteOf, transport });
      if (name !== undefined) connection.connect(name);
      return connection;
    });
  };
  return {
    connect(socket, name) {
      if (!/^[\w.-]{1,253}$/.test(name)) throw new RangeError(`${name} is no name of a server`);
      return streamOver(socket, name);
    },
    accept: (socket) => streamOver(socket),
  };
}

/** Node's cryptography, applied to the wire encoding of messages. */
export function suiteWith(options: Omit<Parameters<typeof tlsCrypto>[0], 'encoding'>) {
  return ({ message, contents, read }: Encoding) =>
    tlsCrypto({
      ...options,
      encoding: {
        message: (one) => fromBytes(message(one)),
        contents: (list) => fromBytes(contents(list)),
        read: (inner) => read(toBytes(inner)),
      },
    });
}

export function credentialOf(cert: string, key: string): Credential {
  const texts = cert.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? [];
  const chain = texts.map((text) => toBytes(new X509Certificate(text).raw));
  // The rest of the server's reply needs some of the space.
  if (chain.join('').length > recordBytesMax - 2 ** 11)
    throw new RangeError('the certificates do not fit into a record');
  const privateKey = createPrivateKey(key);
  signingScheme(privateKey);
  const der = privateKey.export({ format: 'der', type: 'pkcs8' });
  return { name: '', chain, key: toBytes(der), from: 0 };
}

class TlsStream extends Duplex {
  readonly #socket: Socket;
  readonly #connection: WireConnection;
  /** The request made before both sides had their keys. A stream makes one request at a time. */
  #waiting: (() => void) | undefined;
  #timeout: NodeJS.Timeout;

  constructor(socket: Socket, connectionOver: (transport: Transport) => WireConnection) {
    super({ allowHalfOpen: false });
    this.#socket = socket;
    this.#connection = connectionOver({
      send: (bytes) => socket.writable && socket.write(bytes, 'latin1'),
      end: () => socket.end(),
    });
    this.#timeout = this.#cutLater();
    // This side may still write when the other one has ended.
    socket.allowHalfOpen = true;
    socket.on('data', (piece: Buffer) => this.#look(this.#connection.hear(toBytes(piece))));
    socket.on('error', (error) => this.destroy(error));
    socket.on('end', () => this.#cut());
    socket.on('close', () => {
      this.#cut();
      clearTimeout(this.#timeout);
      if (!this.writableFinished) this.destroy(new Error('there is no connection'));
    });
    this.#look();
  }

  override _read(): void {
    this.#socket.resume();
  }

  override _write(piece: Buffer, _: BufferEncoding, done: () => void): void {
    this.#whenReady(() => {
      this.#connection.write(toBytes(piece));
      if (this.#socket.writableNeedDrain) this.#socket.once('drain', done);
      else done();
    });
  }

  override _final(done: () => void): void {
    this.#whenReady(() => {
      this.#connection.close();
      done();
    });
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#connection.forget();
    clearTimeout(this.#timeout);
    if (!this.#socket.destroyed) this.#timeout = this.#cutLater();
    // An alert may be in flight. It would be lost if unread data made the socket reset.
    this.#socket.resume().end();
    done(error);
  }

  #cutLater(): NodeJS.Timeout {
    return setTimeout(() => {
      this.destroy(new Error('nobody answers'));
      this.#socket.destroy();
    }, timeoutMillis);
  }

  #whenReady(act: () => void): void {
    this.#waiting = act;
    this.#look();
  }

  #cut(): void {
    this.#connection.cut();
    this.#look();
  }

  /** Handles the output of the last event. */
  #look(heard: Bytes = ''): void {
    const { failure, hasEnded, isReady } = this.#connection;
    if (heard !== '' && !this.push(fromBytes(heard))) this.#socket.pause();
    if (failure !== undefined) this.destroy(new Error(failure));
    else if (hasEnded) this.push(null);
    if (!isReady) return;
    clearTimeout(this.#timeout);
    const act = this.#waiting;
    this.#waiting = undefined;
    act?.();
  }
}
