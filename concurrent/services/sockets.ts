/** `node:net` over simulated connections. The sockets and servers are Node's own objects, so `node:http` runs on them unchanged. */
import { addAbortListener } from 'node:events';
import https from 'node:https';
import net from 'node:net';
import { Duplex } from 'node:stream';
import type { AnyFunction } from '../control/globals.ts';
import { type Accept, Connection, type Side } from './connection.ts';
import { type Network, showAddress } from './network.ts';
import { systemError } from './system-error.ts';
import { type Enter, excerpt, type Origin, type World } from './world.ts';

/** The members that Node has and does not declare. */
type Socket = net.Socket & {
  parser?: { remove?(): void; close?(): void } | null;
  _undestroy(): void;
};
type Server = net.Server & net.ServerOpts & { _connections: number; _handle: unknown };

type Chunks = readonly { readonly chunk: string; readonly encoding: BufferEncoding }[];

function normalized(
  args: readonly unknown[],
): [
  { host?: string; port?: number | string; path?: string; signal?: AbortSignal },
  AnyFunction | null,
] {
  const result = Array.isArray(args[0]) ? args[0] : Reflect.get(net, '_normalizeArgs')(args);
  const { port, path } = result[0];
  if (!path && Number(port ?? 0) !== (port & 0xffff))
    throw Object.assign(new RangeError(`Port should be >= 0 and < 65536. Received ${port}.`), {
      code: 'ERR_SOCKET_BAD_PORT',
    });
  return result;
}

/** An HTTP message without its headers, or else the first bytes. */
function describe(bytes: Buffer): string {
  const text = bytes.toString('utf8', 0, 4096);
  const [, request, status, headers = '', body = ''] =
    /^(?:(\w+ \S+) HTTP\/1\.\d|HTTP\/1\.\d ([^\r]*))(.*?)\r\n\r\n(.*)/s.exec(text) ?? [];
  const content = /: chunked/i.test(headers) ? body.replace(/[\da-f]+\r\n(.*?)\r\n/gs, '$1') : body;
  return excerpt((request ?? status) === undefined ? bytes : `${request ?? status} ${content}`, 44);
}

export class Sockets {
  readonly #world: World;
  readonly #network: Network;
  readonly #connections = new Set<Connection>();
  readonly #idleTimers = new WeakMap<net.Socket, NodeJS.Timeout | undefined>();

  constructor(world: World, network: Network) {
    this.#world = world;
    this.#network = network;
  }

