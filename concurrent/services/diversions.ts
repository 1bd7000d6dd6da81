/**
 * Diverts Node's I/O to the simulation, for the code under test in a run that has a host or a
 * database.
 */
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import tls from 'node:tls';
import { type Control, noCall } from '../control/control.ts';
import { otherServers } from '../control/escapes.ts';
import { type AnyFunction, around, methodsOf } from '../control/globals.ts';
import { realProcess } from '../control/real-process.ts';
import { sourceLine, stackFrames } from '../control/source-line.ts';
import type { DatagramFaults } from './datagram-faults.ts';
import { datagramSocket } from './datagrams.ts';
import { simulatedFetch } from './fetch.ts';
import { fileOf, fileSubstitute, isDevice, isWrite } from './files.ts';
import { storeWithDate } from './http-server.ts';
import { listen } from './listeners.ts';
import { isLoopback, type Network } from './network.ts';
import type { Sockets } from './sockets.ts';
import type { World } from './world.ts';

export interface Simulation {
  readonly world: World;
  readonly network: Network;
  readonly sockets: Sockets;
  readonly datagrams: DatagramFaults;
}

/** The substitute for a function of globals.ts, which modules may save when they are imported. */
export function ioSubstitute(
  simulation: Simulation,
  name: string,
  args: readonly unknown[],
): AnyFunction | undefined {
  const { world } = simulation;
  if (name.startsWith('fs.')) return fileSubstitute(world, name, args);
  if (name === 'fetch')
    return /^(data|blob):/.test(String(args[0]))
      ? undefined
      : (input, init) => simulatedFetch(world, input, init);
  if (name === 'dgram.createSocket') return () => datagramSocket(simulation, args);
  return name.startsWith('dns.') ? () => lookUp(simulation, name, args) : undefined;
}

function lookUp({ world, network }: Simulation, name: string, args: readonly unknown[]): unknown {
  const host = String(args[0]);
  const address = net.isIP(host)
    ? host
    : isLoopback(host)
      ? '127.0.0.1'
      : network.named(host)?.address;
  if (!name.endsWith('.lookup') || address === undefined) throw world.refuse(`${name} of ${host}`);
  const found = { address, family: net.isIP(address) };
  const { all } = Object(args[1]);
  if (name.includes('promises')) return Promise.resolve(all ? [found] : found);
  return setImmediate(
    args.at(-1) as AnyFunction,
    null,
    ...(all ? [[found]] : [address, found.family]),
  );
}

/** HTTPS is carried as plain HTTP, so that a host can stand in for another company's API. */
function withoutTls(
  { world }: Simulation,
  { socket: tunnel, port, ...options }: tls.ConnectionOptions,
): net.Socket {
  if (tunnel) throw world.refuse('HTTPS through a proxy', 'Connect without the proxy.');
  const socket = net.connect({ ...options, port: port ?? 443 });
  socket.once('connect', () => socket.emit('secureConnect'));
  return Object.assign(socket, { encrypted: true, authorized: true, alpnProtocol: 'http/1.1' });
}

const nativeWrites =
  /^(writeFile|mkd|rename|unlink|rm|copyFile|cpSync|(sym)?link|l?ch(mod|own)|l?utimes)/;

/**
 * Whether a native function of `node:fs` would write the real disk, or read a file that the host
 * has changed.
 */
function bypassesDisk({ process }: World, name: string, args: readonly unknown[]): boolean {
  const { disk } = process.machine;
  const path = disk && fileOf(args[0]);
  if (typeof path !== 'string' || isDevice(path) || name.startsWith('internal')) return false;
  return (
    disk!.changed.has(path) ||
    (/^open/.test(name) ? isWrite('open', args) : nativeWrites.test(name))
  );
}

/**
 * Closes a real connection on which the code is about to write, and returns whether it has. Such a
 * connection was opened before the simulation began, so no guard has seen where it leads.
 */
function stopRealWrite(control: Control, socket: net.Socket): boolean {
  if (!Reflect.get(socket, '_handle') || control.owner === noCall) return false;
  if (control.imports.isActive || control.isLoaderRunning()) return false;
  const where = sourceLine(control.outside(stackFrames), true) ?? 'an unknown line';
  const text = `The code writes to a real connection at ${where}, which may lead to other data, so that connection was closed. Create clients and pools in create after env.database, or in the host's function. ${otherServers}`;
  control.reportEscape({ type: 'a write to a socket', text, reasonCode: 'real-io', isFatal: true });
  socket.destroy(new Error(text));
  return true;
}

type Diverted<Self> = (
  simulation: Simulation,
  self: Self,
  args: unknown[],
  original: () => unknown,
) => unknown;

/** Diverts the methods, which nothing saves. Returns the functions that undo it. */
export function divertMethods(
  control: Control,
  current: () => Simulation | undefined,
): readonly (() => void)[] {
  const divert = <Self = never>(owner: object, key: string, call: Diverted<Self>) =>
    around(owner, key, (original, self: Self, args) => {
      const simulation = control.owner && current();
      return simulation ? call(simulation, self, args, original) : original();
    });
  const native = Reflect.get(realProcess, 'binding')('fs');
  return [
    divert(net.Socket.prototype, 'connect', ({ sockets }, socket, args) =>
      sockets.connect(socket, args),
    ),
    divert(net.Socket.prototype, 'write', (_, socket: net.Socket, __, original) =>
      stopRealWrite(control, socket) ? false : original(),
    ),
    divert(net.Socket.prototype, 'end', (_, socket: net.Socket, [data], original) =>
      data && typeof data !== 'function' && stopRealWrite(control, socket) ? socket : original(),
    ),
    // Node refuses a second call.
    divert(net.Server.prototype, 'listen', (simulation, server, args, original) =>
      Reflect.get(server, 'listening') ? original() : listen(simulation, server, args),
    ),
    divert(net.Socket.prototype, 'setTimeout', ({ sockets }, socket, args, original) =>
      Reflect.get(socket, '_handle') ? original() : sockets.setTimeout(socket, args),
    ),
    ...[http, https].map(({ globalAgent, Agent }) =>
      divert(globalAgent, 'addRequest', ({ world }, _, [request, options]) => {
        const agent = world.process.own(Agent, () => new Agent({ keepAlive: true, timeout: 5000 }));
        return Reflect.get(agent, 'addRequest').call(
          agent,
          Object.assign(request!, { agent }),
          options,
        );
      }),
    ),
    divert(https.Agent.prototype, 'createConnection', (simulation, _, [options]) =>
      withoutTls(simulation, Object(options)),
    ),
    divert(tls, 'connect', (simulation, _, [options]) => {
      if (Object(options).ALPNProtocols?.includes('http/1.1'))
        return withoutTls(simulation, Object(options));
      throw simulation.world.refuse('TLS', 'Connect without it, or use HTTP/1.1.');
    }),
    divert(http.OutgoingMessage.prototype, '_storeHeader', (_, message, __, original) =>
      storeWithDate(message, original),
    ),
    ...methodsOf(native).map((key) =>
      divert(native, key, ({ world }, _, args, original) => {
        if (!bypassesDisk(world, key, args) || control.isLoaderRunning()) return original();
        const advice = "Import 'lockstep/concurrent/setup' before that module.";
        throw world.refuse('A function of node:fs that was saved at import', advice);
      }),
    ),
  ];
}
