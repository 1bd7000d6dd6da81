/**
 * Our client and a server of node:tls, our server and a client of node:tls: they talk, and each
 * refuses what it should.
 */
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { get } from 'node:https';
import { type AddressInfo, connect as connectTcp, createServer, type Server } from 'node:net';
import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import {
  type ConnectionOptions,
  connect,
  createServer as createTlsServer,
  type TLSSocket,
  type TlsOptions,
} from 'node:tls';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { tlsNode } from '../../../../impl/runtime/tls-stream.ts';
import { authority, ed25519, p256, rsa } from '../certificates.ts';

const host = '127.0.0.1';
type Credential = Pick<Parameters<typeof tlsNode>[0], 'cert' | 'key'>;
const own: Credential = { cert: ed25519.certificate, key: ed25519.key };
const other: Credential = { cert: p256.certificate, key: p256.key };
const withRsa: Credential = { cert: rsa.certificate, key: rsa.key };
const ca = [authority, rsa.certificate];
const long = 'to be read '.repeat(20_000);

const opened: Server[] = [];
afterEach(() => {
  vi.restoreAllMocks();
  for (const server of opened.splice(0)) server.close();
});

async function portOf(server: Server): Promise<number> {
  opened.push(server);
  server.listen(0, host);
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

/** Says back what it hears. */
function echo(stream: Duplex): void {
  stream.on('error', () => {});
  stream.pipe(stream);
}

const failureOf = async (stream: Duplex): Promise<string> => {
  const [error] = await once(stream, 'error');
  return (error as Error).message;
};

describe('our client and a server of node:tls', () => {
  const serve = async (options: TlsOptions, onSocket: (socket: TLSSocket) => void = echo) => {
    const server = createTlsServer({ ...own, ...options }, onSocket);
    const refused = new Promise<string>((resolve) => {
      server.on('tlsClientError', (error) => resolve(error.message));
    });
    return { port: await portOf(server), refused };
  };
  const dial = (port: number, node = tlsNode({ ca }), name = 'localhost') =>
    node.connect(connectTcp({ port, host }), name);

  test.each([
    ['Ed25519', {}],
    ['ECDSA with P-256', other],
    ['RSA', withRsa],
    ['an optional client certificate', { requestCert: true, rejectUnauthorized: false }],
    ['no group but P-256', { ecdhCurve: 'P-256' }],
  ])('talk, with %s', async (_, options) => {
    const { port } = await serve(options);
    const stream = dial(port);
    stream.end(long);
    expect(await text(stream)).toBe(long);
  });

  test.each([
    ['two hours after it has expired', '2119-12-31T02:00:00Z'],
    ['a second after it has expired', '2119-12-31T00:00:01Z'],
  ])('our client refuses a certificate %s', async (_, time) => {
    const { port } = await serve({});
    vi.spyOn(Date, 'now').mockReturnValue(Date.parse(time));
    const stream = dial(port);
    stream.end('a');
    await expect(text(stream)).rejects.toThrow('certificate_expired');
  });

  test('know each other by a ticket the second time, for its lifetime', async () => {
    const { port } = await serve({ sessionTimeout: 600 }, (socket) => {
      socket.once('data', () => socket.end(`${socket.isSessionReused()}`));
    });
    const node = tlsNode({ ca });
    const ask = () => {
      const stream = dial(port, node);
      stream.write('have we met?');
      return text(stream);
    };
    expect([await ask(), await ask()]).toEqual(['false', 'true']);
    vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 602_000);
    expect(await ask()).toBe('false');
  });

  test.each([
    ['an unknown authority has issued', tlsNode({}), 'localhost'],
    ['is for another name', tlsNode({ ca }), 'shop.example'],
  ])('do not talk if the client is shown a certificate that %s', async (_, node, name) => {
    const { port, refused } = await serve({});
    expect(await failureOf(dial(port, node, name))).toBe('bad_certificate');
    expect(await refused).toContain('alert bad certificate');
  });

  test.each([
    ['an old version', { maxVersion: 'TLSv1.2' }, 'peer: protocol_version'],
    ['another group', { ecdhCurve: 'X448' }, 'peer: handshake_failure'],
    ['another cipher suite', { ciphers: 'TLS_AES_256_GCM_SHA384' }, 'peer: handshake_failure'],
  ] as const)('do not talk if the server wants %s', async (_, options, reason) => {
    const { port } = await serve(options);
    expect(await failureOf(dial(port))).toBe(reason);
  });

  test('wait for an application that does not read', async () => {
    const { port } = await serve({});
    const socket = connectTcp({ port, host });
    const stream = tlsNode({ ca }).connect(socket, 'localhost');
    stream.end(long);
    await once(socket, 'pause');
    expect(await text(stream)).toBe(long);
  });

  test('do not wait for ever', async () => {
    const port = await portOf(createServer((socket) => socket.on('error', () => {})));
    const socket = connectTcp({ port, host });
    await once(socket, 'connect');
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    try {
      const failure = failureOf(tlsNode({ ca }).connect(socket, 'localhost'));
      vi.advanceTimersByTime(10_000);
      expect(await failure).toBe('nobody answers');
    } finally {
      vi.useRealTimers();
    }
  });

  test('a connection that is cut has not ended', async () => {
    const { port } = await serve({}, (socket) => socket.write('half', () => socket.destroy()));
    await expect(text(dial(port))).rejects.toThrow('there is no connection');
  });
});