  get open(): readonly Connection[] {
    return [...this.#connections].filter(({ isOpen }) => isOpen);
  }

  connect(socket: Socket, args: readonly unknown[]): net.Socket {
    const world = this.#world;
    if ('encrypted' in socket) return socket.destroy(world.refuse('TLS', 'Connect without it.'));
    const [{ host, port, path }, callback] = normalized(args);
    const address = { host: (!path && host) || 'localhost', port: path || `tcp ${Number(port)}` };
    const connection = new Connection(world, this.#network, address);
    if (socket.destroyed) socket._undestroy();
    const enter = this.#attach(socket, connection, 'client', connection.origin);
    if (callback) socket.once('connect', callback);
    const refuse = (): unknown => {
      world.note(connection.origin, () => `${showAddress(address)} refuses the connection`, this);
      if (world.crashed.has(connection.server))
        world.requests.refusedCalls.add(connection.origin.call);
      return socket.destroy(
        Object.assign(
          systemError('connect', 'ECONNREFUSED', showAddress(address)),
          path ? { address: path } : { address: address.host, port: Number(port) },
        ),
      );
    };
    const accept = (): void => {
      Object.assign(socket, { connecting: false }).emit('connect');
      socket.emit('ready');
      world.requests.refusedCalls.delete(connection.origin.call);
    };
    if (world.process.isAlive)
      connection.open((isAccepted) => socket.destroyed || enter(isAccepted ? accept : refuse));
    return Object.assign(socket, { connecting: true });
  }

  listen(server: Server, args: readonly unknown[]): net.Server {
    const world = this.#world;
    if (Reflect.get(server, 'requestCert'))
      throw world.refuse('A client certificate', 'Listen without requestCert.');
    const [{ path, port: given, signal }, callback] = normalized(args);
    const port = Number(given) || this.#network.freePort();
    const origin = world.origin();
    const enter = world.bind(origin);
    const accept: Accept = (connection) =>
      enter(() => {
        const socket = new net.Socket({ allowHalfOpen: server.allowHalfOpen === true }) as Socket;
        const owner = { ...connection.origin, process: origin.process };
        if (server.maxConnections && server._connections >= server.maxConnections) {
          this.#attach(socket, connection, 'server', owner);
          const { localAddress, localPort, remoteAddress, remotePort } = socket.destroy();
          server.emit('drop', { localAddress, localPort, remoteAddress, remotePort });
          return;
        }
        server._connections++;
        Object.assign(socket, { server, _server: server });
        if (server.pauseOnConnect) socket.pause();
        this.#attach(
          socket,
          connection,
          'server',
          owner,
        )(() =>
          server instanceof https.Server
            ? server.emit('secureConnection', Object.assign(socket, { encrypted: true }))
            : server.emit('connection', socket),
        );
      });
    const close = this.#network.listen(origin.process, path ?? `tcp ${port}`, accept);
    if (close === undefined) {
      const error = systemError('listen', 'EADDRINUSE', String(path ?? port));
      process.nextTick(() => server.emit('error', error));
      return server;
    }
    const name = { address: origin.process.machine.address, family: 'IPv4', port };
    const getsockname = (result: object): void => void Object.assign(result, name);
    server._handle = { close, getsockname, ref() {}, unref() {} };
    this.#stopRequestTimer(server);
    if (signal) addAbortListener(signal, () => server.close());
    if (callback) server.once('listening', callback);
    process.nextTick(() => server.listening && server.emit('listening'));
    return server;
  }

  setTimeout(socket: net.Socket, [millis, callback]: readonly unknown[]): net.Socket {
    const isSet = Number(millis) > 0 && !socket.destroyed;
    clearTimeout(this.#idleTimers.get(socket));
    const timer = isSet ? setTimeout(() => socket.emit('timeout'), Number(millis)) : undefined;
    this.#idleTimers.set(socket, timer);
    if (callback) socket[isSet ? 'once' : 'off']('timeout', callback as AnyFunction);
    return Object.assign(socket, { timeout: millis });
  }

  /** An HTTP server looks for slow requests with a real timer and a native clock. */
  #stopRequestTimer(server: Server): void {
    const start = server
      .listeners('listening')
      .find(({ name }) => name === 'setupConnectionsTracking');
    if (start === undefined) return;
    server.off('listening', start as AnyFunction);
    this.#world.parts.control.outside(() => start.call(server));
    for (const key of Object.getOwnPropertySymbols(server))
      if (/connectionsCheckingInterval/i.test(String(key))) clearInterval(Reflect.get(server, key));
  }

  /** Makes the socket one end of the connection. Returns the way into its context. */
  #attach(socket: Socket, connection: Connection, side: Side, origin: Origin): Enter {
    const world = this.#world;
    // A pooled connection serves one call after another, so its owner changes.
    const owner = { ...origin };
    const enter = world.bind(owner);
    let isClosed = false;
    let bytesRead = 0;
    Object.defineProperty(socket, 'bytesRead', { get: () => bytesRead, configurable: true });
    const whileOpen = (body: () => unknown): void => enter(() => isClosed || body());
    connection.ends[side] = {
      owner,
      receive: (bytes, from) => {
        if (isClosed || !owner.process.isAlive) return connection.reject(side);
        let wantsMore = true;
        bytesRead += bytes.length;
        Object.assign(owner, { call: from.call, column: from.column });
        enter(() => {
          this.#noteArrival(owner, bytes, from);
          this.#idleTimers.get(socket)?.refresh();
          wantsMore = this.#push(socket, bytes);
        });
        return wantsMore;
      },
      finish: () =>
        whileOpen(() => {
          if (connection.hasCrashed && side === 'client')
            world.note(owner, () => `the connection to ${connection.server?.name} is closed`);
          socket.push(null);
          socket.read(0);
        }),
      reset: () =>
        whileOpen(() => {
          if (side === 'client')
            world.note(owner, () => `the connection to ${connection.server?.name} is reset`);
          socket.destroy(systemError('read', 'ECONNRESET'));
        }),
    };
    const onCrash = (): void => connection.crash(side);
    owner.process.onCrash.add(onCrash);
    this.#connections.add(connection);
    socket._destroy = (error, done) => {
      isClosed = true;
      clearTimeout(this.#idleTimers.get(socket));
      connection.finish(side);
      connection.read(side);
      owner.process.onCrash.delete(onCrash);
      if (!connection.isOpen) this.#connections.delete(connection);
      net.Socket.prototype._destroy.call(socket, error, done);
    };
    // A native HTTP parser would keep the whole run in memory.
    world.onEnd.push(() => {
      socket.parser?.remove?.();
      socket.parser?.close?.();
      socket.parser = null;
    });
    this.#replaceWrites(socket, connection, side, enter);
    replaceHandle(socket, connection, side);
    return enter;
  }

  /** With the option `onread`, the bytes go through the user's buffer instead of the stream. Returns whether more are wanted. */
  #push(socket: Socket, bytes: Buffer): boolean {
    const [buffer, callback, generate] = ['kBuffer', 'kBufferCb', 'kBufferGen'].map((name) =>
      Reflect.get(
        socket,
        Object.getOwnPropertySymbols(socket).find(({ description }) => description === name) ??
          name,
      ),
    );
    if (!callback) return socket.push(bytes);
    for (let at = 0; at < bytes.length && !socket.destroyed; ) {
      const target = generate?.() ?? buffer;
      const length = bytes.copy(target, 0, at);
      at += length;
      if (length === 0 || callback.call(socket, length, target) === false)
        throw this.#world.refuse('Pausing a socket from onread', "Listen for 'data'.");
    }
    return true;
  }

