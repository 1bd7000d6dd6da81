/** Programs observe the same in a host as on real Node, over loopback and on a real disk. */
import { spawn } from 'node:child_process';
import dgram from 'node:dgram';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Env } from '../../concurrent/concurrent.ts';
import { expectSame, expectSamePrograms, host, outcome, withServer } from './real-node.ts';
import { check, simulate, sleep, summary } from './support.ts';

describe.runIf(process.platform === 'linux')('a host agrees with real Node', () => {
  test('in random programs of files', () => {
    const root = fs.mkdtempSync(join(tmpdir(), 'lockstep-real-'));
    onTestFinished(() => fs.rmSync(root, { recursive: true }));
    const flags = [undefined as never, 'r+', 'w', 'wx', 'a', 'a+'];
    const open = (id: number) => {
      const path = (at: number) => join(root, `${id}`, ['f', 'd', 'x', 'd/f', 'x/f'][at % 5]!);
      fs.mkdirSync(path(1), { recursive: true });
      const all = [fs.openSync(path(0), 'w+')];
      return { path, all, file: (at: number) => all[at % all.length]! };
    };
    return expectSamePrograms(
      100,
      open,
      {
        open: ({ path, all }, a, b) => all.push(fs.openSync(path(a), flags[b % 6]!)),
        write: ({ file }, a, b) => fs.writeSync(file(a), `${b}`, b % 2 ? null : b % 5),
        read({ file }, a, b) {
          const bytes = Buffer.alloc(3);
          return [fs.readSync(file(a), bytes, 0, 3, b % 2 ? null : b % 5), String(bytes)];
        },
        ftruncate: ({ file }, a, b) => fs.ftruncateSync(file(a), b % 5),
        appendFile: ({ path }, a) => fs.promises.appendFile(path(a), 'abc'),
        readFile: ({ path }, a) => fs.promises.readFile(path(a), 'utf8'),
        rename: ({ path }, a, b) => fs.promises.rename(path(a), path(b)),
        link: ({ path }, a, b) => fs.linkSync(path(a), path(b)),
        unlink: ({ path }, a) => fs.unlinkSync(path(a)),
        mkdir: ({ path }, a) => fs.mkdirSync(path(a)),
        rmdir: ({ path }, a) => fs.rmdirSync(path(a)),
        readdir: ({ path }, a) => fs.readdirSync(path(a)),
      },
      ({ all }) => all.map((file) => fs.closeSync(file)),
    );
  });

  test('in random programs of datagrams', () => {
    const open = async () => {
      const peer = dgram.createSocket('udp4');
      await once(peer.bind(0, host), 'listening');
      const socket = dgram.createSocket('udp4');
      await once(socket.bind(0, host), 'listening');
      return { socket, peer, port: peer.address().port };
    };
    return expectSamePrograms(
      15,
      open,
      {
        async send({ socket, peer, port }, a, b) {
          const to = [[], [port, host], [70_000, host]][b % 3] as [number, string];
          const bytes = Buffer.alloc([0, 9, 65_507, 65_508][a % 4]!);
          await new Promise((done, fail) =>
            socket.send(bytes, ...to, (error) => (error ? fail(error) : done(0))),
          );
          return (await once(peer, 'message'))[1].size;
        },
        connect: ({ socket, port }) =>
          new Promise<void>((done) => socket.connect(port, host, done)),
        disconnect: ({ socket }) => socket.disconnect(),
        remoteAddress: ({ socket, port }) => socket.remoteAddress().port === port,
        bind: ({ socket }) => void socket.bind(0, host),
        close: ({ socket }, a) => a < 12 && void socket.close(),
      },
      ({ socket, peer }) => void [peer.close(), socket.close()],
    );
  });

  test('in random programs of timers', () => {
    const open = () => {
      const fired = [0, 0, 0];
      return { fired, timers: fired.map((_, at) => setTimeout(() => fired[at]!++, 2)) };
    };
    return expectSamePrograms(
      15,
      open,
      {
        clear: ({ timers }, a) => clearTimeout(timers[a % 6]),
        refresh: ({ timers }, a) => void timers[a % 3]!.refresh(),
        unref: ({ timers }, a, b) => timers[a % 3]![b % 2 ? 'ref' : 'unref']().hasRef(),
        // Timers of one duration fire in the order in which they were set.
        wait: ({ fired }) => sleep(2).then(() => fired),
        date: () => Math.abs(performance.timeOrigin + performance.now() - Date.now()) < 86_400_000,
      },
      ({ timers }) => timers.forEach(clearTimeout),
    );
  });

  test.each<[string, () => Promise<unknown>]>([
    [
      'a refused connection',
      async () => {
        const port = await withServer(
          () => {},
          async (port) => port,
        );
        const [error] = await once(net.connect(port, host), 'error');
        return { ...error, port: error.port === port };
      },
    ],
    [
      'a wrong port',
      () =>
        Promise.all([
          outcome(() => net.createServer().listen(70_000, host)),
          outcome(() => net.connect(70_000, host)),
        ]),
    ],
    ...['', 'HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nab'].map(
      (answer): [string, () => Promise<unknown>] => [
        `an answer to fetch that ends after ${answer.length} bytes`,
        () =>
          withServer(
            (socket) => socket.once('data', () => socket.end(answer)),
            (port) => outcome(async () => (await fetch(`http://${host}:${port}`)).text()),
          ),
      ],
    ),
    [
      'pieces, back-pressure and counts of bytes',
      () =>
        withServer(
          () => {},
          async (port, server) => {
            const client = net.connect(port, host);
            const [peer] = await once(server, 'connection');
            const isAccepted = client.write(Buffer.alloc(32 << 20));
            await sleep(20);
            const waits = client.writableLength > 0;
            let largest = 0;
            client.once('drain', () => client.end());
            for await (const piece of peer) largest = Math.max(largest, piece.length);
            return [isAccepted, waits, largest < 1 << 20, peer.bytesRead, client.bytesWritten];
          },
        ),
    ],
    [
      'onread',
      () =>
        withServer(
          (socket) => socket.end('abcde'),
          async (port) => {
            const pieces = [] as string[];
            const buffer = Buffer.alloc(2);
            const callback = (length: number) =>
              pieces.push(buffer.toString('utf8', 0, length)) > 0;
            await once(net.connect({ port, host, onread: { buffer, callback } }), 'close');
            return pieces;
          },
        ),
    ],
    [
      'maxConnections',
      () =>
        withServer(
          (socket) => socket.write('x'),
          async (port, server) => {
            server.maxConnections = 1;
            const first = net.connect(port, host);
            await once(first, 'data');
            const [, pieces] = await Promise.all([
              once(server, 'drop'),
              net.connect(port, host).toArray(),
            ]);
            first.destroy();
            return pieces;
          },
        ),
    ],
    [
      'a signal that closes a server',
      async () => {
        const controller = new AbortController();
        const server = net
          .createServer()
          .listen({ port: 0, host, signal: controller.signal }, () => controller.abort());
        return once(server, 'close');
      },
    ],
  ])('in %s', (_, program) => expectSame(program));

  test('in the end of a connection to a killed process', async () => {
    async function observe(socket: net.Socket, kill: () => unknown): Promise<unknown> {
      await once(socket, 'data');
      kill();
      return outcome(() => once(socket, 'end'));
    }
    const server = `net.createServer((socket) => socket.write('x')).listen(0, '${host}', function () { console.log('' + this.address().port) })`;
    const child = spawn(process.execPath, ['-e', server]);
    onTestFinished(() => void child.kill());
    const real = await observe(
      net.connect(Number((await once(child.stdout, 'data'))[0]), host),
      () => child.kill('SIGKILL'),
    );
    const result = await simulate(async (env) => {
      const peer = await env.host('a', () =>
        net.createServer((socket) => socket.write('x')).listen(80),
      );
      expect(await observe(net.connect(80, 'a'), () => peer.inject('crash'))).toEqual(real);
    });
    expect(result).toBe('[ok]');
  });
});

