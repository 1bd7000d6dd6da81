/** The proxy between the application and its database. It holds statements, and changes none. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import net from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { Backlog } from '../services/databases/server.ts';
import type { Address } from '../services/network.ts';
import type { Adapter, Statement, Wire } from './databases/adapter.ts';
import { adapterFor } from './databases/adapters.ts';
import { framesOf } from './frames.ts';
import { type Relay, serverKey } from './protocol.ts';

/** The time that a new connection gets to send its first statement. */
const loginMillis = 300;
/** The first frame of a connection to the relay holds only a URL. */
const firstFrameBytesMax = 1 << 16;

/** A server, with a login for it. */
export interface Endpoint {
  readonly url: string;
  readonly adapter: Adapter;
}

/** A statement that has reached the proxy. */
export interface Held {
  readonly statement: Statement;
  readonly link: Link;
  /** See `Frame`. A statement without a request may be given to one. */
  owner: string;
  isReleased: boolean;
  /** Set when the server has answered. */
  result?: string;
}

interface Listener {
  /** Must release the statement, now or later. */
  onStatement(held: Held): void;
  onChange(): void;
}

/** One connection of the application, and the proxy's own to the server. */
export class Link {
  readonly wire: Wire;
  /** See `Endpoint`. The statements of the connection may use another database of that server. */
  readonly url: string;
  readonly adapter: Adapter;
  /** The statements that have not been forwarded, in order. */
  readonly queue: Held[] = [];
  /** The statement that was forwarded last. */
  last: Held | undefined;
  readonly opened = performance.now();
  hasStatements = false;
  readonly #client: net.Socket;
  readonly #server: net.Socket;
  #hasEnded = false;

  constructor(
    client: net.Socket,
    endpoint: Endpoint & { wire: Wire },
    listener: Listener,
    onClose: () => void,
  ) {
    const { host, port } = endpoint.adapter.address;
    const [, number] = /^tcp (\d+)$/.exec(port) ?? [];
    const backlog = new Backlog();
    let isRaw = false;
    this.wire = endpoint.wire;
    this.url = endpoint.url;
    this.adapter = endpoint.adapter;
    this.#client = client;
    this.#server = net.connect(
      number ? { host, port: Number(number), noDelay: true } : { path: port },
    );
    client.on(
      'data',
      this.#orClosing((bytes) => {
        backlog.add(bytes);
        for (const frame of framesOf(backlog, isRaw)) {
          isRaw = frame.owner === '';
          if (this.wire.isOpaque) this.#server.write(frame.bytes);
          else
            for (const one of this.wire.split(frame.bytes)) this.#hold(one, frame.owner, listener);
        }
        listener.onChange();
      }),
    );
    this.#server.on(
      'data',
      this.#orClosing((bytes) => {
        const forClient = this.wire.isOpaque ? bytes : this.wire.received(bytes);
        if (client.writable && !client.write(forClient)) this.#server.pause();
        if (this.last && !this.wire.isBusy) this.last.result ??= this.wire.result;
        listener.onChange();
      }),
    );
    this.#server.on('end', () => client.end());
    client.on('drain', () => this.#server.resume());
    const end = (): void => {
      this.#hasEnded = true;
      this.#forward();
    };
    client.on('error', () => {});
    client.on('end', end).on('close', () => {
      this.#server.resume();
      end();
    });
    this.#server.on('error', () => client.destroy()).on('close', onClose);
  }

  release(held: Held): void {
    held.isReleased = true;
    this.#forward();
  }

  /** Sends bytes that the wire has asked for, ahead of the statements that are held. */
  inject(bytes: Buffer): void {
    if (this.#server.writable) this.#server.write(bytes);
  }

  destroy(): void {
    this.#client.destroy();
    this.#server.destroy();
  }

  /** Bytes of another protocol must not end the command, which may have rows to put back. */
  #orClosing(read: (bytes: Buffer) => void): (bytes: Buffer) => void {
    return (bytes) => {
      try {
        read(bytes);
      } catch {
        this.destroy();
      }
    };
  }

  #hold(statement: Statement, owner: string, listener: Listener): void {
    const held: Held = { statement, link: this, owner, isReleased: false };
    this.queue.push(held);
    this.hasStatements ||= statement.text !== undefined;
    if (statement.text === undefined) this.release(held);
    else listener.onStatement(held);
  }

  #forward(): void {
    while (this.queue[0]?.isReleased) {
      const held = this.queue.shift()!;
      // Bytes without a text may belong to the statement before them, such as the data of a COPY.
      if (held.statement.text !== undefined || !this.wire.isBusy) this.last = held;
      this.wire.sent(held.statement);
      this.#server.write(held.statement.bytes);
    }
    if (this.#hasEnded && this.queue.length === 0) this.#server.end();
  }
}

