/**
 * The outgoing connection to one peer, which reconnects with exponential backoff. As on the
 * simulator's FIFO links, messages are lost if they are in flight when the peer crashes, or are
 * sent while it is down. The send queue is bounded, and overflow is lost too.
 */
import type { Socket } from 'node:net';
import { type Address, dial, handshakeMillis, isWrongSecret, thisMachine } from './connection.ts';
import type { Datagrams } from './datagram.ts';
import { FrameReader } from './frame.ts';
import {
  type Credentials,
  type Greeting,
  greet,
  now,
  progress,
  type Refusal,
  refusalIn,
  type Welcome,
  welcomeIn,
} from './greeting.ts';
import { withWrites } from './timeline.ts';

const waitingMax = 10_000;
const waitingBytesMax = 1 << 26;
const pauseMin = 50;
const pauseMax = 1_000;

interface Waiting {
  readonly frame: Buffer;
  readonly since: number;
}

/** A port of this machine, or an address. */
export type Place = number | Address;

function isSame(one: Place | undefined, other: Place | undefined): boolean {
  if (typeof one !== 'object' || typeof other !== 'object') return one === other;
  return one.host === other.host && one.port === other.port;
}

export interface LinkOptions {
  /** Whether the other end may be sent to. Default: yes. */
  readonly admits?: (credentials: Credentials) => boolean;
  readonly onRefused?: (refusal: Refusal & Credentials) => void;
  /**
   * This node's number of durable writes. The peer learns it before any message that may depend on
   * them.
   */
  readonly writes?: () => number;
  /**
   * The other end has another secret. Called once, and again only after a connection has succeeded.
   */
  readonly onWrongSecret?: () => void;
  /** From dialling to the welcome. */
  readonly timeoutMillis?: number;
}

export class Link {
  readonly #options: LinkOptions;
  readonly #greeting: Greeting;
  readonly #lost: (count: number) => void;
  readonly #secret: string | undefined;
  #place: Place | undefined;
  #socket: Socket | undefined;
  /** Undefined until the peer has answered the greeting. */
  #welcome: Welcome | undefined;
  #waiting: Waiting[] = [];
  #waitingBytes = 0;
  #pause = pauseMin;
  /** Until the welcome, its time limit; after a failure, the pause before the next attempt. */
  #timer: NodeJS.Timeout | undefined;
  #hasReportedSecret = false;
  /** The number of writes that was last sent on this connection. */
  #announced: number | undefined;

  /** `secret`: see connection.ts. */
  constructor(
    greeting: Greeting,
    lost: (count: number) => void,
    secret?: string,
    options: LinkOptions = {},
  ) {
    this.#options = options;
    this.#greeting = greeting;
    this.#lost = lost;
    this.#secret = secret;
  }

  /** Sets the peer's address. Undefined means that it is down, and no connection is attempted. */
  leadTo(place: Place | undefined): void {
    if (isSame(place, this.#place)) return;
    this.close();
    this.#place = place;
    this.#pause = pauseMin;
    this.#connect();
  }

  /** With `datagrams`, the frame is sent by UDP if the peer accepts that. */
  send(frame: Buffer, datagrams?: Datagrams): void {
    const port = this.#welcome?.datagramPort;
    if (datagrams !== undefined) this.announce();
    if (port !== undefined && datagrams?.send(port, frame)) return;
    const isFull =
      this.#waiting.length >= waitingMax || this.#waitingBytes + frame.length > waitingBytesMax;
    if (isFull) return this.#lost(1);
    this.#waiting.push({ frame, since: now() });
    this.#waitingBytes += frame.length;
    this.#flow();
  }

  /** Sends the number of writes, if it has changed and the peer takes it now. */
  announce(): void {
    const writes = this.#options.writes?.();
    if (writes === undefined || writes === this.#announced) return;
    if (this.#welcome?.timeline === undefined || this.#socket?.writableNeedDrain !== false) return;
    this.#announced = writes;
    this.#socket.write(progress(writes));
  }

  close(): void {
    this.#place = undefined;
    this.#welcome = undefined;
    clearTimeout(this.#timer);
    this.#socket?.destroy();
    this.#socket = undefined;
  }

  #connect(): void {
    const place = this.#place;
    if (place === undefined) return;
    const isHere = typeof place === 'number';
    const socket = dial(isHere ? { host: thisMachine, port: place } : place, this.#secret);
    const greeted = isHere ? undefined : now();
    const reader = new FrameReader();
    this.#socket = socket;
    this.#welcome = undefined;
    const { timeoutMillis = 2 * handshakeMillis } = this.#options;
    this.#timer = setTimeout(() => socket.destroy(), timeoutMillis);
    this.#announced = undefined;
    const { timeline } = this.#greeting;
    const current = timeline && withWrites(timeline, this.#options.writes?.() ?? 0);
    socket.write(greet({ ...this.#greeting, timeline: current }));
    socket.on('drain', () => this.#flow());
    socket.on('data', (piece) => {
      try {
        for (const content of reader.read(piece)) {
          const refusal = refusalIn(content);
          if (refusal !== undefined) this.#options.onRefused?.(refusal);
          this.#welcomed(welcomeIn(content, greeted));
        }
      } catch {
        socket.destroy();
      }
    });
    // 'close' follows every error.
    socket.on('error', (error) => {
      if (this.#hasReportedSecret || !isWrongSecret(error)) return;
      this.#hasReportedSecret = true;
      this.#options.onWrongSecret?.();
    });
    socket.on('close', () => {
      if (socket === this.#socket) this.#connectLater();
    });
  }

  #connectLater(): void {
    this.#welcome = undefined;
    clearTimeout(this.#timer);
    // Jitter keeps the nodes that lost the same peer from reconnecting all at once.
    this.#timer = setTimeout(() => this.#connect(), this.#pause * (0.5 + Math.random() / 2));
    this.#pause = Math.min(pauseMax, 2 * this.#pause);
  }

  #welcomed(welcome: Welcome | undefined): void {
    if (welcome === undefined || this.#options.admits?.(welcome) === false)
      return void this.#socket?.destroy();
    clearTimeout(this.#timer);
    this.#hasReportedSecret = false;
    this.#welcome = welcome;
    this.#pause = pauseMin;
    const late = this.#waiting.findIndex((each) => each.since >= welcome.since);
    const lost = this.#waiting.splice(0, late < 0 ? this.#waiting.length : late);
    for (const { frame } of lost) this.#waitingBytes -= frame.length;
    if (lost.length > 0) this.#lost(lost.length);
    this.#flow();
  }

  /** Writes queued frames until the socket applies backpressure. */
  #flow(): void {
    const socket = this.#socket;
    if (this.#welcome === undefined || socket === undefined) return;
    this.announce();
    let sent = 0;
    while (sent < this.#waiting.length && !socket.writableNeedDrain) {
      const { frame } = this.#waiting[sent] as Waiting;
      socket.write(frame);
      this.#waitingBytes -= frame.length;
      sent += 1;
    }
    this.#waiting.splice(0, sent);
  }
}