test.each([
  ['two writes as one piece', 2, 10],
  ['one write in pieces', 1, 3000],
])('the search delivers %s', async (_, clients, length) => {
  async function create(env: Env) {
    const read = (bytes: Buffer) => env.assert(bytes.length === length, 'not one message');
    await env.host('a', () => net.createServer((socket) => socket.on('data', read)).listen(80));
    const socket = net.connect(80, 'a');
    await once(socket, 'connect');
    return { send: () => socket.write(Buffer.alloc(length)) };
  }
  expect(summary(await check({ create, calls: { send: {} }, clients, callsMax: 1 }))).toMatch(
    /^\[violation].*not one message/s,
  );
});

test.each(['crash', 'power loss'] as const)(
  'a %s with data in flight can reset a connection',
  async (fault) => {
    async function create(env: Env) {
      const peer = await env.host('a', () => net.createServer().listen(80));
      const socket = net.connect(80, 'a').on('error', ({ message }) => env.assert(false, message));
      await once(socket, 'connect');
      return { send: () => [socket.write('x'), peer.inject(fault)] };
    }
    expect((await check({ create, scenario: [[{ type: 'send' }]] })).kind).toBe(
      'assert read ECONNRESET',
    );
  },
);

test.each([
  ['waits', 'end', () => {}],
  ['closes the socket', 'close', (socket: net.Socket) => socket.destroySoon()],
  ['writes a log', 'close', () => fs.appendFileSync('log', 'answered')],
])('a crash can lose the answer of a host that then %s', async (_, event, sequel) => {
  async function create(env: Env) {
    let isDone = false;
    const answer = (socket: net.Socket) => {
      isDone = socket.write('done');
      sequel(socket);
    };
    await env.host('a', () => net.createServer(answer).listen(80), { faults: ['crash'] });
    const ask = () => {
      const socket = net.connect(80, 'a').on('error', () => {});
      socket.resume().on(event, () => env.assert(!isDone || socket.bytesRead > 0, 'no answer'));
    };
    return { ask };
  }
  expect((await check({ create, scenario: [[{ type: 'ask' }]] })).kind).toBe('assert no answer');
});

