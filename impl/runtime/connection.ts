/**
 * Connections between nodes: plain TCP on this machine, and TLS with a pre-shared key (RFC 5489)
 * between machines. A connection without the secret is closed before the first message, and traffic
 * is encrypted.
 */
import { createHash } from 'node:crypto';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { connect as connectWithTls, createServer as createTlsServer } from 'node:tls';

export interface Address {
  readonly host: string;
  readonly port: number;
}

export const thisMachine = '127.0.0.1';

/** An eavesdropper can brute-force a short secret. */
const secretMin = 16;

/** Node supports pre-shared key cipher suites up to TLS 1.2. */
const suites = {
  ciphers: 'ECDHE-PSK-CHACHA20-POLY1305',
  minVersion: 'TLSv1.2',
  maxVersion: 'TLSv1.2',
} as const;

function keyOf(secret: string): Buffer {
  if (secret.length < secretMin)
    throw new RangeError(`a secret has at least ${secretMin} characters`);
  return createHash('sha256').update(secret).digest();
}

/** The time limit for the TLS handshake, and again for the greeting. */
export const handshakeMillis = 5_000;

/**
 * TCP keep-alive probes begin after this much silence. They find a peer whose machine has gone
 * without closing the connection.
 */
const keepAliveMillis = 10_000;

function tuned(socket: Socket): Socket {
  return socket.setNoDelay(true).setKeepAlive(true, keepAliveMillis);
}

/** Bytes that are written before the socket is connected are queued. */
export function dial({ host, port }: Address, secret: string | undefined): Socket {
  if (secret === undefined) return tuned(connect({ host, port }));
  const psk = keyOf(secret);
  const pskCallback = () => ({ psk, identity: 'node' });
  // There is no certificate: the key authenticates both ends.
  const options = { host, port, ...suites, pskCallback, checkServerIdentity: () => undefined };
  return tuned(connectWithTls(options));
}

/**
 * With different keys the server cannot decrypt the client's Finished message, and answers with one
 * of these alerts.
 */
export function isWrongSecret(error: Error): boolean {
  return /alert (bad record mac|decrypt error)/.test(error.message);
}

export interface ServeOptions {
  readonly host: string;
  readonly secret: string | undefined;
  readonly timeoutMillis: number;
}

/** Throws RangeError if other machines could connect and there is no secret. */
export function serve(
  { host, secret, timeoutMillis }: ServeOptions,
  onSocket: (socket: Socket) => void,
): Server {
  const accept = (socket: Socket): void => onSocket(tuned(socket));
  if (secret !== undefined) {
    const psk = keyOf(secret);
    const options = { ...suites, pskCallback: () => psk, handshakeTimeout: timeoutMillis };
    // Node only reports a handshake that timed out, and leaves its socket open.
    return createTlsServer(options, accept).on('tlsClientError', (_, socket) => socket.destroy());
  }
  if (host !== thisMachine) throw new RangeError(`to listen on ${host} takes a secret`);
  return createServer(accept);
}
