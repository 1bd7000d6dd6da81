/** `listen` of `node:net`, on a port or a Unix socket. */
import { addAbortListener } from 'node:events';
import https from 'node:https';
import net from 'node:net';
import { addressInfo, Binding, socketDisk, unixAddress } from './addresses.ts';
import type { Accept, Connection } from './connection.ts';
import { requestTimeouts } from './http-server.ts';
import type { Network } from './network.ts';
import { normalized, type Sockets } from './sockets.ts';
import { listenError } from './system-error.ts';
import type { World } from './world.ts';

/** The members that Node has and does not declare. */
type Server = net.Server &
  net.ServerOpts & { _connections: number; _handle: unknown; _pipeName: string | undefined };

interface Parts {
  readonly world: World;
  readonly network: Network;
  readonly sockets: Sockets;
}

export function listen(parts: Parts, server: Server, args: readonly unknown[]): net.Server {
  const { world, network } = parts;
  if (Reflect.get(server, 'requestCert'))
    throw world.refuse('A client certificate', 'Listen without requestCert.');
  const [options, callback] = normalized(args);
  world.refuseOptions('a server', server, ['blockList']);
  world.refuseOptions('listen', options, ['fd', 'handle', '_handle', 'ipv6Only', 'reusePort']);
  const { path, host, signal } = options;
  const port = Number(options.port) || network.freePort();
  const binding = new Binding(world, network, world.process, host ?? '');
  const enter = world.bind(world.origin());
  const watch = requestTimeouts(world, server);
  const accept: Accept = (connection) => enter(() => admit(parts, server, connection, watch));
  const close = path
    ? openPath(parts, unixAddress(path).port, accept)
    : binding.open(`tcp ${port}`, accept);
  if (callback) server.once('listening', callback);
  if (typeof close === 'string') {
    const error = listenError(close, path ?? binding.address ?? host!, path ? -1 : port);
    process.nextTick(() => server.emit('error', error));
    return server;
  }
  const getsockname = (result: object): void =>
    void Object.assign(result, addressInfo(binding.address!, port));
  server._pipeName = path;
  server._handle = { close, ref() {}, unref() {}, ...(!path && { getsockname }) };
  world.process.handles.add(() => server.listening && !Reflect.get(server, '_unref'));
  if (signal) addAbortListener(signal, () => server.close());
  process.nextTick(() => server.listening && server.emit('listening'));
  return server;
}

/**
 * Returns a function that closes the socket, or the code of an error. A crash leaves the file
 * behind.
 */
function openPath({ world, network }: Parts, path: string, accept: Accept): (() => void) | string {
  const disk = socketDisk(world, world.process.machine, path);
  const code = disk?.createSocket(path);
  if (code !== undefined) return code;
  if (disk !== undefined) network.forget(disk, path);
  const close = network.listen(world.process, path, accept);
  if (close === undefined) return 'EADDRINUSE';
  return () => {
    close();
    disk?.apply('rm', [path, { force: true }]);
  };
}

function admit(
  { world, sockets }: Parts,
  server: Server,
  connection: Connection,
  watch: ReturnType<typeof requestTimeouts>,
): void {
  const { allowHalfOpen = false, highWaterMark } = server;
  const socket = new net.Socket({ allowHalfOpen, highWaterMark } as net.SocketConstructorOpts);
  const owner = { ...connection.origin, process: world.process };
  const enter = sockets.attach(socket, connection, 'server', owner);
  if (server.maxConnections && server._connections >= server.maxConnections) {
    const { localAddress, localPort, remoteAddress, remotePort } = socket.destroy();
    server.emit('drop', { localAddress, localPort, remoteAddress, remotePort });
    return;
  }
  server._connections++;
  Object.assign(socket, { server, _server: server });
  if (server.pauseOnConnect) socket.pause();
  enter(() => {
    if (server instanceof https.Server)
      server.emit('secureConnection', Object.assign(socket, { encrypted: true }));
    else server.emit('connection', socket);
    watch?.(socket, () => connection.isSending('client'));
  });
}
