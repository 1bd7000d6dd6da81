/** Real clients, against a small server on loopback that has a counter and a lock. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { client, type Env, type Options } from '../../concurrent/concurrent.ts';
import { check, summary } from './support.ts';

let count = 0;
/** The first socket holds the lock, and the others wait for it. */
let lockQueue: Socket[] = [];

const server = createServer({ noDelay: true }, (socket) => {
  createInterface({ input: socket }).on('line', (line) => {
    const [command, argument] = line.split(' ');
    if (command === 'lock' && lockQueue.push(socket) > 1) return;
    if (command === 'unlock') lockQueue = lockQueue.slice(1);
    if (command === 'unlock') lockQueue[0]?.write('0\n');
    if (command === 'reset') [count, lockQueue] = [0, []];
    if (command === 'set') count = Number(argument);
    const isWaiting = () =>
      lockQueue.slice(1).some(({ remotePort }) => remotePort === Number(argument));
    socket.write(`${command === 'waiting' ? Number(isWaiting()) : count}\n`);
  });
});

class Connection {
  readonly socket = connect({
    port: (server.address() as AddressInfo).port,
    host: '127.0.0.1',
    noDelay: true,
  });
  readonly #replies: ((value: number) => void)[] = [];

  constructor() {
    createInterface({ input: this.socket }).on('line', (line) =>
      this.#replies.shift()?.(Number(line)),
    );
  }

  send(line: string): Promise<number> {
    this.socket.write(`${line}\n`);
    return new Promise((resolve) => this.#replies.push(resolve));
  }
}

let admin: Connection;
beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  admin = new Connection();
  await admin.send('reset');
});
afterAll(() => {
  admin.socket.end();
  server.close();
});

function counterTest({
  locks = false,
  asks = false,
}): Options<{ connections: Connection[]; next(caller: string): Promise<number> }> {
  return {
    async create(env: Env) {
      const connections = [new Connection(), new Connection()];
      await Promise.all(connections.map((connection) => connection.send('reset')));
      const wrapped = connections.map((connection) => {
        const isBlocked = async () =>
          (await admin.send(`waiting ${connection.socket.localPort}`)) === 1;
        return env.wrap('db', connection, { real: true, ...(asks && { isBlocked }) });
      });
      async function next(caller: string) {
        const db = wrapped[caller === 'c1' ? 0 : 1]!;
        if (locks) await db.send('lock');
        const value = await db.send(`set ${(await db.send('get')) + 1}`);
        if (locks) await db.send('unlock');
        return value;
      }
      return { connections, next };
    },
    cleanup: ({ connections }) => connections.map(({ socket }) => socket.end()),
    calls: { next: [client] },
    object: class Sequence {
      count = 0;
      next = () => ++this.count;
    },
    clients: 2,
    callsMax: 2,
    runs: 20,
  };
}

test('a lost update on a real server is found and shrunk', async () => {
  expect(await check(counterTest({}))).toMatchObject({ kind: 'not linearizable', calls: 2 });
});

test('a request that waits for a lock lets the run continue, if the server can be asked', async () => {
  expect(summary(await check(counterTest({ locks: true, asks: true })))).toBe('[ok]');
  const result = await check({ ...counterTest({ locks: true }), timeoutMillis: 1500 });
  expect(summary(result)).toMatch(/^\[unknown] No answer .* db\.send\("lock"\).*isBlocked/);
});

test('a connection that is already open, and is not wrapped as real, is named', async () => {
  const escaped = /^\[unknown] .*a write to a socket at real-clients\.test\.ts:\d+.*real: true/;
  const calls = { read: {} };
  expect(
    summary(await check({ calls, create: () => ({ read: () => admin.send('get') }) })),
  ).toMatch(escaped);
  expect(
    summary(
      await check({ calls, create: (env) => ({ read: env.wrap('db', () => admin.send('get')) }) }),
    ),
  ).toMatch(escaped);
});

test.each(['write', 'end'] as const)(
  'with services, %s sends nothing on an older connection',
  async (method) => {
    await admin.send('reset');
    const early = new Connection();
    early.socket.on('error', () => {});
    await early.send('get');
    const result = await check({
      calls: { wipe: {} },
      atEnd: () => true,
      async create(env) {
        await env.host('idle', () => {});
        return { wipe: async () => void early.socket[method]('set 7\n') };
      },
    });
    expect(summary(result)).toMatch(/^\[unknown] .*real connection at real-clients\.test\.ts:\d+/);
    expect(await admin.send('get')).toBe(0);
  },
);