  #noteArrival(owner: Origin, bytes: Buffer, { process, where }: Origin): void {
    const isHost = process.machine.disk !== undefined;
    // A database adds its own rows.
    if (!isHost && process !== this.#world.test) return;
    const sender = isHost ? `from ${process.machine.name}: ` : '';
    this.#world.note({ ...owner, where }, () => sender + describe(bytes));
  }

  #replaceWrites(socket: Socket, connection: Connection, side: Side, enter: Enter): void {
    const world = this.#world;
    const { owner } = connection.ends[side]!;
    let bytesWritten = 0;
    Object.defineProperty(socket, 'bytesWritten', { get: () => bytesWritten, configurable: true });
    const whenConnected = (body: () => void): void =>
      socket.connecting ? void socket.once('connect', body) : body();
    const write = (chunks: Chunks, done: () => void): void => {
      if (!owner.process.isAlive) return world.parts.control.reportStale('A connection');
      const from = { ...world.origin(), process: owner.process };
      const bytes = Buffer.concat(
        chunks.map(({ chunk, encoding }) => Buffer.from(chunk, encoding)),
      );
      Object.assign(owner, from);
      bytesWritten += bytes.length;
      whenConnected(() => {
        connection.send(side, bytes, from);
        this.#idleTimers.get(socket)?.refresh();
        let hasWaited = false;
        connection.whenWritable(side, () => (hasWaited ? enter(done) : done()));
        hasWaited = true;
      });
    };
    // The `write` of real sockets is watched for escapes.
    socket.write = Duplex.prototype.write;
    socket._writev = write;
    socket._write = (chunk, encoding, done) => write([{ chunk, encoding }], done);
    socket._final = (done) =>
      whenConnected(() => {
        connection.finish(side);
        done();
      });
  }
}

/** The other members that need a native handle. */
function replaceHandle(socket: Socket, connection: Connection, side: Side): void {
  const nameOf = (isClient: boolean): object => ({
    address: (isClient ? connection.client : connection.server)?.address,
    family: 'IPv4',
    port: isClient ? connection.clientPort : Number(connection.address.port.slice('tcp '.length)),
  });
  Object.defineProperty(socket, 'pending', { get: () => socket.connecting, configurable: true });
  Object.assign(socket, {
    ref: () => socket,
    unref: () => socket,
    _read: () => connection.read(side),
    _getsockname: () => nameOf(side === 'client'),
    _getpeername: () => nameOf(side !== 'client'),
    resetAndDestroy() {
      connection.break();
      return socket.destroy();
    },
  });
}
