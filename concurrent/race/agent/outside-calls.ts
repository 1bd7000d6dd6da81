/**
 * Notes when a request reaches anything but the database, in a way that cannot be recorded. Such a
 * request is not repeated. If only a repetition tries it, the call fails before it leaves.
 */
import childProcess from 'node:child_process';
import dgram from 'node:dgram';
import http2 from 'node:http2';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { callerOf, transport } from './strays.ts';
import { current, type Method, patch, type Work } from './work.ts';

/** The sockets to the database. */
export const exempt = new WeakSet<object>();
/** The HTTP requests whose responses are recorded. */
export const recordedRequests = new WeakSet<object>();
const targets = new WeakMap<object, string>();

export interface ConnectOptions {
  readonly host?: string;
  readonly port?: unknown;
  readonly path?: string;
}

/** `net.connect` passes its arguments on as one array. */
export function connectArguments(args: readonly unknown[]): {
  options: ConnectOptions;
  callback: unknown;
} {
  const all = args.flat();
  const [first, host] = all;
  const callback = all.find((one) => typeof one === 'function');
  if (typeof first === 'object' && first !== null) return { options: first, callback };
  if (Number.isNaN(Number(first))) return { options: { path: String(first) }, callback };
  return { options: { port: first, ...(typeof host === 'string' && { host }) }, callback };
}

/** Notes the call. Returns the error with which it must fail, if a repetition makes it. */
export function refusalOf(target: string, work: Work | undefined): Error | undefined {
  work?.outside.add(target);
  if (!work?.isRepetition) return undefined;
  return new Error(`lockstep race: a repeated request may not call ${target}`);
}

function fail(socket: net.Socket, error: Error): void {
  current.run(undefined, () => process.nextTick(() => socket.destroy(error)));
}

function watchSockets(): void {
  patch(
    net.Socket.prototype,
    'connect',
    (connect) =>
      function (this: net.Socket, ...args) {
        if (exempt.has(this)) return connect.apply(this, args);
        const { host = 'localhost', port, path } = connectArguments(args).options;
        const target = path || `${host}:${port}`;
        targets.set(this, target);
        const error = refusalOf(target, callerOf(target));
        if (error === undefined) return connect.apply(this, args);
        fail(this, error);
        return Object.assign(this, { connecting: true });
      },
  );
  // A client may turn a socket into one with TLS, which then never connects.
  const targetOf = (socket: net.Socket): string | undefined =>
    targets.get(socket) ?? targets.get(Reflect.get(socket, '_parent'));
  const write: Method = net.Socket.prototype.write;
  net.Socket.prototype.write = function (this: net.Socket, ...args: unknown[]) {
    const target = recordedRequests.has(Reflect.get(this, '_httpMessage')) || targetOf(this);
    // A write without a request passes, because a client of Redis or a broker polls all the time.
    const work = current.getStore();
    const error =
      typeof target === 'string' && work !== transport ? refusalOf(target, work) : undefined;
    if (error === undefined) return write.apply(this, args);
    fail(this, error);
    return false;
  };
}

function guarded(targetOf: (args: readonly unknown[]) => string): (original: Method) => Method {
  return (original) =>
    function (...args) {
      const target = targetOf(args);
      const error = refusalOf(target, callerOf(target));
      if (error !== undefined) throw error;
      return original.apply(this, args);
    };
}

export function watchOutsideCalls(): void {
  watchSockets();
  const program = guarded(() => 'another program');
  patch(childProcess.ChildProcess.prototype, 'spawn', program);
  for (const name of ['spawnSync', 'execSync', 'execFileSync']) patch(childProcess, name, program);
  patch(http2, 'connect', (connect) => (authority, ...rest) => {
    const session = connect(authority, ...rest);
    const host = URL.parse(String(authority))?.host ?? 'an HTTP/2 server';
    patch(
      session,
      'request',
      guarded(() => host),
    );
    return session;
  });
  // A datagram, such as a metric, may be lost anyway.
  patch(
    dgram.Socket.prototype,
    'send',
    (send) =>
      function (...args) {
        if (!current.getStore()?.isRepetition) return send.apply(this, args);
        if (typeof args.at(-1) === 'function') process.nextTick(args.at(-1), null, 0);
      },
  );
  syncBuiltinESMExports();
}