/** Ways in which a host shows that it got past a write. `show` is called by whoever sees that. */
const sequels: Record<string, (show: () => void, env: Env, other: net.Socket) => unknown> = {
  'a timer': (show) => setTimeout(show, 5),
  'a file': (show) => [fs.writeFileSync('sent', ''), show()],
  'a wrapped request': (show, env) => env.work().then(show),
  'another connection': (_, __, other) => other.write('sent'),
};

test.each(Object.entries(sequels))(
  'the end of a crashed process follows its data, if %s shows that it was written',
  async (_, sequel) => {
    async function create(env: Env) {
      const seen = { isShown: false, isLost: false };
      const show = () => Object.assign(seen, { isShown: true });
      const sockets: net.Socket[] = [];
      const accept = (socket: net.Socket) => {
        if (sockets.push(socket) === 1) return;
        socket.write('data');
        sequel(show, env, sockets[0]!);
      };
      const main = () => sockets.length === 0 && net.createServer(accept).listen(80);
      await env.host('a', main, { faults: ['crash'] });
      const connect = () =>
        net
          .connect(80, 'a')
          .on('error', () => {})
          .resume();
      await once(connect().on('data', show), 'connect');
      const ask = async () => {
        const socket = connect();
        socket.on('end', () => Object.assign(seen, { isLost: socket.bytesRead === 0 }));
      };
      return { ask, isPossible: () => !(seen.isShown && seen.isLost) };
    }
    const result = await check({
      create,
      scenario: [[{ type: 'ask' }]],
      always: ({ isPossible }) => isPossible(),
    });
    expect(summary(result)).toBe('[ok]');
  },
  120_000,
);

test('a host cannot signal a real process', async () => {
  const real = process.pid;
  const result = await simulate(async (env) => {
    await env.host('a', () => expect(() => process.kill(real, 'SIGCONT')).toThrow('ESRCH'));
  });
  expect(result).toBe('[ok]');
});

test('hosts have their own pids', async () => {
  const result = await simulate(async (env) => {
    const a = await env.host('a', () => process.pid);
    const b = await env.host('b', () => process.pid);
    expect([a.app === b.app, process.kill(a.app!, 0)]).toEqual([false, true]);
    const { app: pid } = a;
    a.inject('crash');
    expect(() => process.kill(pid!, 0)).toThrow('ESRCH');
  });
  expect(result).toBe('[ok]');
});
