/**
 * The proxy between the application and its database servers. It accepts connections, makes a link
 * of each (link.ts), and lets other code wait for activity on the links.
 */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import net from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { Backlog } from '../services/databases/server.ts';
import type { Address } from '../services/network.ts';
import type { Adapter, Connections } from './databases/adapter.ts';
import { adapterFor } from './databases/adapters.ts';
import { framesOf } from './frames.ts';
import { History } from './history.ts';
import { type Held, Link, type LinkCallbacks } from './link.ts';
import { type Relay, serverKey } from './protocol.ts';

/** The time that a new connection gets to send its first statement. */
const loginMillis = 300;
const roundTripMillis = 5000;
/** The size limit of a connection's first frame at the relay. That frame holds only a URL. */
const firstFrameBytesMax = 1 << 16;

/** A server, with a login for it. */
export interface Endpoint {
  readonly url: string;
  readonly adapter: Adapter;
}

export class DatabaseProxy {
  readonly links = new Set<Link>();
  readonly history = new History(this.links);
  /** Called for each new statement. The callee must release the statement, now or later. */
  onStatement: (held: Held) => void = (held) => held.link.release(held);
  /** Set during a race. It is called just before a statement goes to a server. */
  onForward: ((held: Held) => void) | undefined;
  readonly #listeners: net.Server[] = [];
  /** The first adapter of each server. It makes all wires, which share that server's state. */
  readonly #firstAdapters = new Map<string, Adapter>();
  /** The functions that wake the callers of `awaitActivity`. */
  readonly #wakers: (() => void)[] = [];

  /**
   * Listens for the connections to one server, and returns the address for the clients. A server on
   * a Unix socket may trust this user, so its proxy listens at the private `path`, and not on TCP.
   */
  async listen(endpoint: Endpoint, path: string): Promise<Address> {
    const isTcp = endpoint.adapter.address.port.startsWith('tcp ');
    const port = await this.#serve(
      (client) => this.#addLink(client, endpoint),
      isTcp ? undefined : path,
    );
    return { host: '127.0.0.1', port: isTcp ? `tcp ${port}` : path };
  }

  /** Listens for the connections to any server. See `Relay`. */
  async relay(): Promise<Pick<Relay, 'port' | 'token'>> {
    const token = randomBytes(16).toString('hex');
    const port = await this.#serve((client) => this.#acceptAtRelay(client, token));
    return { port, token };
  }

  /** Reads the client's first frame, and links the client to the server which that frame names. */
  #acceptAtRelay(client: net.Socket, token: string): void {
    const backlog = new Backlog();
    const reject = (): void => void client.destroy();
    const readFirstFrame = (bytes: Buffer): void => {
      backlog.add(bytes);
      const [first] = framesOf(backlog, false);
      if (first === undefined && backlog.bytes.length < firstFrameBytesMax) return;
      client.off('data', readFirstFrame).off('end', reject);
      if (first?.owner !== token) return reject();
      const url = String(first.bytes);
      try {
        this.#addLink(client, { url, adapter: adapterFor(url) });
      } catch {
        // A bad URL must not end the command, which may have rows to put back.
        return reject();
      }
      // The bytes that came after the first frame belong to the new link.
      if (backlog.bytes.length > 0) client.emit('data', backlog.bytes);
    };
    client.on('data', readFirstFrame).on('end', reject).on('error', reject);
  }

  /** Listens at the path of a Unix socket, or else at a free TCP port, which it returns. */
  async #serve(onClient: (client: net.Socket) => void, path?: string): Promise<number> {
    const listener = net.createServer({ noDelay: true, allowHalfOpen: true }, onClient);
    this.#listeners.push(listener);
    await once(listener.listen(path ? { path } : { host: '127.0.0.1', port: 0 }), 'listening');
    return (listener.address() as net.AddressInfo).port;
  }

  #addLink(client: net.Socket, endpoint: Endpoint): void {
    const key = serverKey(endpoint.adapter.address);
    if (!this.#firstAdapters.has(key)) this.#firstAdapters.set(key, endpoint.adapter);
    const wire = this.#firstAdapters.get(key)!.wire();
    const callbacks: LinkCallbacks = {
      onStatement: (held) => this.onStatement(held),
      onForward: (held) => {
        this.history.note(held);
        this.onForward?.(held);
      },
      onActivity: () => this.notify(),
      onClose: () => {
        this.links.delete(link);
        this.notify();
      },
    };
    const link = new Link(client, { ...endpoint, wire }, callbacks);
    this.links.add(link);
  }

  /** The connections to the server of this database. */
  linksTo({ address }: Adapter): readonly Link[] {
    return [...this.links].filter((link) => serverKey(link.adapter.address) === serverKey(address));
  }

  /** Those connections, for a caller that has bytes of its own to send on them. */
  connectionsTo(adapter: Adapter): Connections {
    return {
      wires: () => this.linksTo(adapter).map(({ wire }) => wire),
      ask: async (question) => {
        const asked: Link[] = [];
        for (const link of this.linksTo(adapter)) {
          const bytes = question(link.wire);
          if (bytes === undefined) continue;
          link.inject(bytes);
          asked.push(link);
        }
        const isSettled = (link: Link): boolean => !link.wire.isBusy || !this.links.has(link);
        await this.until(() => asked.every(isSettled), roundTripMillis);
      },
    };
  }

  /** Waits for bytes on any link, or for `notify`. Returns false if the time ran out first. */
  awaitActivity(millis: number): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, millis, false);
      this.#wakers.push(() => {
        clearTimeout(timer);
        resolve(true);
      });
    });
  }

  /** Wakes all waiting callers, so that they test their conditions again. */
  notify(): void {
    for (const wake of this.#wakers.splice(0)) wake();
  }

  /** Waits for a condition, which is tested after each activity. Returns whether it holds. */
  async until(holds: () => boolean, millis: number): Promise<boolean> {
    const deadline = performance.now() + millis;
    while (!holds() && performance.now() < deadline)
      await this.awaitActivity(deadline - performance.now());
    return holds();
  }

  /**
   * Waits for the new connections that may still bring a statement of this request. A pool that
   * opens a connection sends the statement only after the login, and until then the request looks
   * as if it had ended.
   */
  async awaitLogins(owner: string): Promise<void> {
    // One turn of the event loop accepts the connections, and reads the bytes, that have arrived.
    await turn();
    const since = performance.now() - loginMillis;
    const isLoggingIn = ({ openedAt, hasStatements, last }: Link): boolean => {
      const mayBeOfOwner = last === undefined || last.owner === owner;
      return openedAt > since && !hasStatements && mayBeOfOwner;
    };
    await this.until(() => ![...this.links].some(isLoggingIn), loginMillis);
  }

  close(): void {
    for (const listener of this.#listeners) listener.close();
    for (const link of this.links) link.destroy();
  }
}
