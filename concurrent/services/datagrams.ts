/** `node:dgram`. Datagrams overtake each other, and are lost in a partition. */
import { EventEmitter } from 'node:events';
import type { AddressInfo } from 'node:net';
import type { AnyFunction } from '../control/globals.ts';
import type { Network } from './network.ts';
import { excerpt, type Origin, systemError, type World } from './world.ts';

type Receive = (bytes: Buffer, from: Origin, sender: AddressInfo) => void;

function takeCallback(args: unknown[]): AnyFunction | undefined {
  while (args.length > 0 && args.at(-1) === undefined) args.pop();
  return typeof args.at(-1) === 'function' ? (args.pop() as AnyFunction) : undefined;
}

function bytesOf(data: string | ArrayBufferView): Buffer {
  return typeof data === 'string'
    ? Buffer.from(data)
    : Buffer.from(data.buffer, data.byteOffset, data.byteLength);
}

export class DatagramSocket extends EventEmitter {
  readonly #world: World;
  readonly #network: Network;
  readonly #origin: Origin;
  #port = 0;
  #peer: readonly unknown[] | undefined;
  #close: (() => void) | undefined;

  constructor(world: World, network: Network, listener?: AnyFunction) {
    super();
    this.#world = world;
    this.#network = network;
    this.#origin = world.origin();
    if (listener) this.on('message', listener);
    for (const name of ['ref', 'unref', 'setTTL', 'setRecvBufferSize', 'setSendBufferSize'])
      Reflect.set(this, name, () => this);
    for (const name of ['setBroadcast', 'addMembership', 'setMulticastTTL', 'setMulticastLoopback'])
      Reflect.set(this, name, () => void world.refuse(`${name} of a UDP socket`));
  }

  address(): AddressInfo {
    return { address: this.#origin.process.machine.address, family: 'IPv4', port: this.#port };
  }

  bind(...args: unknown[]): this {
    const callback = takeCallback(args);
    const { process: self } = this.#origin;
    const enter = this.#world.bind(this.#origin);
    const receive: Receive = (bytes, from, sender) => {
      const text = (): string => `from ${from.process.machine.name}: ${excerpt(bytes, 44)}`;
      this.#world.note({ ...from, process: self }, text);
      enter(() => this.emit('message', bytes, { ...sender, size: bytes.length }));
    };
    this.#port = Number(Object(args[0]).port ?? args[0]) || this.#network.freePort();
    this.#close = this.#network.listen(self, `udp ${this.#port}`, receive);
    if (this.#close !== undefined) return this.#announce('listening', callback);
    process.nextTick(() => this.emit('error', systemError('bind', 'EADDRINUSE')));
    return this;
  }

  connect(...args: unknown[]): void {
    if (this.#port === 0) this.bind();
    this.#announce('connect', takeCallback(args));
    this.#peer = args;
  }

  send(data: string | ArrayBufferView | (string | ArrayBufferView)[], ...args: unknown[]): void {
    if (this.#port === 0) this.bind();
    const callback = takeCallback(args);
    const whole = Buffer.concat([data].flat().map(bytesOf));
    const [offset = 0, length = whole.length] =
      typeof args[1] === 'number' ? (args.splice(0, 2) as number[]) : [];
    const [port, host] = this.#peer ?? args;
    const address = { host: String(host ?? 'localhost'), port: `udp ${Number(port)}` };
    const from = { ...this.#world.origin(), process: this.#origin.process };
    if (!from.process.isAlive) return this.#world.parts.control.reportStale('A UDP socket');
    if (callback) process.nextTick(callback, null, length);
    this.#world.step(from, () => {
      const target = this.#network.route(from.process.machine, address);
      if (this.#network.isCut(from.process.machine, target)) return;
      const receive = this.#network.listener<Receive>(target, address.port);
      receive?.(whole.subarray(offset, offset + length), from, this.address());
    });
  }

  close(callback?: AnyFunction): this {
    this.#close?.();
    return this.#announce('close', callback);
  }

  #announce(event: string, callback: AnyFunction | undefined): this {
    if (callback) this.once(event, callback);
    process.nextTick(() => this.emit(event));
    return this;
  }
}