describe('our server and a client of node:tls', () => {
  const serve = async (options: Credential = own, onStream: (stream: Duplex) => void = echo) => {
    const node = tlsNode(options);
    return portOf(createServer((socket) => onStream(node.accept(socket))));
  };
  const dial = (port: number, options: ConnectionOptions = {}) =>
    connect({ port, host, ca, servername: 'localhost', ...options });

  test.each([
    ['Ed25519', own, {}],
    ['ECDSA with P-256', other, {}],
    ['RSA', withRsa, {}],
    ['no group but P-256', own, { ecdhCurve: 'P-256' }],
    ['a share that only the client knows', own, { ecdhCurve: 'X448:X25519' }],
  ])('talk, with %s', async (_, credential, options) => {
    const socket = dial(await serve(credential), options);
    await once(socket, 'secureConnect');
    expect(socket.getProtocol()).toBe('TLSv1.3');
    socket.end(long);
    expect(await text(socket)).toBe(long);
  });

  test.each([1, 3])('resume only within two hours, tried after %i', async (hours) => {
    const port = await serve();
    // Binders cover both hellos.
    const group = { ecdhCurve: 'X448:X25519' };
    const first = dial(port, group);
    const [session] = await once(first, 'session');
    first.end();
    vi.spyOn(Date, 'now').mockReturnValue(Date.now() + hours * 3_600_000);
    const second = dial(port, { ...group, session });
    await once(second, 'secureConnect');
    expect(second.isSessionReused()).toBe(hours < 2);
    second.end('again');
    expect(await text(second)).toBe('again');
  });

  test('talk HTTP', async () => {
    const http = createHttpServer((_, response) => response.end(long));
    const port = await serve(own, (stream) => http.emit('connection', stream));
    const [response] = await once(
      get({ port, host, ca, servername: 'localhost', agent: false }),
      'response',
    );
    expect(await text(response)).toBe(long);
  });

  test('do not talk if the client does not believe the certificate', async () => {
    const failures: Promise<string>[] = [];
    const port = await serve(own, (stream) => failures.push(failureOf(stream)));
    expect(await failureOf(dial(port, { ca: [] }))).toContain('certificate');
    expect(await Promise.all(failures)).toEqual(['there is no connection']);
  });

  test.each([
    ['an old version', { maxVersion: 'TLSv1.2' }, 'protocol version'],
    ['another signature scheme', { sigalgs: 'rsa_pss_rsae_sha256' }, 'handshake failure'],
    ['another group', { ecdhCurve: 'X448' }, 'handshake failure'],
    ['another cipher suite', { ciphers: 'TLS_AES_256_GCM_SHA384' }, 'handshake failure'],
  ] as const)('do not talk if the client wants %s', async (_, options, reason) => {
    expect(await failureOf(dial(await serve(), options))).toContain(`alert ${reason}`);
  });

  test('a peer that does not speak TLS gets an alert', async () => {
    const socket = connectTcp({ port: await serve(), host });
    socket.write('GET / HTTP/1.1\r\n\r\n');
    const [answer] = await once(socket, 'data');
    expect((answer as Buffer).toString('hex')).toBe('1503030002020a');
    socket.end();
  });
});