export class DatabaseProxy {
  readonly links = new Set<Link>();
  onStatement: (held: Held) => void = (held) => held.link.release(held);
  readonly #listeners: net.Server[] = [];
  /** The first adapter of each server. It makes all wires, which share that server's state. */
  readonly #servers = new Map<string, Adapter>();
  #waiting: (() => void)[] = [];

  /**
   * Listens for the connections to one server. A server on a Unix socket may trust this user, so
   * its proxy is at the private `path`.
   */
  async listen(endpoint: Endpoint, path: string): Promise<Address> {
    const isTcp = endpoint.adapter.address.port.startsWith('tcp ');
    const port = await this.#serve(
      (client) => this.#link(client, endpoint),
      isTcp ? undefined : path,
    );
    return { host: '127.0.0.1', port: isTcp ? `tcp ${port}` : path };
  }

  /** Listens for the connections to any server. See `Relay`. */
  async relay(): Promise<Pick<Relay, 'port' | 'token'>> {
    const token = randomBytes(16).toString('hex');
    const port = await this.#serve((client) => {
      const backlog = new Backlog();
      const read = (bytes: Buffer): void => {
        backlog.add(bytes);
        const [first] = framesOf(backlog, false);
        if (first === undefined && backlog.bytes.length < firstFrameBytesMax) return;
        client.off('data', read).off('end', abandon);
        if (first?.owner !== token) return abandon();
        const url = String(first.bytes);
        try {
          this.#link(client, { url, adapter: adapterFor(url) });
        } catch {
          // A bad URL must not end the command, which may have rows to put back.
          return abandon();
        }
        if (backlog.bytes.length > 0) client.emit('data', backlog.bytes);
      };
      const abandon = (): void => void client.destroy();
      client.on('data', read).on('end', abandon).on('error', abandon);
    });
    return { port, token };
  }

  async #serve(onClient: (client: net.Socket) => void, path?: string): Promise<number> {
    const listener = net.createServer({ noDelay: true, allowHalfOpen: true }, onClient);
    this.#listeners.push(listener);
    await once(listener.listen(path ? { path } : { host: '127.0.0.1', port: 0 }), 'listening');
    return (listener.address() as net.AddressInfo).port;
  }

  #link(client: net.Socket, endpoint: Endpoint): void {
    const key = serverKey(endpoint.adapter.address);
    if (!this.#servers.has(key)) this.#servers.set(key, endpoint.adapter);
    const wire = this.#servers.get(key)!.wire();
    const listener: Listener = {
      onStatement: (held) => this.onStatement(held),
      onChange: () => this.notify(),
    };
    const link = new Link(client, { ...endpoint, wire }, listener, () => {
      this.links.delete(link);
      this.notify();
    });
    this.links.add(link);
  }

  /** The connections to the server of this database. */
  linksTo({ address }: Adapter): readonly Link[] {
    return [...this.links].filter((link) => serverKey(link.adapter.address) === serverKey(address));
  }

  /** Resolves with true at the next traffic or `notify`, and with false after this time. */
  change(millis: number): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, millis, false);
      this.#waiting.push(() => {
        clearTimeout(timer);
        resolve(true);
      });
    });
  }

  notify(): void {
    for (const resume of this.#waiting.splice(0)) resume();
  }

  /** Returns whether the condition came to hold in time. */
  async until(holds: () => boolean, millis: number): Promise<boolean> {
    const deadline = performance.now() + millis;
    while (!holds() && performance.now() < deadline)
      await this.change(deadline - performance.now());
    return holds();
  }

  /** Reads what has arrived. A statement of this request may also wait for a new connection. */
  async awaitLogins(owner: string): Promise<void> {
    await turn();
    const since = performance.now() - loginMillis;
    const isLoggingIn = ({ opened, hasStatements, last }: Link): boolean =>
      opened > since && !hasStatements && (last?.owner ?? owner) === owner;
    await this.until(() => ![...this.links].some(isLoggingIn), loginMillis);
  }

  close(): void {
    for (const listener of this.#listeners) listener.close();
    for (const link of this.links) link.destroy();
  }
}
