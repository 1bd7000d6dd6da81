/**
 * Watches for outside calls that cannot be recorded: plain sockets, HTTP/2 and child processes. A
 * request that makes such a call is not repeated. If only a repetition tries one, the call fails
 * before it leaves the process. http-calls.ts handles the calls that can be recorded.
 */
import childProcess from 'node:child_process';
import dgram from 'node:dgram';
import http2 from 'node:http2';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { guardAddons } from './addons.ts';
import { sleep } from './pause.ts';
import { dropRepeatedPushes } from './pushes.ts';
import { attributeCall, attributeSocketWrite, transport } from './strays.ts';
import { guardThreads } from './threads.ts';
import { current, isRepeating, type Method, noteOutsideCall, patch } from './work.ts';

/** The sockets to the database. Their traffic is not an outside call. */
export const databaseSockets = new WeakSet<object>();
/** The HTTP requests whose responses are recorded. */
export const recordedRequests = new WeakSet<object>();
/** The target of each other socket: `host:port`, or the path of a Unix socket. */
const socketTargets = new WeakMap<object, string>();
/** The loader tsx tells its parent process of each module that is loaded, as a request may do. */
const pipeOfTsx = /[\\/]tsx-[^\\/]+[\\/]\d+\.pipe$/;

export interface ConnectOptions {
  readonly host?: string;
  readonly port?: unknown;
  readonly path?: string;
}

export const targetOf = ({ host = 'localhost', port, path }: ConnectOptions): string =>
  path || `${host}:${port}`;

/** Reads the arguments of `socket.connect`: options, a path, or a port and a host. */
export function connectArguments(args: readonly unknown[]): {
  options: ConnectOptions;
  callback: unknown;
} {
  // `net.connect` passes its own arguments on as one array.
  const flatArgs = args.flat();
  const [first, host] = flatArgs;
  const callback = flatArgs.find((arg) => typeof arg === 'function');
  if (typeof first === 'object' && first !== null) return { options: first, callback };
  if (Number.isNaN(Number(first))) return { options: { path: String(first) }, callback };
  return { options: { port: first, ...(typeof host === 'string' && { host }) }, callback };
}

/**
 * Fails the socket a little later, when the caller has added its listeners. They run outside the
 * repetition. Otherwise a client that reconnects from a listener would be refused for ever. The
 * delay keeps such a client from blocking the event loop during a race.
 */
function failSoon(socket: net.Socket, error: Error): void {
  current.run(undefined, () => sleep(1).then(() => socket.destroy(error)));
}

function watchConnects(): void {
  patch(
    net.Socket.prototype,
    'connect',
    (connect) =>
      function (this: net.Socket, ...args) {
        const target = targetOf(connectArguments(args).options);
        if (databaseSockets.has(this) || pipeOfTsx.test(target)) return connect.apply(this, args);
        socketTargets.set(this, target);
        const refusal = noteOutsideCall(target, attributeCall(target));
        if (refusal === undefined) return connect.apply(this, args);
        failSoon(this, refusal);
        // Node buffers the writes to a connecting socket, so they cannot fail with another error.
        return Object.assign(this, { connecting: true });
      },
  );
}

/** The target of a write to this socket, or undefined if the write is not an outside call. */
function outsideTargetOf(socket: net.Socket): string | undefined {
  // Node keeps the HTTP request that is using a socket in `_httpMessage`.
  if (recordedRequests.has(Reflect.get(socket, '_httpMessage'))) return undefined;
  // A TLS socket that wraps a connected socket never connects itself. `_parent` is the wrapped one.
  return socketTargets.get(socket) ?? socketTargets.get(Reflect.get(socket, '_parent'));
}

/** Watches the writes too, because a request may use a connection that was opened before it. */
function watchWrites(): void {
  const write: Method = net.Socket.prototype.write;
  net.Socket.prototype.write = function (this: net.Socket, ...args: unknown[]) {
    const target = outsideTargetOf(this);
    const work = current.getStore();
    if (target === undefined || work === transport) return write.apply(this, args);
    const refusal = noteOutsideCall(target, attributeSocketWrite(target, args[0]) ?? work);
    if (refusal === undefined) return write.apply(this, args);
    failSoon(this, refusal);
    return false;
  };
}

/** Makes each call of the method count as an outside call, which throws in a repetition. */
function watchMethod(object: object, name: string, target: string): void {
  patch(
    object,
    name,
    (original) =>
      function (...args) {
        const refusal = noteOutsideCall(target, attributeCall(target));
        if (refusal !== undefined) throw refusal;
        return original.apply(this, args);
      },
  );
}

function watchChildProcesses(): void {
  const target = 'another program';
  watchMethod(childProcess.ChildProcess.prototype, 'spawn', target);
  for (const name of ['spawnSync', 'execSync', 'execFileSync'])
    watchMethod(childProcess, name, target);
}

function watchHttp2(): void {
  patch(http2, 'connect', (connect) => (authority, ...rest) => {
    const session = connect(authority, ...rest);
    watchMethod(session, 'request', URL.parse(String(authority))?.host ?? 'an HTTP/2 server');
    return session;
  });
}

/** Drops the datagrams of repetitions. A datagram, such as a metric, may be lost anyway. */
function dropRepeatedDatagrams(): void {
  patch(
    dgram.Socket.prototype,
    'send',
    (send) =>
      function (...args) {
        if (!isRepeating()) return send.apply(this, args);
        const callback = args.at(-1);
        if (typeof callback === 'function') process.nextTick(callback, null, 0);
      },
  );
}

export function watchOutsideCalls(): void {
  watchConnects();
  watchWrites();
  watchChildProcesses();
  guardThreads();
  guardAddons();
  watchHttp2();
  dropRepeatedDatagrams();
  dropRepeatedPushes();
  // Named imports, as in `import { execSync }`, see the patches only after this call.
  syncBuiltinESMExports();
}
