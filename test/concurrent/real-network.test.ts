/**
 * TCP, Unix sockets and HTTP are the same in a host as on real Node. Each operation awaits its own
 * effect, so load changes no outcome.
 */
import dgram from 'node:dgram';
import { type EventEmitter, once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { expectSame, expectSamePrograms, host, outcome, withServer } from './real-node.ts';
import { check, simulate, sleep } from './support.ts';

/** Unlike `once`, it does not reject on an error. */
const next = (emitter: EventEmitter, name: string) =>
  new Promise((done) => emitter.once(name, done));
const write = (socket: net.Socket, data: string | Buffer) =>
  new Promise((done) => socket.write(data, (error) => done(Object(error).code)));

async function portOf(server: net.Server): Promise<number> {
  await once(server.listen(0, host), 'listening');
  return (server.address() as net.AddressInfo).port;
}

/** One end of a connection, with the events that it has had. */
function observed(socket: net.Socket) {
  const events: string[] = [];
  for (const name of ['end', 'error', 'close'])
    socket.on(name, (value) => events.push(`${name} ${value?.code ?? value}`));
  const closed = next(socket.resume(), 'close');
  return { socket, events, closed, ended: Promise.race([next(socket, 'end'), closed]) };
}

type End = ReturnType<typeof observed>;

async function pair(kind: number): Promise<End[]> {
  const server = net.createServer({ allowHalfOpen: kind % 2 === 0 });
  const client = net.connect({ port: await portOf(server), host, allowHalfOpen: kind % 4 < 2 });
  const [[peer]] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
  server.close();
  return [client, peer].map(observed);
}

/** An operation on one end. It then waits for each end and close that has become due. */
const onEnd =
  (body: (own: net.Socket, peer: net.Socket, b: number) => unknown) =>
  async (ends: End[], a: number, b: number) => {
    if (ends.every(({ socket }) => socket.destroyed)) ends.splice(0, 2, ...(await pair(b)));
    const result = await body(ends[a % 2]!.socket, ends[1 - (a % 2)]!.socket, b);
    for (const at of [0, 1, 0, 1]) {
      const { socket, ended, closed } = ends[at]!;
      if (!ends[1 - at]!.socket.writable) await ended;
      if (socket.destroyed || (socket.readableEnded && !(socket.allowHalfOpen && socket.writable)))
        await closed;
    }
    return [
      result,
      ends.map(({ socket, events }) => [
        events,
        socket.readyState,
        socket.pending,
        socket.bytesRead,
      ]),
    ];
  };

async function answer(request: http.IncomingMessage, response: http.ServerResponse): Promise<void> {
  const { method, url, headers } = request;
  const body = `${method} ${headers['content-length']} ${headers['transfer-encoding']} ${(await text(request)).length}`;
  const ways = [
    () => response.end(body),
    () => response.write(body, () => response.end('.'.repeat(70_000))),
    () => response.writeHead(204).end(),
    () => response.writeHead(500, { connection: 'close', date: 'never' }).end(body),
    () => Object.assign(response, { sendDate: false }).end(body),
    () => response.writeHead(303, { location: '/0' }).end(),
    () => response.writeHead(307, { location: '/0' }).end(),
    () => response.destroy(),
  ];
  ways[Number(url!.slice(1)) % ways.length]!();
}

const isToday = (date: string | null | undefined) =>
  date && Math.abs(Date.parse(date) - Date.now()) < 86_400_000;

describe.runIf(process.platform === 'linux')('a host agrees with real Node', () => {
  test('in random programs of TCP', () =>
    expectSamePrograms(
      20,
      pair,
      {
        write: onEnd(async (own, peer, b) => {
          const total = peer.bytesRead + [1, 2000, 100_000][b % 3]!;
          let code = await write(own, Buffer.alloc(peer.destroyed ? 1 : total - peer.bytesRead));
          while (!code && peer.destroyed) code = await sleep(1).then(() => write(own, 'x'));
          while (!code && peer.bytesRead < total) await next(peer, 'data');
          return code;
        }),
        end: onEnd((own) => own.writable && next(own.end(), 'finish')),
        destroy: onEnd((own, _, b) => b < 30 && void own.destroy()),
        reset: onEnd(
          (own, peer, b) => b < 20 && own.writable && peer.writable && void own.resetAndDestroy(),
        ),
        idle: onEnd((own) => own.destroyed || next(own.setTimeout(2), 'timeout')),
        names: onEnd(
          (own, peer) =>
            own.writable &&
            peer.writable && [
              own.localAddress,
              own.remoteAddress,
              own.remoteFamily,
              own.localPort === peer.remotePort,
            ],
        ),
      },
      (ends) => ends.map(({ socket }) => socket.destroy().destroyed),
    ));

  test('in random programs of Unix sockets', () => {
    const root = fs.mkdtempSync(join(tmpdir(), 'lockstep-real-'));
    onTestFinished(() => fs.rmSync(root, { recursive: true }));
    return expectSamePrograms(
      20,
      (id) => ({
        path: (at: number) => join(root, `${id}${['a', 'a', 'b', 'none/c'][at % 4]}`),
        servers: [0, 1].map((at) => net.createServer((socket) => socket.end(`${at}`))),
        used: new Set<string>(),
      }),
      {
        async listen({ servers, path, used }, a, b) {
          await once(servers[b % 2]!.listen(path(a)), 'listening');
          used.add(path(a));
          return servers[b % 2]!.address();
        },
        close: ({ servers }, a) => once(servers[a % 2]!.close(), 'close'),
        connect: ({ path, used }, a) => used.has(path(a)) && text(net.connect(path(a))),
        stat: ({ path }, a) => fs.statSync(path(a)).isSocket(),
        unlink: ({ path }, a) => fs.unlinkSync(path(a)),
        create: ({ path }, a, b) => b < 20 && fs.writeFileSync(path(a), '', { flag: 'wx' }),
      },
      ({ servers }) => servers.map((server) => server.close().listening),
    );
  });

  test('in random programs of HTTP', () =>
    expectSamePrograms(
      8,
      async (id) => {
        const server = http.createServer({ keepAliveTimeout: 600_000 }, answer);
        const url = `http://${host}:${await portOf(server)}/`;
        return { server, url, agent: new http.Agent({ keepAlive: id % 2 === 0 }) };
      },
      {
        async request({ url, agent }, a, b) {
          const request = http.request(url + a, {
            agent,
            method: ['GET', 'HEAD', 'PUT', 'POST'][b % 4],
          });
          if (b % 4 === 3) request.write('x'.repeat(100 * b));
          const [response] = await once(request.end(b % 4 > 1 ? 'end' : ''), 'response');
          const { statusCode, headers } = response;
          return [
            statusCode,
            { ...headers, date: isToday(headers.date) },
            (await text(response)).slice(0, 50),
          ];
        },
        async fetch({ url }, a, b) {
          const stream = Readable.toWeb(Readable.from([Buffer.from('a'), Buffer.from('b')]));
          const body = [null, 'é', new Blob(['abc']), stream][b % 4];
          const init = { method: body ? 'POST' : 'GET', body, duplex: 'half' } as RequestInit;
          const response = await (b < 30
            ? fetch(url + a, init)
            : fetch(new Request(url + a, init)));
          return [
            response.status,
            isToday(response.headers.get('date')),
            (await response.text()).slice(0, 50),
          ];
        },
      },
      ({ server }) => server.close().closeAllConnections(),
    ));

  test.each(['', 'GET / HTTP/1.1\r\n', 'PUT / HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\na'])(
    'in the timeout of the request %j',
    (start) =>
      expectSame(async () => {
        const server = http.createServer({
          headersTimeout: 20,
          requestTimeout: 40,
          connectionsCheckingInterval: 10,
        });
        const client = net.connect(await portOf(server), host).on('error', () => {});
        client.write(start);
        const [{ code }, socket] = await once(server, 'clientError');
        for (const end of [client, socket]) end.destroy();
        server.close();
        return code;
      }),
  );

  test('in a request whose body waits for the server', () =>
    expectSame(async () => {
      const server = http.createServer(answer);
      async function* body() {
        const seen = once(server, 'request');
        yield Buffer.from('a');
        await seen;
      }
      const init = { method: 'POST', body: body(), duplex: 'half' } as never;
      const response = await fetch(`http://${host}:${await portOf(server)}/3`, init);
      return response.text().finally(() => server.close());
    }));

  test('in the address of a server, and the error of a second one', () =>
    expectSame(() =>
      withServer(
        () => {},
        async (port, server) => {
          const [error] = await once(net.createServer().listen(port, host), 'error');
          return JSON.stringify([
            server.address(),
            error.message,
            error.address,
            error.port,
          ]).replaceAll(`${port}`, 'port');
        },
      ),
    ));

  test('in a write that waits when the reader closes', () =>
    expectSame(() =>
      withServer(
        (socket) => socket.once('readable', () => sleep(5).then(() => socket.destroy())),
        async (port) => {
          const { socket, closed } = observed(net.connect(port, host));
          await write(socket, Buffer.alloc(32 << 20));
          return closed;
        },
      ),
    ));
});

test('a slow request gets 408 at the check that follows its timeout, and a slow answer does not', async () => {
  const result = await simulate(async (env) => {
    await env.host('a', () =>
      http.createServer((_, response) => setTimeout(() => response.end(), 1e6)).listen(80),
    );
    const seen = ['', 'Content-Length: 1\r\n\r\n', '\r\n'].map(async (rest) => {
      const socket = net.connect(80, 'a');
      const start = Date.now();
      socket.write(`PUT / HTTP/1.1\r\nHost: a\r\n${rest}`);
      return `${String(await once(socket, 'data')).slice(9, 12)} ${Date.now() - start}`;
    });
    expect(await Promise.all(seen)).toEqual(['408 90000', '408 330000', '200 1000000']);
  });
  expect(result).toBe('[ok]');
});

test('a server on loopback refuses its other address, and the ok names it if others use it', async () => {
  const { remarks } = await check({
    async create(env) {
      const a = await env.host('a', () =>
        net.createServer((socket) => socket.end(socket.localAddress!)).listen(80, host),
      );
      const address = await text(net.connect(80, 'a'));
      expect(await a.call(() => outcome(() => text(net.connect(80, address))))).toMatch(
        'ECONNREFUSED',
      );
      expect(await outcome(() => once(net.createServer().listen(81, 'a'), 'listening'))).toMatch(
        'EADDRNOTAVAIL',
      );
      return { act: () => env.work() };
    },
    calls: { act: {} },
    runs: 10,
  });
  expect(remarks?.join()).toContain('a listens only on 127.0.0.1');
});

test('a crash leaves the file of a Unix socket, which fails the restart', async () => {
  const { story } = await check({
    async create(env) {
      await env.host('a', () => net.createServer().listen(join(tmpdir(), 'lockstep-stale.sock')), {
        faults: ['crash'],
      });
      return { act: () => env.work() };
    },
    calls: { act: {} },
  });
  expect(story).toMatch(/restarts.*EADDRINUSE/s);
});

test.each<[string, () => unknown]>([
  ['localPort of connect', () => net.connect({ host: 'a', port: 80, localPort: 81 })],
  ['lookup of connect', () => net.connect({ host: 'a', port: 80, lookup() {} })],
  ['ipv6Only of listen', () => net.createServer().listen({ port: 0, host, ipv6Only: true })],
  ['dispatcher of fetch', () => fetch('http://a', { dispatcher: {} } as never)],
  ['lookup of a UDP socket', () => dgram.createSocket({ type: 'udp4', lookup() {} })],
  ['port tcp 80', () => [host, 'a'].map((one) => net.createServer().listen(80, one))],
])('%s gives unknown', async (name, main) => {
  expect(await simulate((env) => env.host('a', main))).toMatch(
    new RegExp(`^\\[unknown].*${name} is not simulated`),
  );
});
